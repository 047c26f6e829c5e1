/** Chooses the statements of a request after which it is worth holding. Only known accesses rule one out. */

import { actsOn, getUnit } from '../../services/traffic/units.ts';
import { mayConflict, type Statement, type Wait } from '../check/observation.ts';
import { listRowAccesses, shareRow } from '../rows.ts';

/** A statement that looks like background work may still be the request's own, if the response has waited for it. */
export function isPolling({ isBackground, isAwaited, role }: Statement): boolean {
  return isBackground && !isAwaited && role === 'command';
}

export function mayWrite({ tables }: Statement): boolean {
  return tables.writes.length > 0 || tables.isUnknown;
}

export function mayHaveWritten(statement: Statement): boolean {
  const { result, tables } = statement;
  return (
    mayWrite(statement) && result?.error === undefined && (result?.changedCount !== 0 || tables.isUnknown)
  );
}

/** Whether a call is all that its host does, as in a proxy. */
export function isPassedOn(call: Statement, statements: readonly Statement[]): boolean {
  return actsOn('service', call) && statements.every((other) => other === call || other.host !== call.host);
}

/**
 * Returns the statements after which holding can matter: those that conflict with the other request, or commit
 * something that does, and that are followed by a write or by another conflict.
 * @param other the statements of the other request. Without them, it may use any data
 */
export function listPoints(
  statements: readonly Statement[],
  other?: readonly Statement[],
): readonly number[] {
  const footprints = other?.filter((statement) => !isPolling(statement)).map(({ tables }) => tables) ?? [
    { reads: [], writes: [], isUnknown: true },
  ];
  const own = statements.filter((statement) => !isPolling(statement) && !isPassedOn(statement, statements));
  const conflicts = ({ tables, protocol }: Statement): boolean =>
    getUnit(protocol) === 'service' || footprints.some((theirs) => mayConflict(tables, theirs));
  const isCommit = ({ role, transaction }: Statement): boolean =>
    role === 'commit' &&
    own.some((statement) => statement.transaction === transaction && statement.role === 'command');
  const lastThatMatters = own.findLastIndex(
    (statement) => conflicts(statement) || mayWrite(statement) || isCommit(statement),
  );
  const firstConflict = own.findIndex(conflicts);
  return own.flatMap((statement, index) => {
    const isPoint =
      conflicts(statement) || (isCommit(statement) && firstConflict >= 0 && firstConflict < index);
    return isPoint && statement.result !== undefined && index < lastThatMatters
      ? [statements.indexOf(statement)]
      : [];
  });
}

/**
 * Returns the points that find the most, the best first: for each table that is read and then written, the end of the
 * reads before that write; the same for a table that the other request writes; each call before a commit; and the last
 * read before a transaction that has one of those points.
 * @param points from `listPoints`
 */
