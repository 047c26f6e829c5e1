/** Time limits for grading the classic (`*.conf`) testcases. Some grow with the number of nodes. */
import { ceilLog2 } from '../../../base/lib/binary-logarithm.ts';

/** The time to remove a failed node in a cluster of up to `SMALL_CLUSTER_NODES`. */
const BASE_REMOVAL_TICKS = 25;
const SMALL_CLUSTER_NODES = 25;

/** Returns how many ticks survivors have to remove a failed node. */
export function getRemovalTimeLimit(nodeCount: number): number {
  return nodeCount > SMALL_CLUSTER_NODES ? BASE_REMOVAL_TICKS + ceilLog2(nodeCount) : BASE_REMOVAL_TICKS;
}

/** How many ticks nodes have to log the result of an operation. */
export const RESULT_TICKS = 30;
