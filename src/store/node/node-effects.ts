import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { GetScanResult, KeyPage } from '../../base/model/listing.ts';
import { type OperationResult, UNAVAILABLE } from '../../base/model/operation.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import { Loopback } from './core/loopback.ts';
import type { Effects } from './effect.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';
import { Outbox } from './outbox.ts';
import { ReadLimits } from './replication/read-limits.ts';

/** The core's `Loopback`, which also stamps messages with the current epoch, applies the limits of reads, and can batch messages. */
export class NodeEffects extends Loopback<Message, Note, LogEntry, Effects> implements Effects {
  readonly readLimits = new ReadLimits();
  readonly #outbox = new Outbox();
  #isBatching = false;
  /** Adds the current epoch to a message. Undefined if epoch fencing is off. */
  readonly #stampEpoch: ((message: Message) => Message) | undefined;
  /** Called for each message that `send` gets for another node. */
  onSend: ((to: NodeId, message: Message) => void) | undefined;

  constructor(self: NodeId, stampEpoch?: (message: Message) => Message) {
    super(self);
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

  override send(to: NodeId, original: Message): void {
    if (to !== this.self) this.onSend?.(to, original);
    const message = this.readLimits.wrap(original);
    if (this.#isBatching) this.#outbox.add(to, message);
    else super.send(to, this.#stamp(message));
  }

  override sendAll(to: readonly NodeId[], message: Message): void {
    if (this.#isBatching) for (const receiver of to) this.#outbox.add(receiver, message);
    else super.sendAll(to, this.#stamp(message));
  }

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    this.driver.snapshot(upTo, entries);
  }

  override reply(request: RequestId, result: OperationResult, oversize?: number): void {
    const limit = this.readLimits.remove(request);
    // No replica has checked a value that comes from this node's cache.
    if (limit !== undefined && result.kind === 'ok' && (result.value?.length ?? 0) > limit)
      this.driver.reply(request, UNAVAILABLE, result.value?.length);
    else this.driver.reply(request, result, oversize);
  }

  replyKeys(request: RequestId, page: KeyPage, getResult?: GetScanResult): void {
    this.driver.replyKeys(request, page, getResult);
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.driver.deliver(watch, event);
  }

  #stamp(message: Message): Message {
    return this.#stampEpoch === undefined ? message : this.#stampEpoch(message);
  }
}
