import type { NodeId } from '../../core/ids.ts';
import { nodeId } from '../../core/ids.ts';
import type { HeartbeatList } from '../../core/membership/heartbeat-list.ts';
import { list } from '../../lib/words.ts';
import type { DropReason, TraceEvent } from '../../trace/event.ts';
import { formatDrop } from '../../trace/format/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import { findNewestHeartbeat } from '../../trace/membership-json.ts';
import { isMemberNote } from './focus.ts';
import type { LineDraft } from './line.ts';

/** A node, and a member about which it recorded notes. */
export interface ObservedMember {
  readonly observer: NodeId;
  readonly member: NodeId;
}

/**
 * Lists the pairs of nodes in a witness about membership: nodes that recorded notes, each with the member in its note.
 * Without notes, these are the surveyed nodes, each with the members that it lacks.
 */
export function findObservedMembers(witness: readonly TraceEvent[]): readonly ObservedMember[] {
  const pairs = witness.flatMap((event): ObservedMember[] =>
    event.kind === 'noted' && isMemberNote(event.note)
      ? [{ observer: event.node, member: event.note.member }]
      : [],
  );
  if (pairs.length > 0) return pairs;
  const surveys = witness.filter((event) => event.kind === 'surveyed');
  const allMembers = new Set(surveys.flatMap(({ members }) => members));
  return surveys.flatMap(({ node, members }) =>
    [...allMembers]
      .filter((member) => !members.includes(member))
      .map((member) => ({ observer: node, member: nodeId(member) })),
  );
}

/** Describes what the observer learned of the member up to the event `lastIndex`. */
export function formatObservations(
  events: readonly TraceEvent[],
  { observer, member }: ObservedMember,
  lastIndex: number,
): readonly LineDraft[] {
  const drafts: LineDraft[] = [];
  const heartbeats = new HeartbeatTracker(observer, member);
  for (const [eventIndex, event] of events.entries()) {
    if (eventIndex > lastIndex) break;
    heartbeats.add(event, eventIndex);
    if (event.kind !== 'noted' || event.node !== observer || !isMemberNote(event.note)) continue;
    if (event.note.member !== member) continue;
    const { kind } = event.note;
    const { tick } = event;
    if (kind === 'member-suspected' || kind === 'member-removed') drafts.push(...heartbeats.formatSilence());
    const text = `${nodeName(observer)} ${NOTE_VERBS[kind]} ${nodeName(member)}`;
    drafts.push({
      tick,
      eventIndex,
      weight: kind === 'member-removed' ? 'strong' : 'plain',
      format: () => text,
    });
  }
  return drafts;
}

const NOTE_VERBS = {
  'member-joined': 'counts among the members',
  'member-suspected': 'suspects (TFAIL has passed without news)',
  'member-cleared': 'hears again of, and no longer suspects,',
  'member-removed': 'removes (TREMOVE has passed since its newest heartbeat)',
} as const;

/**
 * Follows the heartbeats of a member: the last one that reached the observer, and since then those that the member sent
 * and that were lost.
 */
class HeartbeatTracker {
  readonly #observer: NodeId;
  readonly #member: NodeId;
  #newestHeartbeat = -1;
  #lastNews: { readonly eventIndex: number; readonly tick: number; readonly from: NodeId } | undefined;
  #sentSince = 0;
  #lostSince = new Map<DropReason, number>();
  #formattedAt = -1;

  constructor(observer: NodeId, member: NodeId) {
    this.#observer = observer;
    this.#member = member;
  }

  add(event: TraceEvent, eventIndex: number): void {
    if (event.kind !== 'sent' && event.kind !== 'received' && event.kind !== 'dropped') return;
    const { message, node } = event;
    if (message.kind !== 'gossip' && message.kind !== 'joined' && message.kind !== 'waves') return;
    if (event.kind === 'received') {
      if (node !== this.#observer) return;
      const beat =
        message.kind === 'waves'
          ? findNewestHeartbeat(message.waves, this.#member)
          : findHeartbeat(message.members, this.#member);
      if (beat === undefined || beat <= this.#newestHeartbeat) return;
      this.#newestHeartbeat = beat;
      this.#lastNews = { eventIndex, tick: event.tick, from: event.from };
      this.#sentSince = 0;
      this.#lostSince = new Map();
      return;
    }
    if (node !== this.#member) return;
    if (event.kind === 'sent') this.#sentSince += 1;
    else this.#lostSince.set(event.reason, (this.#lostSince.get(event.reason) ?? 0) + 1);
  }

  /**
   * Describes the last heartbeat received before each silence, and what happened to the member's later heartbeats.
   */
  formatSilence(): readonly LineDraft[] {
    const lastNews = this.#lastNews;
    if (lastNews === undefined || lastNews.eventIndex === this.#formattedAt) return [];
    this.#formattedAt = lastNews.eventIndex;
    const observer = nodeName(this.#observer);
    const member = nodeName(this.#member);
    const route = lastNews.from === this.#member ? 'directly' : `by way of ${nodeName(lastNews.from)}`;
    const losses = [...this.#lostSince].map(
      ([reason, number]) => `${number} not delivered (${formatDrop(reason)})`,
    );
    const lossText =
      this.#sentSince === 0
        ? `${member} sends no heartbeat any more`
        : `of the ${this.#sentSince} messages of gossip that ${member} sends to anyone after that, ${losses.length === 0 ? 'none is lost' : list(losses)}`;
    const text = `the last heartbeat of ${member} that reaches ${observer}, ${route}; ${lossText}`;
    return [{ tick: lastNews.tick, eventIndex: lastNews.eventIndex, weight: 'strong', format: () => text }];
  }
}

function findHeartbeat({ memberRows, words, start }: HeartbeatList, member: NodeId): number | undefined {
  const row = memberRows.ids.indexOf(member);
  return row === -1 ? undefined : words[start + row];
}
