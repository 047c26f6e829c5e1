import { tryParseJson } from '../../base/lib/json.ts';
import type { NodeId } from '../../base/model/ids.ts';
import type { HttpClient } from './http-client.ts';
import type { Log } from './log.ts';

const CHECK_INTERVAL_MS = 5_000;
/** A name may take a moment to resolve after a start, so one failure proves nothing. */
const FAILURES_BEFORE_WARNING = 2;

/** Whether node `id` responds at the address. A different server may have taken the address over. */
export async function isNodeAt(httpClient: HttpClient, id: NodeId, address: string): Promise<boolean> {
  const health = tryParseJson((await httpClient.get(address, '/health')) ?? '');
  return typeof health === 'object' && health !== null && 'node_id' in health && health.node_id === id;
}

interface AdvertisingNode {
  readonly id: NodeId;
  readonly address: string;
  readonly isClosing: boolean;
}

/** Warns until a node has reached itself at its `--advertise` address. Some NATs forbid that, so it stays ready. */
export class AdvertisedAddressCheck {
  warning: string | undefined;
  readonly #node: AdvertisingNode;
  readonly #httpClient: HttpClient;
  readonly #log: Log;
  #failureCount = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(node: AdvertisingNode, httpClient: HttpClient, log: Log) {
    this.#node = node;
    this.#httpClient = httpClient;
    this.#log = log;
  }

  start(): void {
    this.#timer = setInterval(() => void this.check(), CHECK_INTERVAL_MS).unref();
  }

  async check(): Promise<void> {
    const { id, address, isClosing } = this.#node;
    if (isClosing) return clearInterval(this.#timer);
    // The request is rejected if the address makes no valid URL.
    if (await isNodeAt(this.#httpClient, id, address).catch(() => false)) {
      this.warning = undefined;
      return clearInterval(this.#timer);
    }
    this.#failureCount += 1;
    if (this.#failureCount !== FAILURES_BEFORE_WARNING) return;
    this.warning = `it cannot reach itself at its advertised address ${address}, so clients and other nodes may fail too: check --advertise`;
    this.#log.warn({ why: this.warning }, 'the advertised address seems wrong');
  }
}
