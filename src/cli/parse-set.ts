/** Splits the flags `--set NAME=VALUE,…`. Names and values are checked when the testcase is loaded. */

import { existsSync, statSync } from 'node:fs';
import { badUsage } from '../base/os/user-error.ts';
import { locateTestcase } from '../runner/open/examples.ts';
import type { StatedValues, Variation } from '../runner/run/variation.ts';
import { warn } from './output.ts';

/** A longer table cannot be read, and its chart even less. */
const MAX_COMBINATIONS = 200;

/** yargs makes a list of a repeated flag. */
type SetFlags = string | readonly string[] | undefined;
type RunVariation = Required<Pick<Variation, 'loss' | 'set' | 'protocol'>>;

/** Returns the text after the `=` of each flag, or undefined if there is no flag. */
export function parseSetFlags(flags: SetFlags): StatedValues | undefined {
  if (flags === undefined) return undefined;
  const texts = new Map<string, string>();
  for (const flag of [flags].flat()) {
    const [, name, text] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(flag) ?? [];
    const values = text?.split(',').map((value) => value.trim()) ?? [];
    if (name === undefined || values.some((value) => value === '' || value.includes('=')))
      throw badUsage(
        `--set is '${flag}'; allowed: NAME=VALUE, such as gossipFanout=2, with a --set for each name`,
      );
    if (texts.has(name))
      throw badUsage(`--set ${name} is given twice; give it once, in a sweep with commas between its values`);
    texts.set(name, [...new Set(values)].join());
  }
  return Object.fromEntries(texts);
}

/** Parses the flags of a command that makes one run. */
export function parseVariation(flags: Omit<RunVariation, 'set'> & { readonly set: SetFlags }): RunVariation {
  const set = parseSetFlags(flags.set);
  for (const [name, text] of Object.entries(set ?? {}))
    if (text.includes(','))
      throw badUsage(
        `--set ${name}=${text} has several values; give one, or compare them with the command sweep`,
      );
  return { loss: flags.loss, set, protocol: parseProtocolFlag(flags.protocol) };
}

/** Like a testcase, the file may be one of the examples. */
export function parseProtocolFlag(file: string | undefined): string | undefined {
  if (file === '') throw badUsage('--protocol needs the file of a node, such as my-node.ts');
  if (file === undefined) return undefined;
  const [located, source] = [locateTestcase(file), file.replace(/js$/, 'ts')];
  if (located !== file) warn(`there is no ${file} here, so Orrery's own ${located} runs`);
  else if ([file, source].every(existsSync) && statSync(source).mtimeMs > statSync(file).mtimeMs)
    warn(`${file} is older than ${source}; to run the source, pass --protocol ${source}`);
  return located;
}

/** Lists all combinations of the values. The first name changes most slowly. */
export function listCombinations(lists: StatedValues): readonly StatedValues[] {
  const axes = Object.entries(lists).map(([name, text]) => ({ name, values: text.split(',') }));
  const count = axes.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_COMBINATIONS)
    throw badUsage(
      `--set gives ${count} combinations; allowed: at most ${MAX_COMBINATIONS}, so vary fewer settings at a time`,
    );
  return axes.reduce<readonly StatedValues[]>(
    (combinations, { name, values }) =>
      combinations.flatMap((combination) => values.map((value) => ({ ...combination, [name]: value }))),
    [{}],
  );
}
