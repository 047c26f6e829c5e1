import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { addToList } from '../collections.ts';
import type { RequestEvents, TraceIndex } from './trace-index.ts';
import { RequestsByVersion } from './writes.ts';

/** The reason why a record is impossible: its value was never written, or only by operations that failed. */
export type FabricatedRecord =
  | {
      readonly kind: 'never-written';
      /** The operation that chose the version of the record, if the trace names it. */
      readonly writer: RequestEvents | undefined;
    }
  | { readonly kind: 'failed'; readonly request: RequestEvents };

/**
 * All written values with their operations. A value may come from an operation that did not fail, or be the end
 * of an expired value. If the trace names the operation that chose the version, only its value is possible.
 */
export class WrittenValues {
  readonly #requestsByVersion: RequestsByVersion;
  /** By `valueId`, and by `expiryId` if the value may expire. */
  readonly #requests = new Map<string, RequestEvents[]>();

  constructor(trace: TraceIndex) {
    this.#requestsByVersion = new RequestsByVersion(trace);
    for (const request of trace.requests.values()) {
      const event = request.requested[0]?.event;
      if (event === undefined || event.operation.kind === 'read') continue;
      const { operation } = event;
      const ids = [valueId(operation.key, operation.kind === 'delete' ? null : operation.value)];
      if ('ttl' in operation && operation.ttl !== undefined) ids.push(expiryId(operation.key));
      for (const id of ids) addToList(this.#requests, id, request);
    }
  }

  /** @returns undefined if the record is possible */
  findFabrication(key: Key, version: Version, value: string | null): FabricatedRecord | undefined {
    // An expired value ends under the version of its writer.
    const { expired, ...origin } = version;
    const expiringWrites = value === null ? (this.#requests.get(expiryId(key)) ?? []) : [];
    // A ballot that finds the tombstone of an expired value proposes it again, with its own version.
    const sameValue =
      expired === true
        ? expiringWrites
        : [...(this.#requests.get(valueId(key, value)) ?? []), ...expiringWrites];
    const writer = this.#requestsByVersion.find(key, origin);
    const sources = writer === undefined ? sameValue : sameValue.filter((request) => request === writer);
    const [firstSource] = sources;
    if (firstSource === undefined) return { kind: 'never-written', writer };
    return sources.every(hasFailed) ? { kind: 'failed', request: firstSource } : undefined;
  }
}

function hasFailed({ replied }: RequestEvents): boolean {
  return replied[0]?.event.outcome.kind === 'failed';
}

/** Differs from each `valueId`, which begins with `-` or `+`. */
function expiryId(key: string): string {
  return `~ ${key}`;
}

/** The length of the key keeps texts unique, since keys and values may contain blanks. */
function valueId(key: string, value: string | null): string {
  return value === null ? `- ${key}` : `+ ${key.length} ${key} ${value}`;
}
