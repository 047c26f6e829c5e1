/** The kinds of faults that a swarm (a randomly generated scenario) can use, by their names in files. */
import { drawConnectionFault } from './compound/aimed.ts';
import { drawRingChangeControl } from './compound/change.ts';
import { drawHold } from './compound/hold.ts';
import { drawJoin } from './compound/join.ts';
import {
  drawFlapping,
  drawIsolatedPrimary,
  drawIsolation,
  drawOneWay,
  drawPartition,
} from './compound/partition.ts';
import { drawSwizzle } from './compound/swizzle.ts';
import { drawClock, drawSkew } from './hosts/clock.ts';
import { drawCopiedDisk, drawCrash, drawLostDisk, drawOlderDisk, drawSwappedDisks } from './hosts/crash.ts';
import { drawDisk, drawFailingSyncs, drawFullDisk, drawRot } from './hosts/disk.ts';
import { drawDismiss } from './hosts/dismiss.ts';
import { drawKill } from './hosts/kill.ts';
import { drawLeave } from './hosts/leave.ts';
import { drawPause } from './hosts/pause.ts';
import { drawTermination } from './hosts/signal.ts';
import { drawSlow } from './hosts/slow.ts';
import { drawDuplicate } from './links/duplicate.ts';
import { drawLatency } from './links/latency.ts';
import { drawLoss } from './links/loss.ts';
import { drawReorder } from './links/reorder.ts';

/** The fault kinds that a swarm uses unless its file lists others. Adding one would change existing runs. */
const DEFAULT_GENERATORS = {
  crash: drawCrash,
  pause: drawPause,
  slow: drawSlow,
  partition: drawPartition,
  isolate: drawIsolation,
  oneWay: drawOneWay,
  clog: drawHold, // Buffers the packets of one host.
  loss: drawLoss,
  duplicate: drawDuplicate,
  reorder: drawReorder,
  latency: drawLatency,
  clock: drawClock,
  disk: drawDisk,
  swizzle: drawSwizzle, // Clogs several hosts one by one, and releases them in another order.
  flapping: drawFlapping,
};

/**
 * The order determines act numbers, so append new kinds at the end. The non-default kinds can hit any host,
 * lose durable data or change the ring's owners, which not every guarantee tolerates.
 */
export const FAULT_GENERATORS = {
  ...DEFAULT_GENERATORS,
  primary: drawIsolatedPrimary, // Cuts off the primary replica of a key.
  rot: drawRot, // Corrupts entries on a disk.
  lost: drawLostDisk, // Restarts a host with a blank disk.
  swapped: drawSwappedDisks, // Swaps the disks of two hosts.
  join: drawJoin,
  leave: drawLeave,
  dismiss: drawDismiss, // Removes a host from the ring.
  change: drawRingChangeControl, // Pauses or cancels a ring change.
  older: drawOlderDisk, // Restarts a host from an old backup.
  copied: drawCopiedDisk, // Restarts a host from a copy of another's disk.
  kill: drawKill,
  term: drawTermination,
  connection: drawConnectionFault,
  full: drawFullDisk,
  eio: drawFailingSyncs,
  skew: drawSkew,
};

export type SwarmKind = keyof typeof FAULT_GENERATORS;
export const DEFAULT_SWARM_KINDS = Object.keys(DEFAULT_GENERATORS) as readonly SwarmKind[];
export const SWARM_KINDS = Object.keys(FAULT_GENERATORS) as readonly SwarmKind[];

/** These apply only to services, and are among their default kinds. */
export const SERVICE_KINDS: readonly SwarmKind[] = ['kill', 'term', 'connection'];
