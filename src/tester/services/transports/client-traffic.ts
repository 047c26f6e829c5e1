import { writtenValue } from '../../../base/model/operation.ts';
import type { StoreResponse } from '../responses/response-kind.ts';
import type { Delivery, TemplateRequest } from './template-transport.ts';
import { formatResponse } from './template-transport.ts';

/** What a store's own client does on the network for one request. It may retry, or go to another host. */
export class ClientTraffic {
  /** The host that has last sent something to the client. */
  #server: number | undefined;
  readonly #request: TemplateRequest<unknown>;
  /** The bytes by which a write is recognized. */
  readonly #mark: string | undefined;
  /** By connection: the last bytes written, in which the mark may have begun. */
  readonly #tails = new Map<string, string>();
  #markCount = 0;
  #sendCount = 0;
  /** When the write was last sent, unless something has been received since. */
  #sentAt: number | undefined;

  constructor(request: TemplateRequest<unknown>) {
    const { operation } = request;
    this.#request = request;
    if (operation.kind !== 'read')
      this.#mark = Buffer.from(writtenValue(operation) || operation.key).toString('latin1');
  }

  addRead(host: number): void {
    this.#server = host;
    this.#sentAt = undefined;
  }

  /** If the bytes are encoded or encrypted, each connection may have carried the write. */
  addWrite(connection: string, bytes: string): void {
    if (this.#mark === undefined) return;
    const parts = `${this.#tails.get(connection) ?? ''}${bytes}`.split(this.#mark);
    this.#tails.set(connection, parts.at(-1)?.slice(-this.#mark.length) ?? '');
    if (parts.length > 1) this.#markCount += 1;
    if ((this.#markCount || this.#tails.size) <= this.#sendCount) return;
    // Copies that leave together are for several replicas, and no retry.
    const { now } = this.#request.clock;
    if (++this.#sendCount > 1 && this.#sentAt !== now) this.#request.onResend();
    this.#sentAt = now;
  }

  /** What a client prints without having heard from any host is no response of the store. */
  toDelivery(sent: string, response: StoreResponse): Delivery {
    return this.#server === undefined
      ? { sent, error: `no response from any host (${formatResponse(response)})` }
      : { sent, response, servedBy: this.#server };
  }
}
