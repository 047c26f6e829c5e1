/**
 * Above this many nodes, the logs in the classic (university course) format are abridged: `dbg.log` lists
 * only the joins that the introducer sees, and `msgcount.log` only totals.
 */
export const MAX_DETAILED_GROUP = 1000;

/** Formats a node ID as a classic address: `7.0.0.0:0`. */
export function formatAddress(node: number): string {
  return `${node}.0.0.0:0`;
}

/** Formats one line of a classic log, without the newline: ` 7.0.0.0:0 [12] Trying to join...`. */
export function formatLogLine(node: number, tick: number, text: string): string {
  return ` ${formatAddress(node)} [${tick}] ${text}`;
}

/** Begins each line that a node has printed like a line of the log, so that one `grep` searches both. */
export function formatPrintedLines(node: number, tick: number, text: string): string {
  return text
    .split('\n')
    .map((line) => formatLogLine(node, tick, line))
    .join('\n');
}
