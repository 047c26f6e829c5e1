/** The time limits by which classic testcases are graded. They grow with the number of nodes. */

/**
 * Number of ticks by which all times of a testcase are later in a large group: four nodes start in each tick, and up to
 * 200 nodes have started by tick 50.
 */
export function getStartDelay(nodes: number): number {
  // Node n starts at tick ⌊(n − 1) / 4⌋. The delay is 0 as long as the last one starts by tick 49.
  return Math.max(0, Math.floor((nodes - 1) / 4) - 49);
}

/** Number of ticks after a failure within which every survivor must have removed the failed node. */
export function removalTicks(nodes: number): number {
  return nodes > 25 ? 25 + ceilLog2(nodes) : 25;
}

/** Number of ticks after an operation within which all nodes must have logged its result. */
export const RESULT_TICKS = 30;

/** ⌈log₂ n⌉ for n ≥ 1, without rounding errors. */
function ceilLog2(n: number): number {
  return 32 - Math.clz32(n - 1);
}
