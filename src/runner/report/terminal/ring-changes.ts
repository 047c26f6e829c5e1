import { formatRanges } from '../../../base/lib/words.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';

type Note = Extract<RareEvent, { kind: 'noted' }>['note'];
type EpochAdopted = Extract<Note, { kind: 'epoch-adopted' }>;

/**
 * Turns `epoch-adopted` notes into progress messages about the ring. An epoch is a numbered set of ring
 * owners. Every node reports each epoch, so only the first report yields a message.
 */
export class RingChanges {
  /** Starts at 1 to skip the initial ring, which is not a change. */
  #newestEpoch = 1;
  #previousText: string | undefined;

  /** Returns the message for a newly adopted epoch, or undefined if there is nothing new to report. */
  add({ epoch, owners, target }: EpochAdopted): string | undefined {
    if (epoch <= this.#newestEpoch) return undefined;
    this.#newestEpoch = epoch;
    const text =
      target === undefined ? `the ring belongs to ${formatNodes(owners)}` : formatChange(owners, target);
    // Consecutive epochs can have the same description.
    if (text === this.#previousText) return undefined;
    this.#previousText = text;
    return text;
  }
}

/** Describes a pending change from the current `owners` to the `target` owners. */
function formatChange(owners: readonly number[], target: readonly number[]): string {
  const leaving = owners.filter((node) => !target.includes(node));
  const joining = target.filter((node) => !owners.includes(node));
  const parts = [
    ...(joining.length === 0 ? [] : [`${formatNodes(joining)} ${isOrAre(joining)} joining the ring`]),
    ...(leaving.length === 0 ? [] : [`${formatNodes(leaving)} ${isOrAre(leaving)} leaving the ring`]),
  ];
  return parts.join(', ');
}

function isOrAre(nodes: readonly number[]): string {
  return nodes.length === 1 ? 'is' : 'are';
}

function formatNodes(nodes: readonly number[]): string {
  return `node${nodes.length === 1 ? '' : 's'} ${formatRanges(nodes)}`;
}
