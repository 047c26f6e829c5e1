/** The public types of a workload's `adapter`: a module that does each operation with a system's own client. */

/** What every function of an adapter gets. */
export interface AdapterContext {
  /** The host of the workload's target that was chosen for this operation, such as `db2`. */
  readonly host: string;
  /** The number of the workload's client, from 1. */
  readonly client: number;
  /** The service of the host, such as `db`, and its `port` if it has one. */
  readonly service: string;
  readonly port: number | undefined;
  /** Is aborted when the operation times out. The client's next operation may begin right after that. */
  readonly signal: AbortSignal;
}

/** An operation on a key. Orrery passes the whole context, but code that calls an adapter itself need not. */
export interface AdapterOperation extends Partial<AdapterContext> {
  readonly key: string;
  readonly host: string;
  readonly client: number;
}

/** A step of a transaction on lists. The adapter replaces the `null` of a read by the list. */
export type AdapterStep =
  | readonly [kind: 'append', key: string, value: number]
  | readonly [kind: 'r', key: string, list: readonly number[] | null];

/** What the functions for transactions, sets, queues and locks are called with. */
export type AdapterArgs<Fields> = AdapterContext & Readonly<Fields>;

export type AdapterWrite = AdapterOperation & { readonly value: string };
export type AdapterResult<Value> = Value | PromiseLike<Value>;

/**
 * The default export of an adapter, or its named exports. It needs only the functions that the workload's `kind`
 * uses. Return `false` only if a write has certainly had no effect: if it throws, its outcome is unknown.
 */
export interface Adapter {
  /** Returns the value, or nothing if the key has none. */
  read?(operation: AdapterOperation): AdapterResult<string | number | Uint8Array | null | undefined>;
  put?(operation: AdapterWrite): unknown;
  /** Writes `value` if the key holds `expected`, and returns whether it did. `null` stands for no value. */
  cas?(
    operation: AdapterOperation & { readonly expected: string | null; readonly value: string | null },
  ): AdapterResult<boolean>;
  /** Writes `value` if the key has none, and returns whether it did. */
  create?(operation: AdapterWrite): AdapterResult<boolean>;
  /** Writes `value` if the key has one, and returns whether it did. */
  update?(operation: AdapterWrite): AdapterResult<boolean>;
  /** Returns whether the key had a value. */
  delete?(operation: AdapterOperation): AdapterResult<boolean>;

  /**
   * Passes the changes of the keys with this prefix to `onChange`, until `signal` aborts. `after` is the last `position`.
   * Resolves to `false` if the store no longer has the changes after it.
   */
  watch?(
    call: AdapterArgs<{
      prefix: string;
      after: unknown;
      onChange: (change: { key: string; value?: string | null | undefined; position: unknown }) => void;
    }>,
  ): PromiseLike<unknown>;

  /** Returns whether `host` takes itself for the leader. Faults can then hit the leader. */
  leads?(context: AdapterContext): AdapterResult<boolean>;

  /** `list-append`: runs the steps in one transaction, and returns them with the lists filled in. */
  txn?(call: AdapterArgs<{ steps: readonly AdapterStep[] }>): AdapterResult<readonly AdapterStep[] | false>;

  /** `bank`: moves the amount unless `from` has less, and returns whether it did. A new account holds `initial`. */
  transfer?(
    call: AdapterArgs<{ from: string; to: string; amount: number; initial: number }>,
  ): AdapterResult<boolean>;
  /** `bank`: reads the accounts in one transaction. One that was never written has no balance. */
  balances?(
    call: AdapterArgs<{ keys: readonly string[] }>,
  ): AdapterResult<readonly (number | string | null | undefined)[] | false>;

  /** `set`: adds an element. */
  add?(call: AdapterArgs<{ key: string; value: number }>): unknown;
  /** `set`: returns all elements, in any order. */
  members?(call: AdapterArgs<{ key: string }>): AdapterResult<readonly (number | string)[]>;

  /** `queue`: adds an element. */
  enqueue?(call: AdapterArgs<{ key: string; value: number }>): unknown;
  /** `queue`: removes an element and returns it, or nothing if the queue is empty. */
  dequeue?(call: AdapterArgs<{ key: string }>): AdapterResult<number | string | null | undefined | false>;

  /** `locks`: takes the lock for at least `ttl` ms and returns its fencing token, or `false` if it is held. */
  acquire?(call: AdapterArgs<{ key: string; ttl: number }>): AdapterResult<number | string | false>;
  /** `locks`: each of these returns whether the token still held the lock, and does nothing otherwise. */
  renew?(call: AdapterArgs<{ key: string; token: number; ttl: number }>): AdapterResult<boolean>;
  release?(call: AdapterArgs<{ key: string; token: number }>): AdapterResult<boolean>;
  /** Stores `value`, where `read` finds it. */
  write?(call: AdapterArgs<{ key: string; token: number; value: string }>): AdapterResult<boolean>;
}
