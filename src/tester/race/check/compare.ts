/** Compares the changes of a run with those of runs that are known to be right. */

import { isText } from '../../../base/lib/readable-text.ts';
import { addToList, getOrAddNumber } from '../../../check/collections.ts';
import { subtract, type TableChange } from '../../services/traffic/stored-data.ts';
import { listColumn } from './noise.ts';
import { type DataRules, NEW, type NormalRow, normalize } from './normalize.ts';
import { getToleranceMs, listEffects, type Observation } from './observation.ts';

type Changes = readonly TableChange[];
type Rows = readonly NormalRow[];

/** Unless the lasting rows are `different`, this says how long the wrong keys stay, if there are any. */
export type DataMatch = 'equal' | 'expires-soon' | 'expires-late' | 'different';

/** Enough to tell rows apart by what the rows that they refer to refer to. */
const LINK_DEPTH = 3;

/**
 * Lasting rows must be those of one right run. A cached key may be missing, but must not have a value that none of
 * those runs has.
 * @param alsoCached more runs whose cached values are right
 */
export function matchData(
  changes: Changes,
  right: readonly Changes[],
  rules: DataRules,
  toleranceMs: number,
  alsoCached: readonly Changes[] = [],
): DataMatch {
  const matching = right.filter((other) => listWrongTables(changes, other, rules, toleranceMs).length === 0);
  if (matching.length === 0) return 'different';
  const runs = [changes, ...matching, ...alsoCached];
  if (runs.flat().every(({ lifetime }) => lifetime === undefined)) return 'equal';
  const [own = [], ...others] = normalize(runs, rules, toleranceMs);
  const rightRows = new Set(others.flat().map(({ text }) => text));
  const lifetimes = new Set(
    own.flatMap(({ schema, text }) => (rightRows.has(text) ? [] : [schema.lifetime])),
  );
  if (lifetimes.has('maybe-cached')) return 'different';
  return (['expires-late', 'expires-soon'] as const).find((lifetime) => lifetimes.has(lifetime)) ?? 'equal';
}

/** Compares the data and the calls of whole runs. */
export function matchRuns(run: Observation, right: readonly Observation[], rules: DataRules): DataMatch {
  return matchData(listEffects(run), right.map(listEffects), rules, getToleranceMs(run, ...right));
}

/** Bytes with a generated part are masked as a whole, but their length still shows a list that grows. */
export function isSameData(a: Observation, b: Observation, rules: DataRules): boolean {
  const countBytes = ({ changes }: Observation): number =>
    changes
      .flatMap(({ added }) => added.flat())
      .reduce((sum, [, value]) => sum + (value && !isText(value) ? value.length : 0), 0);
  return countBytes(a) === countBytes(b) && matchRuns(b, [a], rules) === 'equal';
}

/** Returns the tables whose lasting rows differ, however generated identifiers are renamed. */
export function listWrongTables(
  a: Changes,
  b: Changes,
  rules: DataRules,
  toleranceMs: number,
): readonly string[] {
  const [first = [], second = []] = normalize([a, b], rules, toleranceMs).map((rows) =>
    rows.filter(({ schema }) => schema.lifetime === undefined),
  );
  const wrong = listUnmatched(first, second, (rows) => rows.map(({ text }) => [text]));
  if (wrong.length === 0) return listMislinked(first, second);
  const counted = listCountedKeys(a, rules);
  if (counted.size === 0) return wrong;
  return listUnmatched(first, second, (rows) => rows.map((row) => detachNumbers(row, counted)));
}

/** @param describe returns the facts about each row that the other side must have too */
function listUnmatched(
  first: Rows,
  second: Rows,
  describe: (rows: Rows) => readonly (readonly unknown[])[],
): readonly string[] {
  const [a = [], b = []] = [first, second].map((rows) =>
    describe(rows).flatMap((facts, index) => facts.map((fact) => [rows[index]?.table ?? '', fact] as const)),
  );
  return [...new Set([...subtract(a, b), ...subtract(b, a)].map(([table]) => table))];
}

/**
 * Colour refinement (Weisfeiler and Leman, 1968): an identifier is described by the rows and places in which it
 * occurs, and a row by its identifiers. Data that is equal up to a renaming gets equal colours.
 */
function listMislinked(first: Rows, second: Rows): readonly string[] {
  const palette = new Map<string, number>();
  const toColour = (parts: readonly unknown[]): number =>
    getOrAddNumber(palette, JSON.stringify(parts.toSorted()));
  return listUnmatched(first, second, (rows) => {
    let colours = rows.map(({ text }) => toColour([text]));
    for (let round = 0; round < LINK_DEPTH; round += 1) {
      const uses = new Map<string, string[]>();
      for (const [index, { identifiers }] of rows.entries())
        for (const { id, place } of identifiers) addToList(uses, id, `${place} ${colours[index]}`);
      const byId = new Map([...uses].map(([id, places]) => [id, toColour(places)]));
      colours = rows.map(({ identifiers }, index) =>
        toColour([colours[index], ...identifiers.map(({ id, place }) => `${place} ${byId.get(id)}`)]),
      );
    }
    return colours.map((colour) => [colour]);
  });
}

/**
 * Returns the numbers in new keys that no sequence has given out, such as those of jobs from a counter in Redis.
 * Nothing shows where they are copied to, and two requests may draw them in either order.
 */
function listCountedKeys(changes: Changes, { noise }: DataRules): ReadonlySet<string> {
  const advanced = new Set(noise.places.flatMap(({ follows }) => follows));
  return new Set(
    changes.flatMap(({ name, key: [column, ...more] = [], added, removed }) => {
      if (column === undefined || more.length > 0 || advanced.has(`${name}.${column}`)) return [];
      const numbers = subtract(listColumn(added, column), listColumn(removed, column)).flatMap(
        (value) => /(?:^|:)(\d+)$/.exec(value)?.[1] ?? [],
      );
      return numbers.length > 1 ? numbers : [];
    }),
  );
}

/** Makes each of these numbers a fact of its own, so that rows may swap them, but no column may gain or lose one. */
function detachNumbers({ cells }: NormalRow, numbers: ReadonlySet<string>): readonly string[] {
  const facts: string[] = [];
  const rest = cells.map(([column, value]) => {
    const detach = (number: string): string => {
      if (!numbers.has(number)) return number;
      facts.push(`${column} ${number}`);
      return NEW;
    };
    return JSON.stringify([column, value?.replace(/\d+/g, detach)]);
  });
  return [`${rest.sort()}`, ...facts];
}
