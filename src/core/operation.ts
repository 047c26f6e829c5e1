import type { Key } from './ids.ts';
import type { Tick, Ticks } from './time.ts';

/**
 * The consistency level of an operation, weakest first. docs/consistency.md says what each promises, and
 * docs/benchmarks.md what it costs.
 */
export type Level = 'one' | 'quorum' | 'linearizable' | 'cas';

/** An operation that a client sends to a coordinator. */
export type Operation = OperationVariant & {
  /** If absent, the `level` of the coordinator's settings counts. */
  readonly level?: Level;
  /**
   * Makes a write idempotent: repeated with the same token, a write through a consensus register is applied
   * once.
   */
  readonly token?: Token;
  /**
   * For writes: a hint at another node counts as the acknowledgement of a replica that is away. A sloppy write
   * succeeds where others do not, but guarantees nothing: reads may miss it until the hint was sent to its
   * owner.
   */
  readonly sloppy?: boolean;
};

/** The idempotency key of a write. */
export interface Token {
  /** Unique among all operations on the key. A different write with the same id is refused. */
  readonly id: string;
  /** Whether the client may have sent the operation before. */
  readonly repeated: boolean;
}

/** What an operation does. A value with a `ttl` is deleted some time after this many ticks, not at an exact moment. */
type OperationVariant =
  | { readonly kind: 'create'; readonly key: Key; readonly value: string; readonly ttl?: Ticks }
  | { readonly kind: 'read'; readonly key: Key }
  | { readonly kind: 'update'; readonly key: Key; readonly value: string; readonly ttl?: Ticks }
  /** Creates or updates the key. */
  | { readonly kind: 'put'; readonly key: Key; readonly value: string; readonly ttl?: Ticks }
  | { readonly kind: 'delete'; readonly key: Key }
  /**
   * Writes `value` if the key holds `expected`; null stands for no value in both. Always uses a consensus
   * register.
   */
  | {
      readonly kind: 'cas';
      readonly key: Key;
      readonly expected: string | null;
      readonly value: string | null;
      readonly ttl?: Ticks;
    };

export type OperationKind = Operation['kind'];

/** The value that an operation writes; null for deletions and reads. */
export function writtenValue(operation: Operation): string | null {
  return operation.kind === 'read' || operation.kind === 'delete' ? null : operation.value;
}

/**
 * The result of an operation, and what its client may conclude.
 *
 * `failed` is definite: the operation did not happen and never will. `unknown` is indefinite: it may have
 * happened, or may still happen. If in doubt, a node replies `unknown`, because checkers rely on every
 * `failed`.
 */
export type OperationResult =
  | {
      readonly kind: 'ok';
      readonly value: string | null;
      /**
       * For reads of a value with a time to live: when it expires, by the clock of the coordinator that wrote
       * it.
       */
      readonly expires?: Tick;
    }
  | { readonly kind: 'failed'; readonly reason: 'not-found' | 'exists' | 'mismatch' | 'unavailable' }
  /** An earlier operation with the same token wrote something else. */
  | { readonly kind: 'failed'; readonly reason: 'token-reused' }
  | { readonly kind: 'unknown'; readonly reason: 'timeout' | 'partial-write' };

/** The result of a request that certainly did not happen, because too few replicas could be reached. */
export const UNAVAILABLE = { kind: 'failed', reason: 'unavailable' } as const satisfies OperationResult;
