/** Finds an edit that is overwritten by a client which had read the data before it. */
import { type Row, subtract } from '../../services/traffic/stored-data.ts';
import { listColumn } from './noise.ts';
import { isIgnored } from './normalize.ts';
import { type Observation, reportsError } from './observation.ts';
import type { Deviation, Question, RaceCase } from './question.ts';
import { isSameValue, isTime } from './tokens.ts';

/** Makes `body.post[lockVersion]` and `lock_version` alike. */
export function toFieldName(path: string): string {
  return (path.match(/\w+/g)?.at(-1) ?? '').replaceAll('_', '').toLowerCase();
}

/** Returns the fields that a request sends back, and that the application then counts up. */
export function listVersions({ changes, statements }: Observation, echoed: Row): readonly string[] {
  const has = (rows: readonly Row[], name: string, value: string | null): boolean =>
    rows.flat().some(([column, other]) => toFieldName(column) === name && other === value);
  // An amount of 1 that is added to a stored 1 has the same effect.
  const amounts = statements.flatMap(({ addsTo = [] }) => addsTo.map(toFieldName));
  return echoed.flatMap(([name, value]) =>
    !(value === '1' && amounts.includes(name)) &&
    changes.some(
      ({ added, removed }) =>
        has(removed, name, value) && !has(added, name, value) && has(added, name, `${Number(value) + 1}`),
    )
      ? [name]
      : [],
  );
}

/** In the run, the first actor comes after the second. The reference has only the second. */
export function* compareEdits(
  { run, references, rules }: RaceCase,
  { versions, isGuarded }: Extract<Question, { kind: 'edit' }>,
): Iterable<Deviation> {
  if (run.responses.some(reportsError)) return;
  const isSent = (value: string): boolean =>
    run.responses[0]?.named.some((sent) => isSameValue(sent, value)) === true;
  for (const { name: table, added, removed, lifetime } of references[0]?.observe().changes ?? []) {
    if (lifetime || removed.length === 0 || isIgnored(rules.ignored, table)) continue;
    const own = run.changes.find(({ name }) => name === table);
    const rows = [...subtract(removed, own?.removed ?? []), ...(own?.added ?? [])];
    for (const [column, value] of subtract(subtract(added.flat(), removed.flat()), rows.flat())) {
      if (isTime(value) || versions.includes(toFieldName(column)) || isIgnored(rules.ignored, table, column))
        continue;
      // Without a guard, a client may mean to replace any value. It does not mean to bring back an old one.
      if (
        listColumn(rows, column).some(
          (last) => isSent(last) && (isGuarded || listColumn(removed, column).includes(last)),
        )
      )
        yield { kind: 'overwritten', table, column, isGuarded };
    }
  }
}
