import type { Key } from '../../base/model/ids.ts';
import type { Version } from '../../base/model/version.ts';
import { addToList } from '../../check/collections.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';
import { RequestsByVersion } from './writes.ts';

/** Why a record should not exist: no client wrote its value, or every write of that value failed. */
export type Fabrication =
  | {
      readonly kind: 'never-written';
      /** The request that produced the record's version, if the trace shows it. */
      readonly writer: StoreRequest | undefined;
    }
  | { readonly kind: 'failed'; readonly request: StoreRequest };

/**
 * An index of all values that clients tried to write, used to check that a stored or reported record has a
 * legitimate source: a write that did not fail, or the expiry of a write with a TTL.
 */
export class WrittenValues {
  readonly #requestsByVersion: RequestsByVersion;
  /** Writes with a TTL are listed twice, under `toValueKey` and under `toExpiryKey`. */
  readonly #writes = new Map<string, StoreRequest[]>();

  constructor(trace: StoreTrace) {
    this.#requestsByVersion = new RequestsByVersion(trace);
    for (const request of trace.requests.values()) {
      const event = request.requested[0]?.event;
      if (event === undefined || event.operation.kind === 'read') continue;
      const { operation } = event;
      addToList(
        this.#writes,
        toValueKey(operation.key, operation.kind === 'delete' ? null : operation.value),
        request,
      );
      if ('ttl' in operation && operation.ttl !== undefined)
        addToList(this.#writes, toExpiryKey(operation.key), request);
    }
  }

  /**
   * Returns why the record is illegitimate, or undefined if it is fine. If the trace shows which request
   * produced the version, only that request counts as a source.
   */
  findFabrication(key: Key, version: Version, value: string | null): Fabrication | undefined {
    // The tombstone of an expired value has the version of the original write, plus the `expired` flag.
    const { expired, ...originalVersion } = version;
    const writesOfValue = expired === true ? [] : (this.#writes.get(toValueKey(key, value)) ?? []);
    // Any tombstone may be an expiry: a compare-and-set that finds one proposes it again without the flag.
    const writesWithTtl = value === null ? (this.#writes.get(toExpiryKey(key)) ?? []) : [];
    const writer = this.#requestsByVersion.find(key, originalVersion);
    const sources = [...writesOfValue, ...writesWithTtl].filter(
      (write) => writer === undefined || write === writer,
    );
    const [firstSource] = sources;
    if (firstSource === undefined) return { kind: 'never-written', writer };
    return sources.every(hasFailed) ? { kind: 'failed', request: firstSource } : undefined;
  }
}

function hasFailed({ replied }: StoreRequest): boolean {
  return replied[0]?.event.outcome.kind === 'failed';
}

/** Map key for the expiry of `key`. The prefix keeps it distinct from every `toValueKey`. */
function toExpiryKey(key: string): string {
  return `~ ${key}`;
}

/** Map key for a key and value. Includes the key's length, because both may contain spaces. */
function toValueKey(key: string, value: string | null): string {
  return value === null ? `- ${key}` : `+ ${key.length} ${key} ${value}`;
}
