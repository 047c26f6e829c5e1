/** What a kind of workload defines. `./workload-plan.ts` has the table of all kinds. */
import type { Json } from '../../base/lib/json.ts';
import type { Dice } from '../../base/lib/random.ts';
import type { Ratio } from '../../base/lib/ratio.ts';
import type { Script } from '../../base/lib/script.ts';
import type { KeyEffect } from '../../base/model/key-effect.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../base/model/transaction.ts';
import type { AdapterFunction } from './adapter-function.ts';

export type Workload = KeyWorkload | AtomicWorkload;

/** Reads and writes single keys, over any transport. Its final reads are plain reads, and `register` can judge it. */
export interface KeyWorkload {
  /** A few words for the help of the field `kind`. */
  readonly summary: string;
  /** Each write is drawn from this list. The first entry also writes new keys. */
  readonly writes: readonly ['put' | 'create' | 'cas', ...WriteKind[]];
  /** Returns the index of a turn's first key. By default, all keys are equally likely. */
  readonly chooseKey?: (turn: KeyTurn) => number;
  /** Whether a client increments the number that it has last seen, instead of writing unique values. */
  readonly increments?: boolean;
}

export type WriteKind = 'put' | 'cas' | 'create' | 'update' | 'delete';

export interface KeyTurn {
  readonly plan: WorkloadSettings;
  readonly client: number;
  readonly turn: number;
  /** Returns one of two independent random numbers of 32 bits. */
  readonly drawFor: (purpose: 0 | 1) => number;
}

/** Makes calls of its own, such as transactions. Services need an adapter for it. */
export interface AtomicWorkload {
  readonly summary: string;
  /** Judges the calls of every run. */
  readonly checker: 'txn-list-append' | 'bank' | 'fenced-lock' | 'set' | 'queue';
  /** Whether that checker looks for lost elements, so that final reads must wait for a replica that lags. */
  readonly findsLosses?: boolean;
  /** Whether each of its calls has a script for the built-in store. */
  readonly runsOnStore?: boolean;
  readonly usesTtl?: boolean;
  readonly maxKeys?: number;
  /** Plays one turn of the load. */
  play(turn: Turn): Script<unknown>;
  /** The final read of a key that `listEffects` has named. */
  read(turn: Turn, key: string): Script<CallOutcome>;
  /** Writes something new, to show that the cluster accepts writes. */
  write(turn: Turn): Script<CallOutcome>;
  /** `reply` is undefined unless the call has succeeded. */
  listEffects(request: Fields, reply: Fields | undefined, plan: WorkloadSettings): readonly KeyEffect[];
}

type Fields = { readonly [name: string]: Json };

/** The body of a call, without its message ID. */
export type CallBody = { readonly type: string } & { readonly [name: string]: Json };

/** The end of a call: the fields of its reply, or that it did not happen, or that nobody knows. */
export type CallOutcome = Fields | 'failed' | 'unknown';

/** One turn of one client. */
export interface Turn {
  readonly plan: WorkloadSettings;
  readonly dice: Dice;
  /** Counts the turns of all clients, from 1. */
  readonly number: number;
  readonly hasAdapter: boolean;
  /**
   * Makes a call, and records `body` and the outcome in the trace.
   * @param byAdapter how services do it. If that function returns `false`, the call has had no effect.
   * @param byStore the requests by which the built-in store does it
   */
  call(
    body: CallBody,
    byAdapter: AdapterFunction<CallOutcome> | undefined,
    byStore?: Script<CallOutcome>,
  ): Script<CallOutcome>;
  /**
   * Sends a request, and repeats it at other nodes while it has no definite result. `failed` becomes `unknown`
   * if an earlier attempt may have happened.
   * @param retries must be 0 unless the request is harmless to repeat
   */
  send<Kind extends AtomicKind>(
    kind: Kind,
    createRequest: (attempt: 'first' | 'repeated') => AtomicRequest<Kind>,
    retries?: number,
  ): Script<AtomicResult<Kind>>;
  pause(ticks: number): Script<void>;
}

/** The part of a `WorkloadPlan` that the kinds read. */
export interface WorkloadSettings {
  /** The number of clients. */
  readonly clients: number;
  /** The number of keys, which are named k0, k1, … */
  readonly keys: number;
  /** The fraction of reads. */
  readonly reads: Ratio;
  /** The fraction of writes that go to a new key, so that no later write hides their loss. Defaults to none. */
  readonly once?: Ratio;
  /** How long a client waits for a reply. A write that times out has an unknown outcome. */
  readonly timeoutTicks: number;
  /** How many times a client retries after a definite failure. Writes with an unknown outcome are never retried. */
  readonly retries: number;
  /** The fraction of writes that are sent as a retry, whose first attempt arrives later. Defaults to none. */
  readonly overtaken?: Ratio;
  /** If set, half of all writes carry this time to live, in ticks. */
  readonly ttl?: number;
}
