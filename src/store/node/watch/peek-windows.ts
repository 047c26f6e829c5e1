import type { NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';

export type Peek = Extract<Message, { kind: 'peek' }>;
export type Peeked = Extract<Message, { kind: 'peeked' }>;

/** A replica adds no further record to a reply whose values have this many characters. */
export const FULL_REPLY_CHARACTERS = 256 * 1024;
const FIRST_WINDOW = 2;
/** So many full replies, each with a value of 1 MB, still fit into the send buffer of a real node. */
const MAX_WINDOW = 32;

/** A watch that waits for its turn. It chooses the keys only then, since other replicas may have confirmed some. */
export interface PeekSource {
  takePeek(replica: NodeId): Peek | undefined;
}

interface Window {
  size: number;
  readonly unanswered: Peek[];
  readonly waiting: Set<PeekSource>;
}

/**
 * Limits the unanswered `peek` requests of all watches of a node to each replica, so that their replies leave room on
 * the link for writes and heartbeats. Small replies widen a window, and a full one narrows it to one request.
 */
export class PeekWindows {
  readonly #windows = new Map<NodeId, Window>();

  enqueue(replica: NodeId, source: PeekSource, effects: Effects): void {
    const window = this.#windows.get(replica) ?? { size: FIRST_WINDOW, unanswered: [], waiting: new Set() };
    this.#windows.set(replica, window);
    window.waiting.add(source);
    fillWindow(replica, window, effects);
  }

  onPeeked(from: NodeId, reply: Peeked, effects: Effects): void {
    const window = this.#windows.get(from);
    if (window === undefined) return;
    const index = window.unanswered.findIndex(
      ({ watch, poll }) => watch === reply.watch && poll === reply.poll,
    );
    if (index === -1) return;
    window.unanswered.splice(index, 1);
    window.size = Math.min(window.size + 1, MAX_WINDOW, countFitting(countCharacters(reply)));
    fillWindow(from, window, effects);
  }

  /**
   * Repeats each unanswered request without its keys. A link keeps the order of its messages, so the empty reply comes
   * first only if the real one is lost. A replica that is merely slow sends no value twice.
   */
  probe(isMember: (replica: NodeId) => boolean, effects: Effects): void {
    for (const [replica, { unanswered }] of this.#windows) {
      if (!isMember(replica)) continue;
      for (const { watch, poll } of unanswered)
        effects.send(replica, { kind: 'peek', watch, poll, keys: [] });
    }
  }

  /** Requests that were sent keep their places, since their replies still take up the link. */
  remove(source: PeekSource): void {
    for (const { waiting } of this.#windows.values()) waiting.delete(source);
  }

  clear(): void {
    this.#windows.clear();
  }
}

/** Serves the waiting watches round-robin. */
function fillWindow(replica: NodeId, { size, unanswered, waiting }: Window, effects: Effects): void {
  for (const source of waiting) {
    if (unanswered.length >= size) return;
    waiting.delete(source);
    const peek = source.takePeek(replica);
    if (peek === undefined) continue;
    waiting.add(source);
    unanswered.push(peek);
    effects.send(replica, peek);
  }
}

export function countCharacters({ records }: Peeked): number {
  return records.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);
}

/** Returns how many values of this length fit into one reply; at least one. */
export function countFitting(characters: number): number {
  return Math.max(1, Math.floor(FULL_REPLY_CHARACTERS / (characters + 1)));
}
