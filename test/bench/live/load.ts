import type { Outcome, ProtocolName, Verb } from './protocols.ts';

/** The order to the process that generates the load. */
export interface Load {
  readonly protocol: ProtocolName;
  readonly ports: readonly number[];
  readonly verb: Verb;
  readonly connections: number;
  /** Requests draw their keys at random from this many. Without it, they go through `KEYS` keys. */
  readonly keyCount?: number;
  /** The load ends after this many requests; without it, after its time. */
  readonly requests?: number;
  /** Requests a second of an open loop, which does not wait for replies. Without it the loop is closed: each connection waits for its reply. */
  readonly rate?: number;
  readonly warmUpMs: number;
  readonly measuredMs: number;
  /** A process to kill when a third of the time is over. */
  readonly victimPid?: number;
}

/** The result of a load. Units: requests a second, and milliseconds. */
export interface LoadResult {
  /** Successful requests. The latencies are theirs, too. */
  readonly rate: number;
  readonly mean: number;
  readonly p50: number;
  readonly p99: number;
  readonly p999: number;
  /** The longest wait, including requests that were still open at the end. */
  readonly max: number;
  readonly outcomes: Readonly<Record<Outcome, number>>;
  /** 99th percentile of the latency of refusals. */
  readonly refusedP99: number;
  /** Number of replies, including those of the warm-up. */
  readonly answered: number;
  /** Processor time of the generator for all these replies. */
  readonly loadCpuMs: number;
  /** Time from the kill to the first success of a request that was sent after it. */
  readonly toFirstSuccessMs: number | undefined;
}

/** Number of keys that a load uses. */
export const KEYS = 5_000;
