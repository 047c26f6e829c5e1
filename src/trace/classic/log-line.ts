/**
 * Above this number of nodes the classic logs are shortened: `dbg.log` has only the joins that the introducer sees, and
 * `msgcount.log` only totals.
 */
export const MAX_DETAILED_GROUP = 1000;

/** The classic address of a node: `7.0.0.0:0`. */
export function formatAddress(node: number): string {
  return `${node}.0.0.0:0`;
}

/** One record of a classic log, without its newline: ` 7.0.0.0:0 [12] Trying to join...`. */
export function formatLogLine(node: number, tick: number, text: string): string {
  return ` ${formatAddress(node)} [${tick}] ${text}`;
}
