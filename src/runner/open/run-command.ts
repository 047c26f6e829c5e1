import { applicationCommand } from '../../base/os/home.ts';
import { quote, quotePath } from '../../base/os/quote.ts';
import { formatVariationFlags, SCENARIO_NAMES, type Variation } from '../run/variation.ts';
import { toExampleName } from './examples.ts';

/** A testcase file, alone or with the flags that change its runs. */
type Target = string | ({ readonly file: string } & Variation);

/** Formats the command line for a run. Without a `subcommand` such as `explain`, it reruns the testcase. */
export function formatRunCommand(target: Target, seed: number, ...subcommand: readonly string[]): string {
  const run: Exclude<Target, string> = typeof target === 'string' ? { file: target } : target;
  return [
    applicationCommand(),
    ...subcommand,
    quotePath(toExampleName(run.file)),
    '--seed',
    seed,
    ...formatVariationFlags(run, quote),
  ].join(' ');
}

/** Returns the flags that a saved scenario still needs, since it has neither an own node nor that node's settings. */
export function formatOwnNodeFlags({ protocol, set = {} }: Variation): readonly string[] {
  const settings = Object.entries(set).filter(([name]) => !SCENARIO_NAMES.includes(name));
  return protocol === undefined
    ? []
    : formatVariationFlags({ protocol, set: Object.fromEntries(settings) }, quote);
}

/** Formats the hint for a graded run that lost points, which `shrink` cannot handle. */
export function formatExplainHint(target: Target, seed: number): string {
  return `to see which points: ${formatRunCommand(target, seed, 'explain')}`;
}
