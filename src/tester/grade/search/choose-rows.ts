/** Which rows of the table run, and in which order. */

import { badUsage } from '../../../base/os/user-error.ts';
import { BUSY, NO_FAULT } from '../../nemesis/catalogue.ts';
import type { Row } from './row.ts';
import type { Situation } from './situations.ts';

const PROMISED = 'promised';
/** These rows fail most often, beginning with the likeliest. */
export const FIRST_ROWS = ['kill-all', 'crash-all', BUSY, 'partition', 'new-leaders'];

/** Returns the rows that `--rows` names, those that they need, and the row without faults. */
export function chooseSituations(all: readonly Situation[], names: readonly string[]): readonly Situation[] {
  const known = [PROMISED, ...all.map(({ name }) => name)];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw badUsage(`--rows: there is no row ${JSON.stringify(unknown)}; choose from ${known.join(', ')}`);
  const chosen = new Set(
    all.filter(
      ({ name, isPromised }) =>
        name === NO_FAULT || names.includes(name) || (isPromised && names.includes(PROMISED)),
    ),
  );
  for (const { after, fallback } of chosen)
    for (const needed of all) if ([after, fallback?.after].includes(needed.name)) chosen.add(needed);
  return all.filter((situation) => chosen.has(situation));
}

/** Whether `--rows` may include the promised row with this name. The rows themselves are known only after the baseline. */
export function isChosenRow(name: string | undefined, names: readonly string[] | undefined): boolean {
  return (
    name !== undefined &&
    (name === NO_FAULT || (names?.some((one) => [PROMISED, name].includes(one)) ?? true))
  );
}

/** Says why none of the named rows with faults applies, if that is so. */
export function findIdleChoice(all: readonly Situation[], names: readonly string[]): string | undefined {
  const named = all.filter(({ name }) => name !== NO_FAULT && names.includes(name));
  if (names.includes(PROMISED) || !named[0] || named.some(({ obstacle }) => !obstacle)) return undefined;
  const others = all.flatMap(({ name, obstacle }) =>
    !obstacle && names.some((one) => name === `${one}-all`) ? name : [],
  );
  return `no chosen row applies, since ${named[0].obstacle}; use --rows ${others.join() || PROMISED}`;
}

export function sortByLikelyFailure(rows: readonly Row[]): readonly Row[] {
  const first = FIRST_ROWS.flatMap((name) => rows.filter(({ situation }) => situation.name === name));
  return [...new Set([...first, ...rows])];
}
