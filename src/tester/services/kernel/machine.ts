import type { Dice } from '../../../base/lib/random.ts';
import type { NetworkOptions } from '../../../scenario/scenario.ts';
import type { SocketObserver } from '../../../sim/trace/socket-event.ts';
import type { HostNames } from '../../plan/addresses.ts';
import type { Monitor } from './monitor.ts';
import type { ReadGates } from './read-gates.ts';
import type { Packet } from './segment.ts';
import type { Stalls } from './stalls.ts';
import type { StreamFilter } from './stream-filter.ts';

/** What the parts of a kernel need of the host that it runs on. */
export interface Machine {
  /** The number of this host. */
  readonly host: number;
  readonly names: HostNames;
  readonly network: NetworkOptions;
  /** The monotonic clock, in milliseconds since the start of the run. No fault changes it. */
  readonly now: number;
  /** The kernel's own random choices. They do not disturb the random numbers that programs get. */
  readonly dice: Dice;
  /** Set only in a run that is to be explained. */
  readonly observer: SocketObserver | undefined;
  /** Is told from which host a process has just read bytes. */
  onRead?: ((from: number) => void) | undefined;
  readonly gates: ReadGates;
  readonly monitor: Monitor | undefined;
  /** Set once the run has stalls. */
  readonly stalls: Stalls | undefined;
  /** Calls `callback` after `ms`, even while processes are paused. Returns a function that cancels it. */
  startTimer(ms: number, callback: () => void): () => void;
  /** Sends a packet over the lossy network or, to this host, over loopback. */
  send(to: number, packet: Packet): void;
  /** Returns the filter for a connection that this host opens, if it gets one. */
  createFilter?(to: number, port: number): StreamFilter | undefined;
}

/** The range of ephemeral ports. Source: Linux, ip_local_port_range. */
export const FIRST_EPHEMERAL_PORT = 32_768;
export const EPHEMERAL_PORT_COUNT = 28_232;

/** Hands out ephemeral ports in turn. */
export class EphemeralPorts {
  #offset: number;

  constructor(offset: number) {
    this.#offset = offset;
  }

  /** Returns the next port that is not in use, or undefined if all are. */
  take(isInUse: (port: number) => boolean): number | undefined {
    for (let attempt = 0; attempt < EPHEMERAL_PORT_COUNT; attempt += 1) {
      this.#offset = (this.#offset + 1) % EPHEMERAL_PORT_COUNT;
      if (!isInUse(FIRST_EPHEMERAL_PORT + this.#offset)) return FIRST_EPHEMERAL_PORT + this.#offset;
    }
    return undefined;
  }
}
