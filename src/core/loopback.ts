import { missing } from '../lib/assert.ts';
import type { Effects } from './effect.ts';
import type { NodeId, RequestId } from './ids.ts';
import type { GetVersion, KeyPage } from './listing/listing.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';
import type { OperationResult } from './operation.ts';
import { Outbox } from './outbox.ts';
import type { Ticks } from './time.ts';
import type { Timer } from './timer.ts';
import type { WatchEvent } from './watch/watch-event.ts';

/**
 * The effects as the parts of a node see them. A message from the node to itself does not leave it: it is
 * processed at the end of the same step.
 */
export class Loopback implements Effects {
  readonly #self: NodeId;
  /** Messages of the node to itself, which it processes before the step ends. */
  readonly ownMessages: Message[] = [];
  readonly #outbox = new Outbox();
  #isBatching = false;
  /** Adds the epoch to each message; undefined if messages need none. */
  readonly #stampEpoch: ((message: Message) => Message) | undefined;
  /**
   * The effects of the driver. Set only during a step, because a node must not ask anything of its driver between
   * steps.
   */
  driverEffects: Effects | undefined;

  constructor(self: NodeId, stampEpoch?: (message: Message) => Message) {
    this.#self = self;
    this.#stampEpoch = stampEpoch;
  }

  /** From now on messages are collected, so that each receiver gets one message with all of them. */
  beginBatch(): void {
    this.#isBatching = true;
  }

  /** Sends the messages of the batch. */
  sendBatch(): void {
    this.#isBatching = false;
    this.#outbox.sendAll((to, message) => this.send(to, message));
  }

  send(to: NodeId, message: Message): void {
    if (this.#isBatching) {
      this.#outbox.add(to, message);
      return;
    }
    const stamped = this.#stampEpoch === undefined ? message : this.#stampEpoch(message);
    if (to === this.#self) this.ownMessages.push(stamped);
    else this.#currentEffects().send(to, stamped);
  }

  /** The receivers must not include this node. */
  sendAll(to: readonly NodeId[], message: Message): void {
    if (this.#isBatching) for (const receiver of to) this.#outbox.add(receiver, message);
    else
      this.#currentEffects().sendAll(
        to,
        this.#stampEpoch === undefined ? message : this.#stampEpoch(message),
      );
  }

  setTimer(timer: Timer, after: Ticks): void {
    this.#currentEffects().setTimer(timer, after);
  }

  cancelTimer(timer: Timer): void {
    this.#currentEffects().cancelTimer(timer);
  }

  append(index: number, entry: LogEntry): void {
    this.#currentEffects().append(index, entry);
  }

  snapshot(upTo: number, entries: readonly LogEntry[]): void {
    this.#currentEffects().snapshot(upTo, entries);
  }

  reply(request: RequestId, result: OperationResult): void {
    this.#currentEffects().reply(request, result);
  }

  replyKeys(request: RequestId, page: KeyPage, getVersion?: GetVersion): void {
    this.#currentEffects().replyKeys(request, page, getVersion);
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.#currentEffects().deliver(watch, event);
  }

  note(note: Note): void {
    this.#currentEffects().note(note);
  }

  #currentEffects(): Effects {
    return this.driverEffects ?? missing('the step in progress');
  }
}
