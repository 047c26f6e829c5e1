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

/** Default choices of a swarm. Adding one would change every such run. */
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
 * All faults that a swarm may choose, in the order of their numbers: add new ones at the end. Some may affect
 * any host, lose durable data or change the owners of the ring, which not every guarantee tolerates.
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
