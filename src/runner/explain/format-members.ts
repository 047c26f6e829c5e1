import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import { type NodeId, nodeId } from '../../base/model/ids.ts';
import type { DropReason, TraceEvent } from '../../sim/trace/event.ts';
import { nodeName } from '../../sim/trace/format/name.ts';
import { formatDrop } from '../../sim/trace/format-event.ts';
import { findNewestHeartbeat } from '../../store/format/membership-json.ts';
import type { HeartbeatList } from '../../store/node/core/membership/heartbeat-list.ts';
import { isMemberNote } from './focus.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/** A node, and a member in that node's membership list. */
export interface ObservedMember {
  readonly observer: NodeId;
  readonly member: NodeId;
}

/**
 * Returns the observer and member pairs that a membership failure is about, given the events that prove it.
 *
 * The pairs come from notes such as `member-removed`. If there are none, they come from the surveys (dumps of
 * each node's final state): each node is paired with the members that are missing from its list.
 */
export function findObservedMembers(witnessEvents: readonly TraceEvent[]): readonly ObservedMember[] {
  const observedMembers = witnessEvents.flatMap((event): ObservedMember[] =>
    event.kind === 'noted' && isMemberNote(event.note)
      ? [{ observer: event.node, member: event.note.member }]
      : [],
  );
  if (observedMembers.length > 0) return observedMembers;
  const surveys = witnessEvents.filter((event) => event.kind === 'surveyed');
  const allMembers = new Set(surveys.flatMap(({ members }) => members));
  return surveys.flatMap(({ node, members }) =>
    [...allMembers]
      .filter((member) => !members.includes(member))
      .map((member) => ({ observer: node, member: nodeId(member) })),
  );
}

/** Describes how the observer's view of the member changed, up to and including the event at `lastIndex`. */
export function draftMembershipLines(
  events: readonly TraceEvent[],
  { observer, member }: ObservedMember,
  lastIndex: number,
): readonly LineDraft[] {
  const drafts: LineDraft[] = [];
  // Only the built-in node is known to remove a member because of a timeout.
  const isCustom = events.some((event) => event.kind === 'sent' && event.message.kind === 'guest');
  const heartbeats = new HeartbeatTracker(observer, member);
  for (const [eventIndex, event] of events.entries()) {
    if (eventIndex > lastIndex) break;
    heartbeats.add(event, eventIndex);
    if (event.kind !== 'noted' || event.node !== observer || !isMemberNote(event.note)) continue;
    if (event.note.member !== member) continue;
    const { kind } = event.note;
    if (kind === 'member-suspected' || kind === 'member-removed')
      drafts.push(...heartbeats.takeSilenceLine());
    const reason =
      kind === 'member-removed' && !isCustom ? ' (TREMOVE has passed since its last heartbeat)' : '';
    const text = `${nodeName(observer)} ${NOTE_PHRASES[kind](nodeName(member))}${reason}`;
    drafts.push(
      draftLine({ tick: event.tick, eventIndex }, text, kind === 'member-removed' ? 'strong' : 'plain'),
    );
  }
  return drafts;
}

/** TFAIL and TREMOVE are the detector's timeouts for suspecting a silent member and for removing it. */
const NOTE_PHRASES = {
  'member-joined': (member: string) => `adds ${member} to its members`,
  'member-suspected': (member: string) => `suspects ${member} (TFAIL has passed without a heartbeat)`,
  'member-cleared': (member: string) => `hears from ${member} again and no longer suspects it`,
  'member-removed': (member: string) => `removes ${member}`,
};

/**
 * Tracks the last fresh heartbeat of a member that reached the observer, and how many gossip messages the
 * member has sent and lost since then.
 */
class HeartbeatTracker {
  readonly #observer: NodeId;
  readonly #member: NodeId;
  /** -1 until a heartbeat arrives. */
  #newestHeartbeat = -1;
  #lastReceipt: { readonly eventIndex: number; readonly tick: number; readonly from: NodeId } | undefined;
  #sentCount = 0;
  #dropCountByReason = new Map<DropReason, number>();
  /** The event index of the receipt that `takeSilenceLine` described last. */
  #lastFormattedIndex = -1;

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
      const heartbeat =
        message.kind === 'waves'
          ? findNewestHeartbeat(message.waves, this.#member)
          : findListedHeartbeat(message.members, this.#member);
      if (heartbeat === undefined || heartbeat <= this.#newestHeartbeat) return;
      this.#newestHeartbeat = heartbeat;
      this.#lastReceipt = { eventIndex, tick: event.tick, from: event.from };
      this.#sentCount = 0;
      this.#dropCountByReason = new Map();
      return;
    }
    if (node !== this.#member) return;
    if (event.kind === 'sent') this.#sentCount += 1;
    else this.#dropCountByReason.set(event.reason, (this.#dropCountByReason.get(event.reason) ?? 0) + 1);
  }

  /** Describes the last heartbeat that arrived and the fate of later ones, unless that was already done. */
  takeSilenceLine(): readonly LineDraft[] {
    const lastReceipt = this.#lastReceipt;
    if (lastReceipt === undefined || lastReceipt.eventIndex === this.#lastFormattedIndex) return [];
    this.#lastFormattedIndex = lastReceipt.eventIndex;
    const observer = nodeName(this.#observer);
    const member = nodeName(this.#member);
    const routeText =
      lastReceipt.from === this.#member ? 'directly' : `by way of ${nodeName(lastReceipt.from)}`;
    const losses = [...this.#dropCountByReason].map(
      ([reason, dropCount]) => `${dropCount} lost (${formatDrop(reason)})`,
    );
    const lossText =
      this.#sentCount === 0
        ? `${member} sends no more`
        : `${member} then sends ${formatCount(this.#sentCount, 'gossip message')}, with ${losses.length === 0 ? 'none lost' : joinWithAnd(losses)}`;
    const text = `the last heartbeat of ${member} that reaches ${observer} arrives ${routeText}; ${lossText}`;
    return [draftLine(lastReceipt, text, 'strong')];
  }
}

/** Returns a member's heartbeat counter from the packed list, or undefined if the member is not listed. */
function findListedHeartbeat(
  { memberRows, words, start }: HeartbeatList,
  member: NodeId,
): number | undefined {
  const row = memberRows.ids.indexOf(member);
  return row === -1 ? undefined : words[start + row];
}
