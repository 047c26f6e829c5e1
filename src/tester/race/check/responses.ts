/** Compares the responses of a run with those that the same requests get one after the other. */

import { subtract } from '../../services/traffic/stored-data.ts';
import { getUnit } from '../../services/traffic/units.ts';
import { listWrongTables } from './compare.ts';
import { listDifferences } from './differences.ts';
import { type DataRules, ignoring, normalize } from './normalize.ts';
import {
  mayConflict,
  type Observation,
  type Response,
  reportsError,
  toResponseTable,
} from './observation.ts';
import { listTokens } from './tokens.ts';

/** A response that takes this much longer than in turn has waited for something. */
const WAITED_MS = 25;

/** Returns the masked cells of an actor's response in each run, as texts. */
function listContents(
  runs: readonly (readonly [Observation, actor: number])[],
  rules: DataRules,
): readonly (readonly string[])[] {
  const tables = runs.map(([{ responses }, actor]) =>
    responses.slice(actor, actor + 1).flatMap((response) => (response ? [toResponseTable(response)] : [])),
  );
  // The data says which numbers are new.
  const changes = runs.map(([run], index) => [...run.changes, ...(tables[index] ?? [])]);
  return normalize(changes, rules, Infinity).map((rows, index) =>
    rows.flatMap(({ schema, cells }) =>
      schema.name === tables[index]?.[0]?.name ? cells.map(([path, value]) => `${path} ${value}`) : [],
    ),
  );
}

export function isSameResponse(a: Observation, b: Observation, actor: number, rules: DataRules): boolean {
  const [first, second] = [a.responses[actor], b.responses[actor]];
  if (first?.status !== second?.status) return false;
  if (JSON.stringify(first?.content) === JSON.stringify(second?.content)) return true;
  const [own, other] = listContents(
    [
      [a, actor],
      [b, actor],
    ],
    rules,
  );
  return JSON.stringify(own) === JSON.stringify(other);
}

/** Whether an actor may have been refused with a status of success. The data must still show no effect of it. */
export function mayBeRefused(
  run: Observation,
  actor: number,
  serial: readonly Observation[],
  rules: DataRules,
  readTables: readonly string[],
): boolean {
  if (serial.some((other) => isSameResponse(run, other, actor, rules))) return false;
  // SQLite does not show a write of the value that is there already, so other numbers alone are too little.
  const toWords = ({ responses }: Observation): string =>
    `${responses[actor]?.status} ${`${responses[actor]?.content}`.replaceAll(/[\d.]+/g, '')}`;
  const isHidden =
    run.statements.length === 0 || run.statements.some(({ protocol }) => getUnit(protocol) === 'database');
  if (isHidden && serial.some((other) => toWords(other) === toWords(run))) return false;
  const wrong = listDifferences(
    [run, ...serial].map(({ changes }) => changes),
    rules,
    run.startMs + run.lengthMs,
    'mixture',
  ).map(({ table }) => table);
  const mayBeLog = (name: string): boolean =>
    !readTables.includes(name) &&
    run.changes.some((change) => change.name === name && change.removed.length === 0);
  // A write that the other request has overwritten is lost, and not refused.
  return !run.statements.some(
    ({ by, isCommitted, isBackground, result, tables }) =>
      by === actor &&
      isCommitted &&
      !isBackground &&
      result?.changedCount !== 0 &&
      tables.writes.some((name) => wrong.includes(name) && !mayBeLog(name)),
  );
}

/**
 * Whether the last request of a serial run is refused, whatever its status: it leaves no effect, and its response
 * has less than half in common with its success.
 * @param without the same run without it
 */
export function isRefusedInTurn(
  run: Observation,
  actor: number,
  success: Observation,
  without: () => Observation,
  rules: DataRules,
): boolean {
  const [response, usual] = [run.responses[actor], success.responses[actor]];
  if (reportsError(response)) return true;
  // A read that fills a cache often says so.
  const onlyFills = success.changes.every(
    ({ lifetime, added, removed }) => removed.length <= (lifetime ? added.length : 0),
  );
  if ((response?.isSafe && onlyFills) || isSameResponse(run, success, actor, rules)) return false;
  const [own = [], expected = []] = listContents(
    [
      [run, actor],
      [success, actor],
    ],
    rules,
  );
  const isUnlike =
    `${response?.status}`[0] !== `${usual?.status}`[0] ||
    subtract(expected, own).length * 2 > expected.length;
  if (!isUnlike) return false;
  // A request that only reads gives another result after a write, and is not refused.
  const hasWritten = success.statements.some(
    ({ by, tables }) => by === actor && (tables.writes.length > 0 || tables.isUnknown),
  );
  return (
    hasWritten &&
    listWrongTables(
      run.changes,
      without().changes,
      ignoring(rules, ...rules.logs),
      run.startMs + run.lengthMs,
    ).length === 0
  );
}

/** A 503 that says when to try again is a refusal by design. */
export function isServerError(response: Response | null | undefined): boolean {
  if (response == null) return false;
  const { status, content } = response;
  return (
    status === null ||
    (status >= 500 && !(status === 503 && content.some(([name]) => name === 'retry-after')))
  );
}

/** Whether a request has given up while a reply was held, which is slower than any real one. */
export function hasTimedOut(run: Observation, actor: number, serial: readonly Observation[]): boolean {
  const { duringHold, durationMs = 0 } = run.responses[actor] ?? {};
  const usualMs = Math.max(...serial.map(({ responses }) => responses[actor]?.durationMs ?? 0));
  return duringHold === 'own' || (duringHold === 'other' && durationMs > usualMs + WAITED_MS);
}

/** Returns a word of an actor's response that in turn only others get, unless it may have come through a store. */
export function findForeignWord(
  run: Observation,
  actor: number,
  serial: readonly Observation[],
  rules: DataRules,
): string | undefined {
  const { statements, responses } = run;
  const hasReadOthers = statements.some(
    (read, index) =>
      (read.by === actor || read.by === 'unknown') &&
      statements
        .slice(0, index)
        .some(
          (write) =>
            write.by !== actor && mayConflict({ ...write.tables, reads: [] }, { ...read.tables, writes: [] }),
        ),
  );
  // SQLite that stays locked is read without a statement.
  if (hasReadOthers || (statements.length === 0 && run.changes.length > 0) || reportsError(responses[actor]))
    return undefined;
  const parts = serial.flatMap((other) => responses.map((_, index) => [other, index] as const));
  const [own = [], ...words] = listContents([[run, actor], ...parts], rules).map((cells) =>
    cells.flatMap(listTokens).flatMap(({ kind, text }) => (kind === 'time' ? [] : [text])),
  );
  const usual = new Set(words.filter((_, index) => parts[index]?.[1] === actor).flat());
  // It must belong to the other request, and so be in its response in every order.
  const theirs = words.filter((_, index) => parts[index]?.[1] !== actor).map((list) => new Set(list));
  return own.find((word) => !usual.has(word) && theirs.length > 0 && theirs.every((set) => set.has(word)));
}
