/** Finds the cause of what the judge has found. The terminal, the page and the key of a finding all use this one. */
import { type Footprint, toKeyShape } from '../../base/model/stored-data.ts';
import type { DataAccess } from '../../sim/traffic/exchange.ts';
import { listWrongTables } from './compare.ts';
import { type Difference, listDifferences } from './differences.ts';
import { getToleranceMs, listEffects, type Violation } from './judge.ts';
import { type DataRules, ignoring } from './normalize.ts';
import { isRefused, type Observation, reportsError, type Statement } from './observation.ts';

export type Pattern =
  | 'lost-update'
  | 'both-insert'
  | 'saved-after-delete'
  | 'stale-cache'
  | 'two-writes'
  | 'two-systems'
  | 'repeated'
  | 'open-transaction';

export interface Cause {
  /** The table of the read that came too early, or else of the damage. */
  readonly table: string;
  /** What it could be by the names in the statements alone, without what the catalogue adds. */
  readonly namedTables: readonly string[];
  readonly pattern?: Pattern | undefined;
  readonly staleRead?: Statement | undefined;
  /** Whether other reads were stale too. */
  readonly hasOtherSuspects?: boolean;
  /** The statements that show it, in order. */
  readonly statements: readonly Statement[];
  /** The writes that a killed process would have gone on to send. */
  readonly unsent: readonly Statement[];
  readonly differences: readonly Difference[];
  /** Tables or columns without which the outcome would be right, and which may be mere bookkeeping. */
  readonly ignorable: readonly string[];
}

export interface Evidence {
  readonly run: Observation;
  readonly violations: readonly Violation[];
  /** The right runs to show beside it; and with these, all that it may equal. */
  readonly shown: readonly Observation[];
  readonly right: readonly Observation[];
  readonly rules: DataRules;
  readonly isConcurrent: boolean;
  /** The last statement that was held, and how many at the start could be held without harm. */
  readonly heldAt: number | undefined;
  readonly harmlessCount: number;
}

type Origin = Pick<Cause, 'table' | 'pattern' | 'staleRead' | 'hasOtherSuspects'>;
type GetTables = (statement: Statement) => Pick<Footprint, 'reads' | 'writes'>;

export function diagnose(given: Evidence): Cause {
  const { run, violations, shown } = given;
  const data = violations.find((violation) => violation.kind === 'data');
  const rules = ignoring(given.rules, ...(data?.logs ?? []));
  const evidence = { ...given, rules };
  const differences =
    data === undefined
      ? []
      : listDifferences(
          [run, ...shown].map(listEffects),
          rules,
          getToleranceMs(run, ...shown),
          run.killed ? 'mixture' : 'unique',
        );
  const findOrigin = run.killed ? findHalfWrite : evidence.isConcurrent ? findStaleRead : findRepetition;
  const listNames = (accesses: readonly DataAccess[]): readonly string[] =>
    accesses.map(({ name }) => toKeyShape(name));
  const origin = findOrigin(evidence, differences, ({ tables }) => tables);
  const named = findOrigin(evidence, differences, ({ reads, writes }) => ({
    reads: listNames(reads),
    writes: listNames(writes),
  }));
  const sent = run.statements.slice(0, run.killed?.statementCount);
  return {
    ...origin,
    // The other request may only have read what this one had half written.
    table: origin.table || (run.statements.find(isWriting)?.tables.writes[0] ?? ''),
    namedTables: [
      named.table,
      ...(named.staleRead || run.killed ? [] : differences.map(({ table }) => table)),
    ],
    statements: pickStatements(sent, origin, evidence),
    unsent: run.killed ? (shown.at(-1)?.statements.slice(sent.length).filter(isWriting) ?? []) : [],
    differences,
    ignorable: data === undefined ? [] : listIgnorable(evidence, origin),
  };
}

