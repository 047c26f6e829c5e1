/** The kinds of faults that a swarm (a randomly generated scenario) can use, by their names in files. */
import { drawConnectionFault } from '../faults/aimed/entry.ts';
import { drawRingChangeControl } from '../faults/compound/change.ts';
import { drawHold } from '../faults/compound/hold.ts';
import { drawJoin } from '../faults/compound/join.ts';
import {
  drawFlapping,
  drawIsolatedPrimary,
  drawIsolation,
  drawOneWay,
  drawPartition,
} from '../faults/compound/partition.ts';
import { drawSwizzle } from '../faults/compound/swizzle.ts';
import { drawClock, drawSkew } from '../faults/hosts/clock.ts';
import {
  drawCopiedDisk,
  drawCrash,
  drawLostDisk,
  drawOlderDisk,
  drawSwappedDisks,
} from '../faults/hosts/crash.ts';
import { drawDisk, drawFailingSyncs, drawFullDisk, drawRot } from '../faults/hosts/disk.ts';
import { drawDismiss } from '../faults/hosts/dismiss.ts';
import { drawKill } from '../faults/hosts/kill.ts';
import { drawLeave } from '../faults/hosts/leave.ts';
import { drawPause } from '../faults/hosts/pause.ts';
import { drawTermination } from '../faults/hosts/signal.ts';
import { drawSlow } from '../faults/hosts/slow.ts';
import { drawDuplicate } from '../faults/links/duplicate.ts';
import { drawLatency } from '../faults/links/latency.ts';
import { drawLoss } from '../faults/links/loss.ts';
import { drawReorder } from '../faults/links/reorder.ts';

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
