import type { NodeId } from '../../core/ids.ts';
import { list } from '../../lib/words.ts';
import { nodeName } from '../../trace/format/name.ts';

/** One step of a story: an event in words. */
export interface StoryLine {
  readonly tick: number;
  /** The index of the event among all events of the run. Lines are in this order. */
  readonly eventIndex: number;
  readonly text: string;
  /**
   * `strong`: decisive events, such as losses, delays and crashes. `slight`: events that a short story leaves
   * out.
   */
  readonly weight: 'slight' | 'plain' | 'strong';
}

/**
 * An unformatted line. Adjacent drafts with the same `group` are merged into one line that names all their nodes.
 */
export interface LineDraft extends Omit<StoryLine, 'text'> {
  readonly group?: string;
  readonly node?: NodeId;
  readonly format: (who: string, several: boolean) => string;
}

/** Sorts the drafts, and merges adjacent ones of the same group. */
export function composeLines(drafts: readonly LineDraft[]): readonly StoryLine[] {
  const sorted = [...drafts].sort((a, b) => a.eventIndex - b.eventIndex);
  const lines: StoryLine[] = [];
  for (let start = 0; start < sorted.length; ) {
    const firstDraft = sorted[start];
    if (firstDraft === undefined) break;
    let end = start + 1;
    while (firstDraft.group !== undefined && sorted[end]?.group === firstDraft.group) end += 1;
    const names = sorted
      .slice(start, end)
      .flatMap(({ node }) => (node === undefined ? [] : [nodeName(node)]));
    const nodes = [...new Set(names)];
    const { tick, eventIndex, weight } = firstDraft;
    lines.push({ tick, eventIndex, weight, text: firstDraft.format(list(nodes), nodes.length > 1) });
    start = end;
  }
  return lines;
}

export function formatNodes(nodes: readonly NodeId[], self?: NodeId): string {
  return list(nodes.map((node) => (node === self ? 'itself' : nodeName(node))));
}

/** Formats hosts as `n1, n2 and n4`. */
export function formatHosts(hosts: readonly number[]): string {
  return list(hosts.map((host) => `n${host}`));
}