function isWriting({ tables, protocol, isBackground }: Statement): boolean {
  return !isBackground && (tables.writes.length > 0 || tables.isUnknown || protocol === 'http');
}

function findStaleRead(
  { run, heldAt, harmlessCount }: Evidence,
  differences: readonly Difference[],
  getTables: GetTables,
): Origin {
  const { statements } = run;
  const changed = statements.flatMap((statement) =>
    statement.by === 0 || statement.isBackground ? [] : getTables(statement).writes,
  );
  const readsAny = (statement: Statement, names: readonly string[]): boolean =>
    getTables(statement).reads.some((name) => names.includes(name));
  const stale = statements
    .slice(0, heldAt === undefined ? undefined : heldAt + 1)
    .filter((statement) => getTables(statement).writes.length === 0 && readsAny(statement, changed));
  // The harmless reads may be stale too, but are not the cause.
  const harmless = statements.slice(0, harmlessCount);
  const suspects = stale.filter((read) => harmless.every(({ shape }) => shape !== read.shape));
  const candidates = suspects.length > 0 ? suspects : stale;
  // The first read of what ends up wrong, so that all holds after it have one cause.
  const wrong = differences
    .map(({ table }) => table)
    .filter((table) => !run.changes.some(({ name, lifetime }) => name === table && lifetime));
  const staleRead = candidates.find((read) => readsAny(read, wrong)) ?? candidates.at(-1);
  const table =
    (staleRead && getTables(staleRead).reads.find((name) => changed.includes(name))) ??
    differences[0]?.table ??
    changed[0] ??
    '';
  const pattern =
    staleRead && differences.length > 0 ? findPattern(staleRead, table, statements, differences) : undefined;
  return {
    table,
    staleRead,
    pattern,
    hasOtherSuspects: suspects.some(({ shape }) => shape !== staleRead?.shape),
  };
}

