/**
 * Snapshots for searches whose runs share a beginning; see docs/internals/snapshots.md.
 *
 * A run saves them at the `snapshotTicks` of its options.
 * To branch, run any other scenario that was built from the same loaded testcase. Each host follows the snapshot that
 * agrees with that run for longest. A snapshot that does not fit, or that was dropped to bound the memory, costs only
 * time: no digest depends on one.
 */
import type { Scenario } from '../../scenario/scenario.ts';

/** Frees the processes and folders of all snapshots of a loaded testcase. Its next run starts anew. */
export function dropSnapshots({ system }: Scenario): void {
  system?.code?.dropSnapshots?.();
}
