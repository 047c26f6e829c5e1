import type { NodeId } from '../../base/lib/numbers.ts';
import type { PlannedHost } from '../plan.ts';
import { HostClock } from './clock.ts';
import { HostDisk } from './disk/host-disk.ts';
import type { QueuedEvent } from './event-heap.ts';
import type { HostedNode } from './hosted-node.ts';
import { firstNodeId } from './node-ids.ts';
import type { RandomStreams } from './random-streams.ts';
import { Timers } from './timers.ts';

/**
 * The state of one simulated machine. A host runs at most one node (the software under test) at a time, and
 * outlives that node's crashes. `World` owns the hosts and updates them.
 */
export interface Host<Node extends HostedNode = HostedNode> {
  /** The host's position in the scenario, from 1. */
  readonly number: number;
  /** Whether it only sends a workload's operations, and so serves no request. */
  readonly runsWorkload: boolean;
  /**
   * `waiting`: not booted yet. `paused`: events are deferred until it resumes. `crashed`: sends and receives
   * nothing until it restarts.
   */
  state: 'waiting' | 'up' | 'paused' | 'crashed';
  node: Node | undefined;
  /** The ID of the current or most recent node. Changes when the host loses its disk. */
  nodeId: NodeId;
  /** If the host booted from a copy of another host's disk, the ID of the node that it duplicates. */
  copyOf: NodeId | undefined;
  /** Whether it has crashed for ever, so that nothing starts it again. */
  isDead: boolean;
  /** The cluster name that the host is configured with. Undefined means the default from the settings. */
  readonly cluster: string | undefined;
  /** How many times the current node has booted. Reset when `nodeId` changes. */
  incarnation: number;
  /** How many times the host has booted. Used to ignore events scheduled before the last boot. */
  bootCount: number;
  readonly clock: HostClock;
  readonly disk: HostDisk;
  /** The ID of the node whose log is on the disk. */
  diskOwnerId: NodeId;
  readonly timers: Timers;
  /** Events that came due while the host was paused, in order. */
  readonly deferredEvents: QueuedEvent[];
  /** Extra delay, in ticks, for the host's packets, requests and timers. 0 unless the host is slow. */
  slowByTicks: number;
  /** The number of client requests in flight at this host. */
  openRequestCount: number;
  /** The number of packets that it has received. */
  receivedCount: number;
}

/** Whether the host has power, even if it is paused. */
export function isRunning({ state }: Host): boolean {
  return state === 'up' || state === 'paused';
}

/**
 * Creates a host that has not booted yet.
 * @param diskLatency ticks until a log entry is durable on a healthy disk
 * @param maxBackupAgeTicks the age of the oldest disk backup that the scenario restores
 */
export function createHost<Node extends HostedNode>(
  random: RandomStreams,
  { number, cluster }: PlannedHost,
  workloadHosts: readonly number[],
  diskLatency: number,
  maxBackupAgeTicks: number,
): Host<Node> {
  return {
    number,
    runsWorkload: workloadHosts.includes(number),
    state: 'waiting',
    node: undefined,
    nodeId: firstNodeId(number),
    copyOf: undefined,
    isDead: false,
    cluster,
    incarnation: 0,
    bootCount: 0,
    clock: new HostClock(),
    disk: new HostDisk(random, number, diskLatency, maxBackupAgeTicks),
    diskOwnerId: firstNodeId(number),
    timers: new Timers(),
    deferredEvents: [],
    slowByTicks: 0,
    openRequestCount: 0,
    receivedCount: 0,
  };
}
