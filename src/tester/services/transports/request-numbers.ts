/**
 * Gives out `{client}` and `{sequence}`. A store that drops duplicates keeps the highest sequence number of each client,
 * and would drop a request that a later one has overtaken. So no two open requests have the same client.
 */
export class RequestNumbers {
  readonly #busyClients = new Set<number>();
  /** All clients share it, so that it also serves as the ID of a request. */
  #sequence = 0;

  /** Call `release` once, when the request has ended. */
  take(preferredClient: number): { readonly client: number; readonly sequence: number; release(): void } {
    let client = preferredClient;
    while (this.#busyClients.has(client)) client += 1;
    this.#busyClients.add(client);
    return { client, sequence: ++this.#sequence, release: () => void this.#busyClients.delete(client) };
  }
}
