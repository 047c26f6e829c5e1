import type { Ratio } from '../../../lib/ratio.ts';

/** The operations on a host that faults can use. Simulated hosts execute them at once, real processes asynchronously. */
export interface HostControls<Host, Result> {
  /** A power failure: everything that is not durable is lost. */
  crash(host: Host): Result;
  /** Restarts the host. If it is up, it crashes first. */
  restart(host: Host, disk: DiskAtRestart): Result;
  pause(host: Host): Result;
  resume(host: Host): Result;
  /** Delays each packet and request by this many ticks; 0: by none. */
  slow(host: Host, byTicks: number): Result;
  setClock(host: Host, clock: ClockFault): Result;
  setDisk(host: Host, disk: DiskFault): Result;
  /** Sends a signal to the process of a service. */
  signal(host: Host, name: SignalName): Result;
  /** Asks the host to leave the ring. */
  leave(host: Host): Result;
  /**
   * Asks another host to remove this one from the ring.
   * @param isLost it is lost for good, with all its records
   */
  dismiss(host: Host, isLost: boolean): Result;
}

export const SIGNAL_NAMES = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGUSR2', 'SIGKILL'] as const;
export type SignalName = (typeof SIGNAL_NAMES)[number];

/** The content of a host's disk when the host restarts. */
export type DiskAtRestart =
  | { readonly kind: 'kept' }
  | { readonly kind: 'lost' }
  | { readonly kind: 'swapped'; readonly with: number }
  /** A copy that was made this many ticks before the host stopped. */
  | { readonly kind: 'older'; readonly ticks: number }
  /**
   * A copy of another host's disk, made this many ticks ago: until it stops, this host runs a second process of
   * the node there.
   */
  | { readonly kind: 'copied'; readonly of: number; readonly ticks: number };

/** The state of a host's clock from now on. */
export type ClockFault =
  | { readonly kind: 'sound' }
  /** Ahead by this many ticks; negative: behind. */
  | { readonly kind: 'offset'; readonly ticks: number }
  /** Runs at `numerator / denominator` of the normal speed. */
  | { readonly kind: 'drift'; readonly numerator: number; readonly denominator: number }
  /**
   * Jumps once. A node never sees time run backwards: after a step back the clock stops until time has
   * caught up.
   */
  | { readonly kind: 'step'; readonly ticks: number }
  | { readonly kind: 'freeze' };

/** The state of a host's disk from now on. */
export type DiskFault =
  | { readonly kind: 'sound' }
  /** Entries become durable after this many ticks only; a crash before that loses them. */
  | { readonly kind: 'slow'; readonly ticks: number }
  /** Nothing becomes durable until the disk is sound again. */
  | { readonly kind: 'stall' }
  /** No further entry can be written. */
  | { readonly kind: 'full' }
  /** A crash leaves the first pending entry incomplete. */
  | { readonly kind: 'torn' }
  /** At the next start, this share of the durable entries is unreadable. */
  | { readonly kind: 'rot'; readonly ratio: Ratio };
