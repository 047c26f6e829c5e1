/** Recognizes the well-known causes, for which there is advice. In doubt it names none. */
import { overlap } from '../../services/traffic/exchange.ts';
import { isOnFile } from '../../services/traffic/files.ts';
import { actsOn } from '../../services/traffic/units.ts';
import type { Chain } from './chain.ts';
import type { Difference } from './differences.ts';
import {
  isWriting,
  MIN_STALL_MS,
  measureStall,
  type Observation,
  reportsError,
  type Statement,
} from './observation.ts';
import type { Question } from './question.ts';

export type Pattern =
  /** Both find no row. Both insert one, or a constraint refuses the second. */
  | 'both-insert'
  | 'insert-refused'
  /** Both read one row, and write it. */
  | 'counter'
  | 'stale-check'
  | 'deleted-twice'
  | 'saved-whole'
  | 'saved-after-delete'
  | 'several-rows'
  | 'lock-order'
  | 'stale-cache'
  | 'evicted-before-commit'
  | 'call-before-write'
  | 'message-before-commit'
  | 'nested-connection'
  | 'rewritten-in-place'
  | 'two-writes'
  | 'beside-transaction'
  | 'two-systems'
  | 'repeated'
  | 'open-transaction'
  | 'job-on-two-hosts'
  | 'job-unfinished'
  | 'job-repeated';

export interface RaceFacts {
  readonly run: Observation;
  readonly shown: readonly Observation[];
  readonly question: Question;
  readonly chain: Chain;
  readonly differences: readonly Difference[];
}

export function findRacePattern(facts: RaceFacts): Pattern | undefined {
  const {
    run,
    chain: { read, write, otherWrite },
    differences,
  } = facts;
  if (run.statements.some(isDeadlocked)) return hasCrossedLocks(run) ? 'lock-order' : undefined;
  if (isPoolStuck(run) || (facts.question.kind === 'burst' && hasPoolGivenUp(run)))
    return 'nested-connection';
  if (read === undefined) return undefined;
  if (isOnFile(read)) return findFilePattern(read, facts);
  if (isWriting(read))
    return isBeforeCommit(read, run) ? findEarlyWritePattern(read, differences) : undefined;
  if (write === undefined || otherWrite === undefined || !isWriting(write)) return undefined;
  if (!actsOn('key', read) && actsOn('key', write))
    return run.changes.some(({ name, lifetime }) => lifetime && write.tables.writes.includes(name))
      ? 'stale-cache'
      : undefined;
  if (write.result?.errorClass === 'duplicate-key') return isMissing(read) ? 'insert-refused' : undefined;
  if (isDeletedTwice(read, run)) return 'deleted-twice';
  if (actsOn('key', read)) return findKeyPattern(read, write, facts);
  // A count may be compared with a limit, which no unique key can keep.
  const isOfSeveral = read.hasRange || read.aggregate === 'count';
  if (isMissing(read) && isInsert(otherWrite) && !isOfSeveral && read.reads[0]?.where.length)
    return run.statements.some((one) => one.by === 0 && isInsert(one) && overlap(one.writes, read.reads))
      ? 'both-insert'
      : undefined;
  const isOneRow =
    read.result?.rowCount === 1 && (read.aggregate ?? 'exists') === 'exists' && !isInsert(otherWrite);
  if (isOneRow || isSameRow(write, otherWrite)) return findRowPattern(write, otherWrite, facts);
  return actsOn('service', write) ? undefined : 'several-rows';
}

/** Whether a request goes on although the one thing that it has read was no longer there to delete. */
function isDeletedTwice(read: Statement, { statements }: Observation): boolean {
  return (
    read.result?.rowCount === 1 &&
    !isMissing(read) &&
    statements.some(
      ({ by, verb, writes, result }) =>
        by === 0 && verb === 'delete' && result?.changedCount === 0 && overlap(writes, read.reads),
    )
  );
}

