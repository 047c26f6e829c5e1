/** Finds the cause of what the judge has found. The terminal, the page and the key of a finding all use this one. */

import type { DataAccess } from '../../services/traffic/exchange.ts';
import { isOnFile } from '../../services/traffic/files.ts';
import { type Footprint, toKeyShape, toRow } from '../../services/traffic/stored-data.ts';
import { actsOn } from '../../services/traffic/units.ts';
import { isWriteTo } from './chain.ts';
import { hasOtherResult } from './changed-read.ts';
import { listWrongTables } from './compare.ts';
import { type Difference, listDifferences } from './differences.ts';
import type { Violation } from './judge.ts';
import { listNewFiles } from './leftovers.ts';
import { type DataRules, ignoring } from './normalize.ts';
import {
  getToleranceMs,
  isRefused,
  isWriting,
  listEffects,
  type Observation,
  reportsError,
  type Statement,
} from './observation.ts';
import type { Question } from './question.ts';
import { listOpen, listWrites, type Runs, type Story, tellCrash, tellRace, tellRepetition } from './story.ts';

export interface Cause extends Story {
  /** The table of the read that came too early, or else of the damage. */
  readonly table: string;
  /** What it could be by the names in the statements alone, without what the catalogue adds. */
  readonly namedTables: readonly string[];
  readonly staleRead?: Statement | undefined;
  /** The read that the story blames. Users store keys, so `table` does not follow it. */
  readonly changedRead?: Statement | undefined;
  /** Whether other reads were stale too. */
  readonly hasOtherSuspects?: boolean;
  /** How many statements the story leaves out. */
  readonly foldedCount: number;
  readonly differences: readonly Difference[];
  /** Tables or columns without which the outcome would be right, and which may be mere bookkeeping. */
  readonly ignorable: readonly string[];
}

export interface Evidence extends Runs {
  readonly violations: readonly Violation[];
  /** All runs that it may equal. */
  readonly right: readonly Observation[];
  readonly rules: DataRules;
  /** The tables that any request of the flow reads. */
  readonly readTables: readonly string[];

  /** How many statements at the start could be held without harm. */
  readonly harmlessCount: number;
}

type Origin = Pick<Cause, 'table' | 'staleRead' | 'changedRead' | 'hasOtherSuspects'>;
type GetTables = (statement: Statement) => Pick<Footprint, 'reads' | 'writes'>;

const RACE = { findOrigin: findStaleRead, tell: tellRace };
const CRASH = { findOrigin: findHalfWrite, tell: tellCrash };
const IN_TURN = { findOrigin: findRepetition, tell: tellRepetition };
const METHODS: Readonly<Record<Question['kind'], typeof RACE>> = {
  overlap: RACE,
  'job-overlap': RACE,
  'job-hosts': RACE,
  witness: RACE,
  burst: RACE,
  kill: CRASH,
  'job-kill': CRASH,
  retry: IN_TURN,
  order: IN_TURN,
  leak: IN_TURN,
  edit: IN_TURN,
};

export function diagnose(given: Evidence): Cause {
  const { run, violations, shown, question } = given;
  const method = METHODS[question.kind];
  const { findOrigin, tell } = method;
  const data = violations.find(
    ({ kind, rule }) =>
      (kind === 'data' || kind === 'log-rows') && rule !== 'unused-file' && rule !== 'session-file',
  );
  const rules = ignoring(
    given.rules,
    ...(data?.kind === 'data'
      ? data.setAside.filter((name) => !listNewFiles(run.changes).includes(name))
      : []),
  );
  const evidence = { ...given, rules };
  const edit = violations.find((one) => one.kind === 'overwritten');
  const all =
    (data ?? edit) === undefined
      ? []
      : listDifferences(
          [run, ...shown].map(listEffects),
          rules,
          getToleranceMs(run, ...shown),
          method === CRASH ? 'mixture' : 'unique',
        ).filter(({ table, column }) => !edit || (table === edit.table && column === edit.column));
  // In the minutes after the kill of a job, other timers keep their books.
  const written = listWrites(shown[0]).flatMap(({ tables }) => tables.writes);
  const own = all.filter(
    ({ table }) => written.includes(table) || shown[0]?.calls.some(({ name }) => name === table),
  );
  const differences = question.kind === 'job-kill' && own.length > 0 ? own : all;

  const listNames = (accesses: readonly DataAccess[]): readonly string[] =>
    accesses.map(({ name }) => toKeyShape(name));
  const origin = findOrigin(evidence, differences, ({ tables }) => tables);
  const named = findOrigin(evidence, differences, ({ reads, writes }) => ({
    reads: listNames(reads),
    writes: listNames(writes),
  }));

  const story = tell(evidence, differences, origin);
  const sent = run.statements.slice(0, run.killed?.statementCount);
  return {
    ...origin,
    // The other request may only have read what this one had half written.
    table: origin.table || (run.statements.find(isWriting)?.tables.writes[0] ?? ''),
    namedTables: [
      named.table,
      ...(differences.length === 0 && run.statements.every(isOnFile) ? [''] : []),
      ...(named.staleRead || method === CRASH ? [] : differences.map(({ table }) => table)),
    ],
    ...story,
    foldedCount: sent.filter(
      (one) => one.role === 'command' && !one.isBackground && !story.statements.includes(one),
    ).length,
    differences,
    ignorable: data === undefined || question.kind === 'job-kill' ? [] : listIgnorable(evidence, origin),
  };
}

