import { drawChange } from '../faults/compound/change.ts';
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
import { drawClock } from '../faults/hosts/clock.ts';
import {
  drawCopiedDisk,
  drawCrash,
  drawLostDisk,
  drawOlderDisk,
  drawSwappedDisks,
} from '../faults/hosts/crash.ts';
import { drawDisk, drawRot } from '../faults/hosts/disk.ts';
import { drawDismiss } from '../faults/hosts/dismiss.ts';
import { drawLeave } from '../faults/hosts/leave.ts';
import { drawPause } from '../faults/hosts/pause.ts';
import { drawSlow } from '../faults/hosts/slow.ts';
import { drawDuplicate } from '../faults/links/duplicate.ts';
import { drawLatency } from '../faults/links/latency.ts';
import { drawLoss } from '../faults/links/loss.ts';
import { drawReorder } from '../faults/links/reorder.ts';

/** The fault kinds that a swarm uses unless its file lists others. Adding one would change existing runs. */
const DEFAULT_FAULTS = {
  crash: drawCrash,
  pause: drawPause,
  slow: drawSlow,
  partition: drawPartition,
  isolate: drawIsolation,
  oneWay: drawOneWay,
  clog: drawHold,
  loss: drawLoss,
  duplicate: drawDuplicate,
  reorder: drawReorder,
  latency: drawLatency,
  clock: drawClock,
  disk: drawDisk,
  swizzle: drawSwizzle,
  flapping: drawFlapping,
};

/**
 * The generators for all fault kinds that a swarm (a randomly generated scenario) can use. The order
 * determines act numbers, so append new kinds at the end. The non-default kinds can hit any host, lose
 * durable data or change the ring's owners, which not every guarantee tolerates.
 */
export const SWARM_FAULTS = {
  ...DEFAULT_FAULTS,
  primary: drawIsolatedPrimary,
  rot: drawRot,
  lost: drawLostDisk,
  swapped: drawSwappedDisks,
  join: drawJoin,
  leave: drawLeave,
  dismiss: drawDismiss,
  change: drawChange,
  older: drawOlderDisk,
  copied: drawCopiedDisk,
};

export type SwarmKind = keyof typeof SWARM_FAULTS;
export const DEFAULT_SWARM_KINDS = Object.keys(DEFAULT_FAULTS) as readonly SwarmKind[];
export const SWARM_KINDS = Object.keys(SWARM_FAULTS) as readonly SwarmKind[];
