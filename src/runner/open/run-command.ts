import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { toExampleName } from './examples.ts';

/** A testcase file, alone or with the flag that changes its runs. */
type Target = string | { readonly file: string; readonly loss?: string | undefined };

export function formatLossFlag(loss: string | undefined): readonly string[] {
  return loss === undefined ? [] : ['--loss', loss];
}

/** Formats the command line for a run. Without a `subcommand` such as `explain`, it reruns the testcase. */
export function formatRunCommand(target: Target, seed: number, ...subcommand: readonly string[]): string {
  const { file, loss } = typeof target === 'string' ? { file: target, loss: undefined } : target;
  return [
    applicationCommand(),
    ...subcommand,
    quotePath(toExampleName(file)),
    '--seed',
    seed,
    ...formatLossFlag(loss),
  ].join(' ');
}

/** Formats the hint for a graded run that lost points, which `shrink` cannot handle. */
export function formatExplainHint(target: Target, seed: number): string {
  return `to see which points: ${formatRunCommand(target, seed, 'explain')}`;
}
