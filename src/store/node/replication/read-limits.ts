import { ChurnMap } from '../../../base/lib/churn-map.ts';
import type { RequestId } from '../../../base/model/ids.ts';
import type { Message } from '../message.ts';

/**
 * The longest value that each open read has room for, so that a driver can read many keys at once in bounded memory.
 *
 * Every message that would fetch a value for such a read is wrapped in `limited`. A replica with a longer value drops
 * it, and replies `oversized`, which ends the read. To the protocols that is a lost message and a timeout, so the
 * limit weakens no consistency level.
 */
export class ReadLimits {
  readonly #limits = new ChurnMap<RequestId, number>();

  add(request: RequestId, maxCharacters: number): void {
    this.#limits.set(request, maxCharacters);
  }

  has(request: RequestId): boolean {
    return this.#limits.get(request) !== undefined;
  }

  /** Returns undefined if the read had no limit, or has already ended. */
  remove(request: RequestId): number | undefined {
    const limit = this.#limits.size === 0 ? undefined : this.#limits.get(request);
    if (limit !== undefined) this.#limits.delete(request);
    return limit;
  }

  wrap(read: Message): Message {
    if (this.#limits.size === 0) return read;
    if (read.kind !== 'fetch' && read.kind !== 'prepare' && read.kind !== 'borrow') return read;
    const request = read.kind === 'borrow' ? read.queryNumber : read.request;
    if (request === undefined) return read;
    const maxCharacters = this.#limits.get(request);
    return maxCharacters === undefined ? read : { kind: 'limited', request, maxCharacters, read };
  }
}
