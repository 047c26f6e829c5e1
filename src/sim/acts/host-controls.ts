import type { Ratio } from '../../base/lib/ratio.ts';
import type { DiskState } from '../trace/crash-form.ts';

/**
 * The primitive operations that host faults are built from. The simulator implements them synchronously;
 * torture runs implement them asynchronously on real processes, hence the `Result` parameter.
 */
export interface HostControls<Host, Result> {
  /** Simulates a power failure: everything that is not durable is lost. */
  crash(host: Host, unsynced?: DiskState, isForever?: true): Result;
  /** Restarts the host. If it is up it crashes first, except that a service with its disk kept only gets a new process. */
  restart(host: Host, disk: DiskAtRestart): Result;
  pause(host: Host): Result;
  resume(host: Host): Result;
  /** Delays each incoming packet, request and timer by `byTicks`. 0 ends the delay. */
  slow(host: Host, byTicks: number): Result;
  setClock(host: Host, clock: ClockFault): Result;
  setDisk(host: Host, disk: DiskFault): Result;
  /** Sends a signal to the process of a service. */
  signal(host: Host, name: SignalName): Result;
  /** Ends the process of a service, until `restart` or `heal`. */
  kill(host: Host): Result;
  /** Starts an action of the host's service. */
  operate(host: Host, action: string): Result;
  /** Begins or ends the short delays of a busy machine. */
  delay(host: Host, action: Preempt | Withhold): Result;
  /** Asks the host to leave the ring. */
  leave(host: Host): Result;
  /** Asks another host to remove this one from the ring. `isLost` declares its records permanently lost. */
  dismiss(host: Host, isLost: boolean): Result;
}

/** The fields are those of the entry. `ticks` is its `for`. */
export interface Preempt {
  readonly kind: 'preempt';
  readonly ticks: number;
  readonly most?: number | undefined;
  readonly times?: number | undefined;
  readonly place?: string | undefined;
}

export interface Withhold {
  readonly kind: 'withhold';
  readonly ticks: number;
}

export const SIGNAL_NAMES = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGUSR2', 'SIGKILL'] as const;
export type SignalName = (typeof SIGNAL_NAMES)[number];

/** What a host finds on its disk when it restarts. */
export type DiskAtRestart =
  | { readonly kind: 'kept' }
  | { readonly kind: 'lost' }
  /** The disk has been exchanged with that of `otherHost`. */
  | { readonly kind: 'swapped'; readonly otherHost: number }
  /** A backup taken `ticks` before the host went down. */
  | { readonly kind: 'older'; readonly ticks: number }
  /** A copy of the disk of `sourceHost`, taken `ticks` ago. The host runs a clone of that node until it next crashes. */
  | { readonly kind: 'copied'; readonly sourceHost: number; readonly ticks: number };

/** Upper bound for the numerator and denominator of a drift. Keeps products with up to 2^33 ticks exact. */
export const MAX_DRIFT_TERM = 0x10_0000;

/** A change to a host's clock. `sound` restores a healthy clock. */
export type ClockFault =
  | { readonly kind: 'sound' }
  /** Runs `ticks` ahead of true time, or behind if negative. */
  | { readonly kind: 'offset'; readonly ticks: number }
  /** Runs at `numerator / denominator` of the normal speed. */
  | { readonly kind: 'drift'; readonly numerator: number; readonly denominator: number }
  /** Jumps once. Only a service sees time run backward. The clock of any other node stands still to catch up. */
  | { readonly kind: 'step'; readonly ticks: number }
  | { readonly kind: 'freeze' };

/** A change to a host's disk. `sound` restores a healthy disk. */
export type DiskFault =
  | { readonly kind: 'sound' }
  /** Entries take `ticks` to become durable. A crash before then loses them. */
  | { readonly kind: 'slow'; readonly ticks: number }
  /** Nothing becomes durable until the stall ends. */
  | { readonly kind: 'stall' }
  /** New entries wait until there is space again. */
  | { readonly kind: 'full' }
  /** A crash leaves the first pending entry half-written. */
  | { readonly kind: 'torn' }
  /** The syncs of a service fail with EIO. */
  | { readonly kind: 'eio' }
  /** Some file calls of a service take very long, as they do under every other disk fault. */
  | { readonly kind: 'spikes' }
  /** Bit rot: this fraction of the durable entries is corrupt at the next boot. */
  | { readonly kind: 'rot'; readonly ratio: Ratio };