export function listLikelyPoints(
  statements: readonly Statement[],
  points: readonly number[],
  other?: readonly Statement[],
): readonly number[] {
  const isOwn = (statement: Statement): boolean =>
    !isPolling(statement) && !isPassedOn(statement, statements);
  const isChange = (statement: Statement): boolean =>
    isOwn(statement) && (mayWrite(statement) || actsOn('service', statement));
  const findAfter = (position: number, test: (statement: Statement) => boolean): number =>
    statements.findIndex((statement, index) => index > position && test(statement));
  // Holding after the reads that follow makes these stale too. Behind a lock the other request could not pass.
  const endReads = (read: number): number => {
    const end = findAfter(read, (next) => isChange(next) || next.isLocking === true);
    return points.findLast((point) => point >= read && point < end) ?? -1;
  };
  const reading = points.flatMap((point) => {
    const read = statements[point];
    return read === undefined || read.tables.writes.length > 0 ? [] : [{ point, read }];
  });
  // What an unknown statement reads counts as one table.
  const listRead = ({ tables }: Statement): readonly string[] => (tables.isUnknown ? [''] : tables.reads);
  const gaps = [...new Set(reading.flatMap(({ read }) => listRead(read)))].flatMap((table) => {
    const reads = reading.filter(({ read }) => listRead(read).includes(table));
    const writes = (one: Statement): boolean =>
      one.tables.isUnknown || (table === '' ? mayWrite(one) : one.tables.writes.includes(table));
    const [{ point: first = 0 } = {}] = reads;
    const sharesRow = (write: Statement): boolean =>
      shareRow(listRowAccesses(reads.map(({ read }) => read)), listRowAccesses([write]));
    const ends = [
      findAfter(first, (one) => isOwn(one) && writes(one) && sharesRow(one)),
      findAfter(first, (one) => isOwn(one) && writes(one)),
      other?.some(writes) === false ? -1 : findAfter(first, isChange),
    ];
    const rank = ends.findIndex((end) => end >= 0);
    const last = reads.findLast(({ point }) => point < (ends[rank] ?? -1));
    return last === undefined
      ? []
      : [{ rank, point: endReads(last.point), read: last.point, write: ends[rank] ?? 0 }];
  });
  const calls = points.filter((point) => {
    const call = statements[point];
    const isCommit = ({ role, protocol }: Statement): boolean =>
      role === 'commit' && protocol !== call?.protocol;
    return (
      call !== undefined && isChange(call) && (actsOn('service', call) || findAfter(point, isCommit) >= 0)
    );
  });
  const ranked = gaps.sort((a, b) => a.rank - b.rank || a.point - b.point).map(({ point }) => point);
  // Nothing shows what has been read before a file or SQLite is locked.
  const unlocked = points.filter((point) => {
    const [statement, next] = statements.slice(point, point + 2);
    return actsOn('database', statement)
      ? statement?.fileVerb === 'read' && next?.fileVerb === 'lock'
      : statement?.fileVerb === 'lock' && point > (points[0] ?? 0);
  });
  const emptied = points.filter((point) => statements[point]?.fileVerb === 'truncate');
  // Inside a transaction, a lock or a snapshot may hide that a check before it is stale.
  const checks = [...ranked, ...calls].map((inside) => {
    const { transaction } = statements[inside] ?? {};
    const begin = statements.findIndex((one) => transaction !== undefined && one.transaction === transaction);
    return reading.findLast(({ point, read }) => point < begin && listRead(read).length > 0)?.point ?? -1;
  });
  // If a later read is stale too, its write may break a constraint, and so end the request before it does harm.
  const hidden = gaps
    .filter((gap) =>
      gaps.some(
        ({ rank, point, read, write }) =>
          rank < 2 && point === gap.point && read > gap.read && write < gap.write,
      ),
    )
    .map(({ read }) => read);
  return [...new Set([...unlocked, ...ranked, ...emptied, ...calls, ...checks, ...hidden])].filter(
    (point) => point >= 0,
  );
}

/**
 * Whether a point shows nothing new: the second request has already waited for a lock of this transaction, which
 * has kept its locks since.
 */
export function isBehindLock(
  statements: readonly Statement[],
  waits: ReadonlyMap<number, Wait>,
  point: number,
): boolean {
  const { transaction, transactionEnd } = statements[point] ?? {};
  if (transaction === undefined || transactionEnd !== undefined) return false;
  return [...waits].some(
    ([earlier, wait]) =>
      earlier < point && wait === 'for-store' && statements[earlier]?.transaction === transaction,
  );
}

/**
 * Whether a lock in memory, or a shared connection, has kept the second request out of a gap. A gap does not count
 * if the first request only reads until a later one that was free, as after a miss in a cache.
 */
export function needsSecondHost(statements: readonly Statement[], waits: ReadonlyMap<number, Wait>): boolean {
  const isCovered = (point: number): boolean =>
    [...waits].some(
      ([later, wait]) =>
        later > point &&
        wait === 'none' &&
        statements
          .slice(point + 1, later + 1)
          .every((statement) => !mayWrite(statement) && !actsOn('service', statement)),
    );
  return [...waits].some(([point, wait]) => wait === 'in-memory' && !isCovered(point));
}