function findStaleRead(
  { run, shown, rules, heldAt, harmlessCount }: Evidence,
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
  const staleRead =
    candidates.find((read) => !actsOn('database', read) && readsAny(read, wrong)) ?? candidates.at(-1);
  const table =
    // A transaction of SQLite may have read any table.
    (actsOn('database', staleRead) ? differences[0]?.table : undefined) ??
    (staleRead && getTables(staleRead).reads.find((name) => changed.includes(name))) ??
    differences[0]?.table ??
    changed[0] ??
    '';
  const comparison = { run, otherFirst: shown[1], differences, ignored: rules.ignored };
  const changedRead = candidates.find(
    (read) => !read.isBackground && !isWriting(read) && hasOtherResult(read, comparison),
  );
  return {
    table,
    staleRead,
    changedRead,
    hasOtherSuspects: suspects.some(({ shape }) => shape !== staleRead?.shape),
  };
}

function findHalfWrite(
  { shown, question }: Evidence,
  differences: readonly Difference[],
  getTables: GetTables,
): Origin {
  const isLasting = (file: string): boolean =>
    shown.at(-1)?.changes.some(({ name }) => name === file) === true;
  const [first, ...later] = listWrites(shown.at(-1)).flatMap((write) =>
    getTables(write).writes.filter((name) => !actsOn('file', write) || isLasting(name)),
  );
  // The first write of a job is often to a queue that all jobs share.
  const own = later.find(
    (name) =>
      question.kind === 'job-kill' && name !== first && differences.some(({ table }) => table === name),
  );
  return { table: own ?? first ?? differences[0]?.table ?? '' };
}

/** The cause in a run whose requests came one after the other. */
function findRepetition(
  { run }: Evidence,
  [difference]: readonly Difference[],
  getTables: GetTables,
): Origin {
  const [table = ''] = listOpen(run)
    .map(getTables)
    .flatMap(({ reads, writes }) => [...writes, ...reads]);
  return { table: difference?.table ?? table };
}

/** Returns the least that must be ignored for the run to be right, if something is then left to compare. */
function listIgnorable(
  { run, right, rules, question, readTables }: Evidence,
  { staleRead }: Origin,
): readonly string[] {
  // What a request has read and acted on, or what makes its retry fail, is more than bookkeeping.
  const isActedOn = run.retry
    ? isRefused(run.retry.status)
    : staleRead !== undefined && !run.responses.some(reportsError);
  const isConcurrent = METHODS[question.kind] === RACE;
  const list = question.kind === 'kill' ? ({ changes }: Observation) => changes : listEffects;
  const toleranceMs = run.startMs + getToleranceMs(run, ...right);
  const changed = new Set(right.flatMap((other) => listWrongTables(list(other), [], rules, 0)));
  for (const other of right) {
    const differences = listDifferences([list(run), list(other)], rules, toleranceMs);
    const [table, ...more] = new Set(differences.map((difference) => difference.table));
    if (table === undefined || more.length > 0) continue;
    // A response may depend on whatever a request reads, or gets back from a write or a call.
    if (readTables.includes(table) || isInResponse(table, run)) continue;
    // A file that has lost its content is no bookkeeping.
    if (
      run.changes.some(({ name, noun, removed }) => name === table && noun === 'files' && removed.length > 0)
    )
      continue;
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

function isInResponse(table: string, { statements, responses }: Observation): boolean {
  const returned = statements.flatMap((one) =>
    isWriteTo(one, table)
      ? [...(one.result?.rows?.flat() ?? []), ...toRow({ body: one.result?.body }).map(([, value]) => value)]
      : [],
  );
  return responses.some((response) =>
    response?.content.some(([, value]) => value && returned.includes(value)),
  );
}
