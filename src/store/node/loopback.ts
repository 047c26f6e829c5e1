import { missing } from '../../base/lib/assert.ts';
import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { GetScanResult, KeyPage } from '../../base/model/listing.ts';
import { type OperationResult, UNAVAILABLE } from '../../base/model/operation.ts';
import type { Ticks } from '../../base/model/time.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import type { Timer } from './core/timer.ts';
import type { Effects } from './effect.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';
import { Outbox } from './outbox.ts';
import { ReadLimits } from './replication/read-limits.ts';

/**
 * Wraps the driver's `Effects` for the components of a `Node`. It queues messages that the node sends to
 * itself instead of passing them to the network, stamps outgoing messages with the current epoch, applies
 * the limits of reads, and can batch messages. All other effects are forwarded unchanged.
 */
export class Loopback implements Effects {
  readonly #self: NodeId;
  /** Messages that the node has sent to itself. `Node` drains this queue before the step ends. */
  readonly messagesToSelf: Message[] = [];
  readonly readLimits = new ReadLimits();
  readonly #outbox = new Outbox();
  #isBatching = false;
  /** Adds the current epoch to a message. Undefined if epoch fencing is off. */
  readonly #stampEpoch: ((message: Message) => Message) | undefined;
  /** The driver's effects. Set only during a step, so that requesting an effect between steps throws. */
  driverEffects: Effects | undefined;
  /** Called for each message that `send` gets for another node. */
  onSend: ((to: NodeId, message: Message) => void) | undefined;

  constructor(self: NodeId, stampEpoch?: (message: Message) => Message) {
    this.#self = self;
    this.#stampEpoch = stampEpoch;
  }

  /** Starts buffering outgoing messages until `sendBatch`. */
  beginBatch(): void {
    this.#isBatching = true;
  }

  /** Stops buffering, and sends one bundle to each receiver. */
  sendBatch(): void {
    this.#isBatching = false;
    this.#outbox.sendAll((to, message) => this.send(to, message));
  }

  send(to: NodeId, original: Message): void {
    if (to !== this.#self) this.onSend?.(to, original);
    const message = this.readLimits.wrap(original);
    if (this.#isBatching) {
      this.#outbox.add(to, message);
      return;
    }
    const stamped = this.#stamp(message);
    if (to === this.#self) this.messagesToSelf.push(stamped);
    else this.#currentEffects().send(to, stamped);
  }

  /** Sends a message to several nodes, which must not include this node. */
  sendAll(to: readonly NodeId[], message: Message): void {
    if (this.#isBatching) for (const receiver of to) this.#outbox.add(receiver, message);
    else this.#currentEffects().sendAll(to, this.#stamp(message));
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

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    this.#currentEffects().snapshot(upTo, entries);
  }

  reply(request: RequestId, result: OperationResult, oversize?: number): void {
    const limit = this.readLimits.remove(request);
    // No replica has checked a value that comes from this node's cache.
    if (limit !== undefined && result.kind === 'ok' && (result.value?.length ?? 0) > limit)
      this.#currentEffects().reply(request, UNAVAILABLE, result.value?.length);
    else this.#currentEffects().reply(request, result, oversize);
  }

  replyKeys(request: RequestId, page: KeyPage, getResult?: GetScanResult): void {
    this.#currentEffects().replyKeys(request, page, getResult);
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.#currentEffects().deliver(watch, event);
  }

  note(note: Note): void {
    this.#currentEffects().note(note);
  }

  #stamp(message: Message): Message {
    return this.#stampEpoch === undefined ? message : this.#stampEpoch(message);
  }

  #currentEffects(): Effects {
    return this.driverEffects ?? missing('the step in progress');
  }
}
