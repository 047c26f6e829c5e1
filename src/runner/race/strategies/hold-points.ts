/** Chooses the statements of a request after which it is worth holding. Only known accesses rule one out. */
import { mayConflict, type Statement, type Wait } from '../../../check/races/observation.ts';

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
  return call.protocol === 'http' && statements.every((other) => other === call || other.host !== call.host);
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
    protocol === 'http' || footprints.some((theirs) => mayConflict(tables, theirs));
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
    ([earlier, wait]) => wait === 'for-store' && statements[earlier]?.transaction === transaction,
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
          .every((statement) => !mayWrite(statement) && statement.protocol !== 'http'),
    );
  return [...waits].some(([point, wait]) => wait === 'in-memory' && !isCovered(point));
}
