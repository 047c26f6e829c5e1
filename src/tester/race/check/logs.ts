/** Recognizes logs: tables that refused requests append to as well. The caller rules out those that anything reads. */

import type { DataMatch } from './compare.ts';
import { type DataRules, normalize } from './normalize.ts';
import { type Observation, reportsError } from './observation.ts';
import { type Deviation, listSerial, type RaceCase } from './question.ts';
import { isServerError } from './responses.ts';

/** Returns the tables that a run has only appended to, with more rows than the run `without` an actor. */
export function listAppended(run: Observation, without?: Observation): readonly string[] {
  return run.changes.flatMap(({ name, added, removed }) => {
    const otherCount = without?.changes.find((change) => change.name === name)?.added.length ?? 0;
    return removed.length === 0 && added.length > otherCount ? [name] : [];
  });
}

/** Returns the tables that the last request of a serial run has appended to, if it was refused. */
export function listLogsInTurn(run: Observation, actor: number, without?: Observation): readonly string[] {
  const response = run.responses[actor];
  return reportsError(response) && !isServerError(response) ? listAppended(run, without) : [];
}

/**
 * Returns the tables in which an actor has recorded that it lost a race. What it had written before it knew, just as
 * if it succeeded, is no such record but half of its effect.
 */
export function listLogsOfLoser(
  run: Observation,
  actor: number,
  without: Observation,
  serial: readonly Observation[],
  rules: DataRules,
): readonly string[] {
  if (isServerError(run.responses[actor])) return [];
  const own = run.statements.filter(
    ({ by, tables, isBackground }) =>
      (by === actor || by === 'unknown') && tables.writes.length > 0 && !isBackground,
  );
  const lostAt = own.findIndex(({ result, isCommitted }) => !isCommitted || result?.changedCount === 0);
  const [rows = [], ...others] = normalize(
    [run, ...serial].map(({ changes }) => changes),
    rules,
    Infinity,
  );
  const usual = new Set(others.flat().map(({ text }) => text));
  return listAppended(run, without).filter((name) => {
    const first = own.findIndex(({ tables, isCommitted }) => isCommitted && tables.writes.includes(name));
    if (lostAt >= 0 && first >= 0) return first > lostAt;
    return (
      first === own.length - 1 && rows.some(({ schema, text }) => schema.name === name && !usual.has(text))
    );
  });
}

/**
 * Tells a deviation of the logs from one of the other data.
 * @param matchWithout compares the data without some tables
 * @param setAside the tables that a finding of other data does not show
 */
export function* compareWithLogs(
  { logs, hasRefusal }: Omit<Extract<Deviation, { kind: 'log-rows' }>, 'kind'>,
  matchWithout: (tables: readonly string[]) => DataMatch,
  setAside = logs,
): Iterable<Deviation> {
  const match = matchWithout(logs);
  if (match !== 'equal') yield { kind: 'data', match, setAside };
  if (logs.length === 0 || matchWithout([]) === match) return;
  // Each log may also fit another reference than the next.
  const wrong = logs.filter((log) => matchWithout(logs.filter((other) => other !== log)) !== match);
  yield { kind: 'log-rows', logs: wrong.length > 0 ? wrong : logs, hasRefusal };
}

/** Whether a run has appended more rows to a table than any serial order. */
export function hasExtraRows(given: RaceCase, table: string): boolean {
  return listSerial(given).every((other) => listAppended(given.run, other).includes(table));
}