function findPattern(
  staleRead: Statement,
  table: string,
  statements: readonly Statement[],
  differences: readonly Difference[],
): Pattern | undefined {
  const isOthers = ({ by }: Statement): boolean => typeof by === 'number' && by > 0;
  const writes = statements.filter(
    (statement) => !isOthers(statement) && !statement.isBackground && statement.tables.writes.length > 0,
  );
  if (
    staleRead.protocol !== 'redis' &&
    writes.length > 0 &&
    writes.every(({ protocol }) => protocol === 'redis')
  )
    return 'stale-cache';
  const hasExtraRow = differences.some(
    (difference) => difference.table === table && difference.column === undefined,
  );
  if (staleRead.result?.rowCount === 0 && hasExtraRow) return 'both-insert';
  if (!writes.some(({ tables }) => tables.writes.includes(table))) return undefined;
  if (!hasExtraRow) return 'lost-update';
  const isDeleted = statements.some(
    (statement) =>
      isOthers(statement) &&
      /^DELETE |^\S+\.delete\(/i.test(statement.shape) &&
      statement.tables.writes.includes(table),
  );
  const isBack = differences.some(
    ({ table: name, column, found, right }) =>
      name === table && column === undefined && right.every((count) => Number(found) > Number(count)),
  );
  return isDeleted && isBack ? 'saved-after-delete' : undefined;
}

function findHalfWrite(
  { shown }: Evidence,
  differences: readonly Difference[],
  getTables: GetTables,
): Origin {
  const writes =
    shown
      .at(-1)
      ?.statements.filter(
        (write) => isWriting(write) && write.result?.error === undefined && write.result?.changedCount !== 0,
      ) ?? [];
  const table = writes.flatMap((write) => getTables(write).writes)[0] ?? differences[0]?.table ?? '';
  const protocols = new Set(writes.map(({ protocol }) => protocol));
  if (protocols.size > 1) return { table, pattern: 'two-systems' };
  return { table, pattern: protocols.has('http') ? undefined : 'two-writes' };
}

/** The cause in a run whose requests came one after the other. */
function findRepetition(
  { run }: Evidence,
  [difference]: readonly Difference[],
  getTables: GetTables,
): Origin {
  if (difference !== undefined) return { table: difference.table, pattern: 'repeated' };
  const open = listOpen(run);
  const [table = ''] = open.map(getTables).flatMap(({ reads, writes }) => [...writes, ...reads]);
  return { table, pattern: open.length > 0 ? 'open-transaction' : undefined };
}

/** Returns the statements of the first transaction that is left open. */
function listOpen({ damage, statements }: Observation): readonly Statement[] {
  const last = statements[damage.find((one) => one.kind === 'open-transaction')?.statement ?? -1];
  return statements.filter(({ transaction }) => last !== undefined && transaction === last.transaction);
}

/** Returns the reads of the table, all writes, the errors, and the ends of transactions that have written. */
function pickStatements(
  statements: readonly Statement[],
  { table, pattern, staleRead }: Origin,
  { run, isConcurrent, violations }: Evidence,
): readonly Statement[] {
  if (pattern === 'open-transaction') return listOpen(run);
  const writing = new Set(statements.filter(isWriting).map(({ transaction }) => transaction));
  // Unless one read explains wrong data, any read of what is written may.
  const isExplained = staleRead !== undefined && violations.some(({ kind }) => kind === 'data');
  const written = statements.flatMap(({ tables }) => tables.writes);
  const isRelevant = (name: string): boolean =>
    name === table || (!isExplained && (written.length === 0 || written.includes(name)));
  return statements.filter(
    (statement) =>
      isWriting(statement) ||
      statement.result?.error !== undefined ||
      (isConcurrent &&
        statement.tables.reads.some(isRelevant) &&
        (!statement.isBackground || statement.shape === staleRead?.shape)) ||
      (statement.transactionEnd !== undefined && writing.has(statement.transaction)),
  );
}

/** Returns the least that must be ignored for the run to be right, if something is then left to compare. */
function listIgnorable(
  { run, right, rules, isConcurrent }: Evidence,
  { staleRead }: Origin,
): readonly string[] {
  // What a request has read and acted on, or what makes its retry fail, is more than bookkeeping.
  const isActedOn = run.retry
    ? isRefused(run.retry.status)
    : staleRead !== undefined && !run.responses.some(reportsError);
  const list = run.killed ? ({ changes }: Observation) => changes : listEffects;
  const toleranceMs = run.startMs + getToleranceMs(run, ...right);
  const changed = new Set(right.flatMap((other) => listWrongTables(list(other), [], rules, 0)));
  for (const other of right) {
    const differences = listDifferences([list(run), list(other)], rules, toleranceMs);
    const [table, ...more] = new Set(differences.map((difference) => difference.table));
    if (table === undefined || more.length > 0) continue;
    // A call may only ask for something, such as a token.
    if (run.calls.some(({ name }) => name === table)) return [table];
    const shapes = new Set(
      run.statements.flatMap(({ tables, shape }) => (tables.writes.includes(table) ? [shape] : [])),
    );
    // Requests keep a log or a counter in one way.
    if (isActedOn || (isConcurrent && shapes.size > 1 && !run.responses.some(reportsError))) continue;
    const columns = new Set(differences.map(({ column }) => column?.split(/[.[]/)[0]));
    const [column] = columns;
    if (
      columns.size === 1 &&
      column !== undefined &&
      !run.changes.some(({ name, lifetime }) => name === table && lifetime)
    ) {
      const ignored = [...rules.ignored, `${table}.${column}`];
      const hasRest = right.some(
        (one) => listWrongTables(list(one), [], { ...rules, ignored }, Infinity).length > 0,
      );
      const isResidue = !isConcurrent || run.responses.some(reportsError) || changed.size > 1;
      if (hasRest && isResidue) return [`${table}.${column}`];
    } else if ([...changed].some((name) => name !== table)) return [table];
  }
  return [];
}
