import type { Change } from '../../explore/recorded/change.ts';

/** Metadata of a recorded run. */
export interface AboutRun {
  /** The name of its testcase. */
  readonly name: string;
  /** The command that opens it in the player, to which changes can be added; '' if the run cannot be reproduced. */
  readonly play?: string;
  /** Whether a real cluster recorded it. Then it has no seed and no verdicts. */
  readonly isReal?: boolean;
  /** The changes of the fork to show first. */
  readonly changes?: readonly Change[];
}

/** Adds changes to the command that plays a run. @returns '' if the run cannot be reproduced */
export function formatCommand(play: string, changes: readonly Change[]): string {
  if (play === '') return '';
  return `${play} --change '${escapeQuotes(JSON.stringify(changes.length === 1 ? changes[0] : changes))}'`;
}

/** Escapes single quotes, the only special characters within single quotes of a shell. */
function escapeQuotes(text: string): string {
  return text.replaceAll("'", `'\\''`);
}
