/** Goes back from the damage of a race: to the write that did it, and to the read that this write relied on. */
import { overlap } from '../../services/traffic/exchange.ts';
import { actsOn, getUnit } from '../../services/traffic/units.ts';
import type { Difference } from './differences.ts';
import { isWriting, mayConflict, type Observation, type Statement } from './observation.ts';

/** Any link may be missing. */
export interface Chain {
  readonly read?: Statement | undefined;
  /** A write or a call. For an actor that only reads, the read that no longer fits the first. */
  readonly write?: Statement | undefined;
  /** Its write to the table of that read, where a condition would belong. */
  readonly guard?: Statement | undefined;
  /** What the other actor has done between them. */
  readonly otherRead?: Statement | undefined;
  readonly otherWrite?: Statement | undefined;
  /** Its own write of what ends up wrong, or else the second place at which the two meet. */
  readonly otherEffect?: Statement | undefined;
}

export interface Clues {
  readonly run: Observation;
  readonly differences: readonly Difference[];
  /** The table that was read too early, and the first such read after which a hold does harm. */
  readonly table: string;
  readonly staleRead?: Statement | undefined;
  /** The first stale read that has another result when the other actor goes first. */
  readonly changedRead?: Statement | undefined;
  readonly heldAt: number | undefined;
}

export function traceBack(clues: Clues): Chain {
  const { run, differences, changedRead, heldAt } = clues;
  const staleRead = changedRead ?? clues.staleRead;
  const table = getBlamedTable(clues, run);
  const statements = run.statements.filter(({ role, isBackground }) => role === 'command' && !isBackground);
  const own = statements.filter(({ by }) => by === 0);
  const others = statements.filter(({ by }) => by !== 0);
  const held = new Set(run.statements.slice(0, (heldAt ?? Infinity) + 1));
  const later = own.filter((statement) => heldAt === undefined || !held.has(statement));
  const wrong = differences.toSorted((a, b) => Number(b.table === table) - Number(a.table === table));
  const findEffect = (writes: readonly Statement[]): Statement | undefined =>
    findBest(writes, [
      (write) => wrong.some((difference) => isWriteOf(write, difference)),
      ({ tables }) => wrong.some((difference) => tables.writes.includes(difference.table)),
      ({ tables }) => tables.writes.includes(table),
      (write) => overlap(write.writes, staleRead?.reads),
    ]);
  const changed = others.filter(isWriting);
  const write =
    later.find(({ result }) => result?.error !== undefined) ??
    findEffect(later.filter(isWriting)) ??
    later.find(({ tables }) =>
      changed.some((other) => other.tables.writes.some((name) => tables.reads.includes(name))),
    );
  const reads = own
    .slice(Math.max(0, staleRead ? own.indexOf(staleRead) : 0), write && own.indexOf(write))
    .filter((one) => held.has(one) && !isWriting(one) && one.tables.reads.includes(table));
  const read = findBest(staleRead === undefined ? [] : reads, [
    (one) => one === changedRead,
    (one) => changed.some(({ writes }) => overlap(writes, one.reads)),
    ({ result }) =>
      wrong.some(({ column }) => column && result?.columns?.some((name) => name.endsWith(column))),
  ]);
  const otherEffect = findEffect(changed);
  const otherWrite = findBest(changed, [
    ({ tables }) => tables.writes.includes(table),
    ({ writes }) => overlap(writes, read?.reads),
    (one) => one === otherEffect,
  ]);
  const written = own.flatMap(({ tables }) => tables.writes);
  const otherRead = findBest(
    others
      .slice(0, otherWrite && others.indexOf(otherWrite))
      .filter((one) => !isWriting(one) && one.tables.reads.some((name) => written.includes(name))),
    [
      ({ summary }) => summary === read?.summary,
      ({ source }) => source === read?.source,
      ({ shape }) => shape === read?.shape,
      ({ reads }) => overlap(reads, write?.writes),
    ],
  );
  // Without a stale read, the other actor has seen or overwritten what this one had done so far.
  const first = read ?? own.findLast((one) => held.has(one) && one !== write && isWriting(one));
  const commit = run.statements.find((one) => one.by === 0 && one.role === 'commit' && !held.has(one));
  // If one of the two only reads, both of its reads meet a write.
  const met = otherWrite === undefined ? first : write && !isWriting(write) && write;
  return {
    read: first,
    write: write ?? commit,
    guard: [write, ...later].find((one) => one?.tables.writes.includes(table)),
    otherRead,
    otherWrite,
    otherEffect: met ? others.find(({ tables }) => mayConflict(tables, met.tables)) : otherEffect,
  };
}

/** Returns the table in which the other actor has changed what the blamed read returns. */
export function getBlamedTable(
  { table, changedRead }: Pick<Clues, 'table' | 'changedRead'>,
  { statements }: Observation,
): string {
  const names = (changedRead?.tables.reads ?? []).filter((name) =>
    statements.some(({ by, tables }) => by !== 0 && tables.writes.includes(name)),
  );
  return names.includes(table) ? table : (names[0] ?? table);
}

/** Returns the first that passes the most important tests. */
function findBest(
  statements: readonly Statement[],
  tests: readonly ((statement: Statement) => boolean)[],
): Statement | undefined {
  return tests.reduce((left, test) => (left.some(test) ? left.filter(test) : left), statements)[0];
}

/** @param table may also be the calls of a route */
export function isWriteTo({ protocol, shape, tables }: Statement, table: string): boolean {
  return getUnit(protocol) === 'service'
    ? table.endsWith(shape.slice(shape.indexOf(' ') + 1))
    : tables.writes.includes(table);
}

function isWriteOf(write: Statement, { table, column }: Difference): boolean {
  const toField = (path = ''): string | undefined => path.split(/[.[]/, 1)[0];
  return (
    isWriteTo(write, table) &&
    (actsOn('service', write) ||
      write.writes.some(
        ({ columns }) => columns === undefined || columns.map(toField).includes(toField(column)),
      ))
  );
}
