import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { toExampleName } from './examples.ts';

/** Formats the command line for a run. Without a `subcommand` such as `explain`, it reruns the testcase. */
export function formatRunCommand(file: string, seed: number, ...subcommand: readonly string[]): string {
  return [applicationCommand(), ...subcommand, quotePath(toExampleName(file)), '--seed', seed].join(' ');
}

/** Formats the hint for a graded run that lost points, which `shrink` cannot handle. */
export function formatExplainHint(file: string, seed: number): string {
  return `to see which points: ${formatRunCommand(file, seed, 'explain')}`;
}
