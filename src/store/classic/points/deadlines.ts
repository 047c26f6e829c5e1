/** Time limits for grading the classic (`*.conf`) testcases. Some grow with the number of nodes. */
import { ceilLog2 } from '../../../base/lib/binary-logarithm.ts';

const NODES_STARTED_PER_TICK = 4;
/** The standard schedule assumes that every node has started by this tick, which allows for 200 nodes. */
const LAST_START_TICK = 49;
/** The time to remove a failed node in a cluster of up to `SMALL_CLUSTER_NODES`. */
const BASE_REMOVAL_TICKS = 25;
const SMALL_CLUSTER_NODES = 25;

/** Returns how many ticks a testcase's schedule is postponed so that a large cluster can finish starting. */
export function getStartDelay(nodeCount: number): number {
  const lastStartTick = Math.floor((nodeCount - 1) / NODES_STARTED_PER_TICK);
  return Math.max(0, lastStartTick - LAST_START_TICK);
}

/** Returns how many ticks survivors have to remove a failed node. */
export function getRemovalTimeLimit(nodeCount: number): number {
  return nodeCount > SMALL_CLUSTER_NODES ? BASE_REMOVAL_TICKS + ceilLog2(nodeCount) : BASE_REMOVAL_TICKS;
}

/** How many ticks nodes have to log the result of an operation. */
export const RESULT_TICKS = 30;
