import type { NodeId } from '../lib/numbers.ts';
import type { HostPlan } from '../scenario/scenario.ts';
import { HostClock } from './clock.ts';
import { HostDisk } from './disk/host-disk.ts';
import type { HostedNode } from './hosted-node.ts';
import { firstNodeId } from './identity.ts';
import type { RandomStreams } from './random-streams.ts';
import { Timers } from './timers.ts';

/** A simulated machine. It runs at most one node at a time. */
export interface Host<Node extends HostedNode = HostedNode> {
  readonly number: number;
  /**
   * `waiting`: not started yet. `crashed`: receives and sends nothing until it is restarted. `paused`: all its
   * events wait.
   */
  state: 'waiting' | 'up' | 'paused' | 'crashed';
  node: Node | undefined;
  /** Node number of its present or last node. A host that has lost its disk gets a new one. */
  nodeId: NodeId;
  /** The node of another host, of which it runs a second process; undefined if it runs its own node. */
  copyOf: NodeId | undefined;
  /** Name of the cluster in its configuration; undefined: that of the settings. */
  readonly cluster: string | undefined;
  /** Number of boots of the current node. */
  incarnation: number;
  /** Number of boots of the host. Events of an earlier boot are ignored. */
  boots: number;
  readonly clock: HostClock;
  readonly disk: HostDisk;
  /** Number of the node whose log is on the disk. */
  diskLabel: number;
  readonly timers: Timers;
  /** Events that arrived while it was paused, in order. */
  readonly deferredEvents: DeferredEvent[];
  /** Delay of each packet and request at a slow host. Unit: ticks. */
  slowBy: number;
  /** Number of client operations without a reply. */
  openRequests: number;
}

/** An event that waits at a paused host, with the fields that it had in `EventQueue`. */
interface DeferredEvent {
  readonly kind: number;
  /**
   * Node number or host. Packets are for a node number, and the host may run another node by the time it
   * resumes.
   */
  readonly target: number;
  readonly a: number;
  readonly b: number;
  readonly reference: unknown;
}

/**
 * @param diskLatency ticks until an entry is durable on a sound disk
 * @param maxCopyAge greatest age of the disk copies that may be restored
 */
export function createHost<Node extends HostedNode>(
  random: RandomStreams,
  plan: HostPlan,
  diskLatency: number,
  maxCopyAge: number,
): Host<Node> {
  const { number, cluster } = plan;
  return {
    number,
    state: 'waiting',
    node: undefined,
    nodeId: firstNodeId(number),
    copyOf: undefined,
    cluster,
    incarnation: 0,
    boots: 0,
    clock: new HostClock(),
    disk: new HostDisk(random, number, diskLatency, maxCopyAge),
    diskLabel: number,
    timers: new Timers(),
    deferredEvents: [],
    slowBy: 0,
    openRequests: 0,
  };
}
