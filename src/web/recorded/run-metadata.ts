import type { ScenarioChange } from '../../runner/report/recording/change.ts';

/** Metadata about a recorded run, embedded in a report page or served as `about.json`. */
export interface RunMetadata {
  /** The testcase name. */
  readonly name: string;
  /** The `orrery play` command that opens the run in the player. Only reports have it. */
  readonly play?: string;
  /** The command that reproduces the run. Only reports of services have it. */
  readonly command?: string;
  /** Whether the run is a `ServicesRun`, which has a page of its own. */
  readonly runsServices?: boolean;
  /** A run that was recorded on a live cluster has no seed and no verdicts. */
  readonly isFromLiveCluster?: boolean;
  /** Changes (added or removed faults) to apply when the page opens. */
  readonly changes?: readonly ScenarioChange[];
}

/** Appends a `--change` flag to the play command. */
export function appendChangeFlag(playCommand: string, changes: readonly ScenarioChange[]): string {
  const json = JSON.stringify(changes.length === 1 ? changes[0] : changes);
  return `${playCommand} --change '${escapeQuotes(json)}'`;
}

/** Escapes text for a single-quoted shell string, in which only the single quote is special. */
function escapeQuotes(text: string): string {
  return text.replaceAll("'", `'\\''`);
}