function findFilePattern(read: Statement, { chain: { write, otherWrite } }: RaceFacts): Pattern | undefined {
  if (isEmptying(read) && otherWrite === undefined) return 'rewritten-in-place';
  const isChecked = read.fileVerb === 'lock' || (!isWriting(read) && otherWrite !== undefined);
  return isChecked && write?.protocol === read.protocol && isWriting(write) ? 'stale-check' : undefined;
}

function isEmptying(statement: Statement | undefined): boolean {
  return statement?.fileVerb === 'truncate' || statement?.fileVerb === 'create';
}

function findEarlyWritePattern(
  { tables, verb }: Statement,
  differences: readonly Difference[],
): Pattern | undefined {
  if (differences.some(({ table }) => tables.writes.includes(table)))
    return verb === 'delete' ? 'evicted-before-commit' : undefined;
  return differences.length > 0 ? 'message-before-commit' : undefined;
}

function findRowPattern(write: Statement, otherWrite: Statement, facts: RaceFacts): Pattern | undefined {
  const { shown, differences, chain } = facts;
  if (actsOn('service', write)) return 'call-before-write';
  const own = differences.filter(
    ({ table }) => write.tables.writes.includes(table) && otherWrite.tables.writes.includes(table),
  );
  const isBack = own.some(
    ({ column, found, right }) =>
      column === undefined && right.every((count) => Number(found) > Number(count)),
  );
  if (isBack && otherWrite.verb === 'delete') return 'saved-after-delete';
  const isOld = ({ table, column, found }: Difference): boolean =>
    shown.some(({ changes }) =>
      changes.some(
        ({ name, removed }) =>
          name === table &&
          removed.flat().some(([other, value]) => other === column && (value ?? 'NULL') === found),
      ),
    );
  const isWide = write.writes.every(({ columns }) => columns === undefined || columns.length > 1);
  if (own.some(isOld) && isWide && write.verb !== 'delete') return 'saved-whole';
  if (isCounted(own, facts) && write.shape === otherWrite.shape) return 'counter';
  // Each has read the row that the other writes.
  return chain.otherRead && !overlap(chain.otherRead.reads, chain.read?.reads)
    ? 'several-rows'
    : 'stale-check';
}

function findKeyPattern(read: Statement, write: Statement, facts: RaceFacts): Pattern | undefined {
  const sets = facts.run.statements.filter((one) => one.by === 0 && overlap(one.writes, read.reads));
  if (sets.length === 0) return undefined;
  const isPlain = sets.every(({ verb }) => verb === 'set');
  const own = facts.differences.filter(
    ({ table, column }) => read.tables.reads.includes(table) && column === 'value',
  );
  if (isPlain && isCounted(own, facts)) return 'counter';
  // In turn, the request that finds the key leaves it alone.
  const isSetOnce = facts.shown.every(
    ({ statements }) =>
      statements.filter(({ verb, writes }) => verb === 'set' && overlap(writes, read.reads)).length === 1,
  );
  if (sets[0]?.verb === 'set' && isMissing(read) && (own.length === 0 || isSetOnce)) return 'both-insert';
  return actsOn('key', write) && facts.differences.length > 0 ? 'stale-check' : undefined;
}

/** Whether only numbers are wrong, and nothing refuses a request in turn. */
function isCounted(own: readonly Difference[], { shown, differences }: RaceFacts): boolean {
  const isNumber = (text: string): boolean => /^-?\d+(?:\.\d+)?$/.test(text);
  const countWrites = ({ statements }: Observation, actor: number): number =>
    statements.filter((one) => one.by === actor && isWriting(one)).length;
  return (
    own.length > 0 &&
    own.length === differences.length &&
    own.every(
      ({ column, found, right }) =>
        column !== undefined && [found, ...right].every(isNumber) && new Set(right).size === 1,
    ) &&
    shown.every((run) => !run.responses.some(reportsError) && countWrites(run, 0) === countWrites(run, 1))
  );
}

function isSameRow(a: Statement, b: Statement): boolean {
  return !isInsert(a) && !isInsert(b) && overlap(a.writes, b.writes);
}

