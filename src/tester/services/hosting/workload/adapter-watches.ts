/** Runs the watches of a workload through the adapter's function `watch`. */

import { requestId, key as toKey } from '../../../../base/model/ids.ts';
import type { RequestQueue } from '../../../../sim/clients/request-queue.ts';
import type { WatchRequest } from '../../../../sim/clients/watchers.ts';
import type { Host } from '../../../../sim/world/host.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import type { AdapterCall } from '../../kernel/program.ts';
import { unpadValue } from '../busy/padding.ts';
import { toCallStart, type WorkloadSender } from './sender.ts';

/** A watch that has ended is opened again after this long. */
const REOPEN_TICKS = 200;

export class AdapterWatches {
  readonly #sender: WorkloadSender;
  readonly #queue: RequestQueue;
  readonly #valueSize: number | undefined;
  /** By watch. */
  readonly #aborts = new Map<number, () => void>();
  /** By client. */
  readonly #positions = new Map<number, unknown>();
  readonly #compactedClients = new Set<number>();

  constructor(sender: WorkloadSender, queue: RequestQueue, valueSize: number | undefined) {
    this.#sender = sender;
    this.#queue = queue;
    this.#valueSize = valueSize;
  }

  isOpen(watch: number): boolean {
    return this.#aborts.has(watch);
  }

  /** Whether the store has said that it cannot resume the last watch of this client. */
  isCompacted(client: number): boolean {
    return this.#compactedClients.has(client);
  }

  open(host: Host, watch: number, { client, selection }: WatchRequest): void {
    if (this.#compactedClients.delete(client)) this.#positions.delete(client);
    const onChange = ({ key, value = null, position }: Readonly<Record<string, unknown>>): void => {
      if (!this.isOpen(watch)) return;
      if (position === undefined) throw new CustomProtocolError('onChange needs { key, value, position }');
      this.#positions.set(client, position);
      const text = value === null ? null : unpadValue(`${value}`, this.#valueSize);
      this.#queue.deliver(host, requestId(watch), {
        kind: 'changed',
        key: toKey(`${key}`),
        value: text,
        version: undefined,
      });
    };
    const fields = { prefix: selection.prefix, after: this.#positions.get(client), onChange };
    const call: AdapterCall<boolean> = {
      name: 'watch',
      fields,
      toOutcome: (result) => result === false,
      ifThrown: false,
    };
    const abort = this.#sender.start(
      { client: this.#sender.numberWatcher(client), host: host.number },
      toCallStart(call),
      (isCompacted) => {
        if (isCompacted && this.isOpen(watch)) this.#compactedClients.add(client);
        this.#queue.schedule(REOPEN_TICKS, () => this.close(watch));
      },
    );
    this.#aborts.set(watch, abort);
  }

  close(watch: number): void {
    this.#aborts.get(watch)?.();
    this.#aborts.delete(watch);
  }
}
