import type { NodeId, Ticks, Timer } from '../../base/lib/numbers.ts';
import type { RequestId } from '../../base/model/ids.ts';
import type { GetScanResult, KeyPage } from '../../base/model/listing.ts';
import type { OperationResult } from '../../base/model/operation.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { Host } from '../../sim/world/host.ts';
import type { HostEffects } from '../../sim/world/hosted-node.ts';
import type { Effects } from '../node/effect.ts';
import type { LogEntry } from '../node/log-entry.ts';
import type { Message } from '../node/message.ts';
import { createAdoptionNote, type Note } from '../node/note.ts';
import type { Epoch } from '../node/ownership/epoch.ts';

/** The number of the last epoch that the trace shows for each host. It outlasts the host's processes. */
export type NotedEpochs = Map<Host, number>;

/**
 * Carries out a store node's side effects in the simulator. Network, timer, disk and trace effects go to the
 * simulated host, and replies to clients go to the `RequestQueue`.
 */
export class StoreEffects implements Effects {
  /** Undefined until the process has appended an entry. */
  nextIndex: number | undefined;
  readonly #host: Host;
  readonly #effects: HostEffects;
  readonly #requests: RequestQueue;
  readonly #notedEpochs: NotedEpochs;

  constructor(host: Host, effects: HostEffects, requests: RequestQueue, notedEpochs: NotedEpochs) {
    this.#host = host;
    this.#effects = effects;
    this.#requests = requests;
    this.#notedEpochs = notedEpochs;
  }

  send(to: NodeId, message: Message): void {
    this.#effects.send(to, message);
  }

  sendAll(to: readonly NodeId[], message: Message): void {
    this.#effects.sendAll(to, message);
  }

  setTimer(timer: Timer, after: Ticks): void {
    this.#effects.setTimer(timer, after);
  }

  cancelTimer(timer: Timer): void {
    this.#effects.cancelTimer(timer);
  }

  append(index: number, entry: LogEntry): void {
    this.nextIndex = index + 1;
    this.#effects.append(index, entry);
  }

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    this.#effects.snapshot(upTo, [...entries]);
  }

  note(note: Note): void {
    if (note.kind === 'epoch-adopted') this.#notedEpochs.set(this.#host, note.epoch);
    this.#effects.note(note);
  }

  /** A process can end when an epoch is on its disk but not yet in the trace, from which checkers take the ring. */
  noteRecoveredEpoch(epoch: Epoch): void {
    // The notes of a copy count for its original, which may be running in a later epoch.
    if (this.#host.copyOf !== undefined) return;
    // A founder knows epoch 1 before it is on its disk.
    if (epoch.number > (this.#notedEpochs.get(this.#host) ?? 1)) this.note(createAdoptionNote(epoch));
  }

  reply(request: RequestId, result: OperationResult): void {
    this.#requests.reply(this.#host, request, result);
  }

  replyKeys(request: RequestId, page: KeyPage, getResult?: GetScanResult): void {
    const records =
      page.kind === 'ok' ? page.keys.flatMap((key) => getResult?.(key).readLocal?.() ?? []) : undefined;
    this.#requests.replyKeys(this.#host, request, page, records);
  }

  refuseWatch(watch: RequestId): void {
    this.#requests.refuseWatch(watch);
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.#requests.deliver(this.#host, watch, event);
  }
}