function isMissing({ result, aggregate }: Statement): boolean {
  const [value, ...more] = result?.rows?.flat() ?? [];
  const isNo =
    (aggregate === 'count' || aggregate === 'exists') &&
    more.length === 0 &&
    ['0', 'f', 'false'].includes(value ?? '');
  return result?.rowCount === 0 || isNo;
}

export function isDeadlocked({ result }: Statement): boolean {
  return result?.errorClass === 'deadlock';
}

/** Two that send the same statements cannot have another order: they upgrade a lock, or share a gap. */
function hasCrossedLocks({ statements }: Observation): boolean {
  const [a = [], b = []] = [0, 1].map((actor) =>
    statements.flatMap(({ by, role, transaction, reads, writes }) =>
      by === actor && role === 'command' && transaction
        ? [JSON.stringify([...writes, ...reads].map(({ name, where }) => [name, where])[0])]
        : [],
    ),
  );
  return (
    `${[...new Set(a)].filter((row) => b.includes(row))}` !==
    `${[...new Set(b)].filter((row) => a.includes(row))}`
  );
}

/** Requests hang inside their transactions, and the database owes none of them a reply. */
function isPoolStuck({ damage, statements }: Observation): boolean {
  return (
    damage.some(({ kind }) => kind === 'hang') &&
    damage.filter(({ kind }) => kind === 'open-transaction').length > 1 &&
    statements.every(({ result, expects }) => result !== undefined || expects !== 'reply')
  );
}

/** Several transactions stand still until requests fail, and the database has refused nothing. */
function hasPoolGivenUp(run: Observation): boolean {
  const { statements } = run;
  const idle = statements.filter((one, index) => {
    const previous = statements
      .slice(0, index)
      .findLast(({ transaction }) => transaction === one.transaction);
    return one.transaction && previous && one.atMs - previous.atMs >= MIN_STALL_MS;
  });
  return (
    measureStall(run) >= MIN_STALL_MS && idle.length > 1 && statements.every(({ result }) => !result?.error)
  );
}

/** Returns the BEGIN of a transaction that is still open while its request writes outside of it. */
export function findBypassedBegin(statements: readonly Statement[]): Statement | undefined {
  return statements.find((begin, index) => {
    if (begin.role !== 'begin' || typeof begin.by !== 'number') return false;
    const end = statements.findIndex((one) => one.transaction === begin.transaction && one.transactionEnd);
    return statements
      .slice(index, end < 0 ? undefined : end)
      .some((one) => one.by === begin.by && isWriting(one) && one.transaction !== begin.transaction);
  });
}

function isBeforeCommit(message: Statement, { statements }: Observation): boolean {
  const position = statements.indexOf(message);
  const commit = statements.find(
    ({ by, role, protocol }, index) =>
      index > position && by === 0 && role === 'commit' && protocol !== message.protocol,
  );
  return statements
    .slice(0, position)
    .some((one) => commit !== undefined && one.transaction === commit.transaction && isWriting(one));
}

/** @param writes those of the whole request or job */
export function findCrashPattern(
  { statements, killed }: Observation,
  writes: readonly Statement[],
  { kind }: Question,
): Pattern | undefined {
  // The scripts of a queue also run when it has no job.
  const [before = [], after = []] = [
    statements.slice(0, killed?.statementCount),
    statements.slice(killed?.statementCount),
  ].map((part) =>
    part.flatMap((one) =>
      isWriting(one) && one.isCommitted && !(actsOn('key', one) && one.isOpaque) ? [one.shape] : [],
    ),
  );
  if (kind === 'job-kill' && after.length === 0) return 'job-unfinished';
  if (kind === 'job-kill') return after.some((shape) => before.includes(shape)) ? 'job-repeated' : undefined;
  const protocols = new Set(writes.map(({ protocol }) => protocol));
  if (protocols.size === 1 && statements[(killed?.statementCount ?? 0) - 1]?.fileVerb === 'truncate')
    return 'rewritten-in-place';
  if (protocols.size > 1) return 'two-systems';
  return new Set(writes.map(({ host }) => host)).size === 1 ? 'two-writes' : undefined;
}

function isInsert({ verb }: Statement): boolean {
  return verb === 'insert' || verb === 'upsert';
}
