/** Finds a generated value, such as a token, that a response has given out and the other request has overwritten. */
import { type DataRules, isIgnored, normalize } from './normalize.ts';
import { type Observation, reportsError, toResponseTable } from './observation.ts';
import { listLongWords } from './tokens.ts';

/** The time is in its query, as seconds since 1970 that fall between 2017 and 2033, as a date, or inside a JWT. */
const SIGNED_LINK = /^(?:https?:\/)?\/\S*[?&][\w-]+=(?:1[5-9]\d{8}(?:\d{3})?(?:&|$)|20\d\d-?\d\d-?\d\dT|eyJ)/;

export interface LostValue {
  /** Where every serial order stores it, as `table.column`. */
  readonly column: string;
  /** Whether that had a value before, as a revision has. */
  readonly isRenewed: boolean;
  /** Whether that holds a link with its own time of expiry, which stays valid without being stored. */
  readonly isSignedLink: boolean;
}

/** @param serial each costs a run, so it is only called when needed */
export function listLostValues(
  run: Observation,
  serial: readonly (() => Observation)[],
  rules: DataRules,
): readonly LostValue[] {
  const [first, ...others] = serial;
  const given = listGiven(run, rules);
  if (first === undefined || given.length === 0) return [];
  const usual = listGiven(first(), rules);
  const suspects = given.flatMap(({ field, columns }) =>
    listHomes(usual, field).flatMap((column) => (columns.includes(column) ? [] : [{ field, column }])),
  );
  return suspects
    .filter(({ field, column }) =>
      others.every((observe) => listHomes(listGiven(observe(), rules), field).includes(column)),
    )
    .map(({ field, column }) => ({
      column,
      isRenewed: listCells(run, 'removed', rules).some(([name]) => name === column),
      // A token that has a column of its own is looked up there.
      isSignedLink:
        listHomes(usual, field).length === 1 &&
        listCells(run, 'added', rules).some(([name, value]) => name === column && SIGNED_LINK.test(value)),
    }));
}

/** A generated value of a response, and the columns to which its run has written it. */
interface Given {
  readonly field: string;
  readonly columns: readonly string[];
}

function listGiven(run: Observation, rules: DataRules): readonly Given[] {
  const cells = listCells(run, 'added', rules);
  return run.responses.flatMap((response, actor) => {
    if (!response || reportsError(response)) return [];
    const rows = normalize([[toResponseTable(response)]], rules, Infinity).flat();
    const inCookies = response.cookies.flatMap(([name, value]) =>
      listLongWords(value).flatMap((id, index) =>
        rules.isGiven(id) ? [] : [{ place: `cookie ${name} ${index}`, id }],
      ),
    );
    return [...rows.flatMap(({ identifiers }) => identifiers), ...inCookies].map(({ place, id }) => ({
      field: `${actor} ${place}`,
      columns: cells.flatMap(([column, value]) => (value.includes(id) ? [column] : [])),
    }));
  });
}

/** Returns the columns that have all values of a field. */
function listHomes(given: readonly Given[], field: string): readonly string[] {
  const own = given.filter((one) => one.field === field);
  return own[0]?.columns.filter((column) => own.every(({ columns }) => columns.includes(column))) ?? [];
}

/** Leaves out caches, which two requests may fill with different values. */
function listCells(
  { changes }: Observation,
  rows: 'added' | 'removed',
  { ignored, logs }: DataRules,
): readonly (readonly [column: string, value: string])[] {
  return changes
    .filter(({ name, lifetime }) => !lifetime && !logs.includes(name) && !isIgnored(ignored, name))
    .flatMap(({ name, [rows]: own }) =>
      own
        .flat()
        .flatMap(([column, value]) =>
          value && !isIgnored(ignored, name, column) ? [[`${name}.${column}`, value] as const] : [],
        ),
    );
}
