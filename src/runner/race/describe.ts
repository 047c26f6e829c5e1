/** Picks the few statements that explain a finding, and recognizes its pattern. */
import type { Difference } from '../../check/races/differences.ts';
import type { Exchange, ExchangeResult } from '../../sim/traffic/exchange.ts';
import { toLine } from '../../sim/traffic/values.ts';
import { describeTraffic } from '../traffic/describe-traffic.ts';
import { isColumn } from '../traffic/effects.ts';
import type { RunTraffic, TimedExchange } from '../traffic/run-traffic.ts';
import { abbreviate } from '../traffic/story-rows.ts';
import { listTables } from './experiment.ts';
import { MAX_RESULT_LENGTH, type RaceStatement, type TrialRecord } from './finding.ts';
import { isWrite, type Trial } from './trial.ts';

const MAX_STATEMENTS = 14;
const MAX_UNSENT = 2;
const SQL = ['postgres', 'mysql'];

export interface LabeledExchange extends TimedExchange {
  readonly by: string;
}

/** When the second request was sent and answered, and when the first was let go. */
export interface Phases {
  readonly secondSentAt: number;
  readonly secondEndedAt: number;
  readonly releasedAt: number;
}

/** Returns the statements of a trial, each with its request. While one is held, all come from the other. */
export function labelStatements(trial: Trial, phases?: Phases): readonly LabeledExchange[] {
  const exchanges = describeTraffic(trial.session).exchanges.filter(({ sent }) => sent.tick >= trial.beganAt);
  const [first] = exchanges.filter(
    ({ protocol, shape }) => protocol === 'http' && !trial.background.has(shape),
  );
  const requests = exchanges.filter(
    ({ protocol, client }) => protocol === 'http' && client === first?.client,
  );
  const byTransaction = new Map<string | undefined, string>();
  const findRequest = ({ cause, causeIs, client, sent, transaction }: TimedExchange): string => {
    const position = causeIs === 'reported' ? requests.findIndex(({ id }) => id === cause) : -1;
    if (position >= 0) return position === 0 || phases === undefined ? 'A' : 'B';
    if (!requests.some(({ server }) => server === client)) return client;
    if (phases === undefined || sent.tick < phases.secondSentAt) return 'A';
    if (sent.tick < phases.releasedAt) return 'B';
    return byTransaction.get(transaction) ?? (phases.secondEndedAt < sent.tick ? 'A' : '?');
  };
  return exchanges.flatMap((exchange) => {
    const { role, shape, transaction } = exchange;
    if (requests.includes(exchange) || ['setup', 'prepare', 'push'].includes(role)) return [];
    if (role === 'command' && trial.background.has(shape)) return [];
    const by = findRequest(exchange);
    if (transaction !== undefined) byTransaction.set(transaction, by);
    return [{ ...exchange, by }];
  });
}

export function recordTrial(trial: Trial): TrialRecord {
  const { events, recorder } = trial.session;
  return { traffic: describeTrial(trial), events: events.slice(-1), digest: `${recorder.digest}` };
}

/** Returns the traffic of a trial for its page, which opens at what has happened since the flow was stopped. */
function describeTrial({ session, beganAt }: Trial): RunTraffic {
  // The text of the failure is that of the finding, which may take more runs to be known.
  const { clash, focus: _, ...traffic } = describeTraffic(session, '');
  const lanes = traffic.lanes.filter(({ from, request }) => from.tick >= beganAt && request !== undefined);
  const [first] = lanes;
  if (first === undefined || traffic.failure === undefined) return traffic;
  const ids = lanes.map(({ id }) => id);
  const ends = [...lanes.map(({ to }) => to), ...traffic.faults.map(({ at }) => at)];
  const end = ends.reduce((a, b) => (a.order > b.order ? a : b));
  const { host: _host, ...failure } = traffic.failure;
  return {
    ...traffic,
    failure: { ...failure, at: end },
    focus: { lanes: ids, from: first.from, to: end },
    ...(clash?.lanes.every((id) => ids.includes(id)) && { clash }),
  };
}

/** Returns the reads of `readTable`, all writes, the errors, and the ends of transactions that have written. */
export function pickStatements(
  statements: readonly LabeledExchange[],
  readTable?: string,
  differences: readonly Difference[] = [],
): readonly RaceStatement[] {
  const isWriting = ({ writes, protocol }: TimedExchange): boolean =>
    writes.length > 0 || protocol === 'http';
  const writing = new Set(statements.filter(isWriting).map(({ transaction }) => transaction));
  const picked = statements.filter(
    (statement) =>
      isWriting(statement) ||
      statement.result?.error !== undefined ||
      listTables(statement.reads).includes(readTable ?? '') ||
      (statement.transactionEnd !== undefined && writing.has(statement.transaction)),
  );
  const keyColumns = [
    ...differences.map(({ label }) => label.slice(label.lastIndexOf('.') + 1)),
    ...picked.flatMap(({ writes }) => writes.flatMap(({ columns = [] }) => columns)),
  ];
  const lines = picked.slice(0, MAX_STATEMENTS).map((statement) => {
    const { by, result, source, role } = statement;
    return {
      by,
      text: abbreviate(statement),
      result: role === 'command' || result?.error !== undefined ? summarizeResult(result, keyColumns) : '',
      ...(source !== undefined && { source }),
    };
  });
  const omitted = picked.length - lines.length;
  return omitted === 0 ? lines : [...lines, { by: '', text: `… and ${omitted} more`, result: '' }];
}

/** A wide row gets cut, so it begins with `keyColumns`. */
function summarizeResult(result: ExchangeResult | undefined, keyColumns: readonly string[]): string {
  const { summary = 'no reply', columns = [], rows: [row] = [], rowCount } = result ?? {};
  if (rowCount !== 1 || row === undefined || row.length < 2 || summary.length <= MAX_RESULT_LENGTH)
    return summary;
  const indexes = keyColumns.map((name) => columns.findIndex((column) => isColumn(column, name)));
  return [...new Set([...indexes.filter((index) => index >= 0), ...columns.keys()])]
    .map((index) => `${columns[index]} = ${toLine(row[index] ?? 'NULL')}`)
    .join(', ');
}

/** Returns the first writes among the statements that a killed process would have gone on to send. */
export function listUnsent(statements: readonly Exchange[]): readonly RaceStatement[] {
  return statements
    .filter(isWrite)
    .slice(0, MAX_UNSENT)
    .map((write) => ({ by: '', text: `never sent: ${abbreviate(write)}`, result: '' }));
}

/** Returns advice if the race has a known pattern. `staleRead` is what the held request read too early. */
export function adviseOnRace(
  staleRead: Exchange | undefined,
  table: string,
  statements: readonly LabeledExchange[],
  differences: readonly Difference[],
): string | undefined {
  if (staleRead === undefined) return undefined;
  const writes = statements.filter(({ by, writes: accesses }) => by !== 'B' && accesses.length > 0);
  const fillsCache =
    staleRead.protocol !== 'redis' &&
    writes.length > 0 &&
    writes.every(({ protocol }) => protocol === 'redis');
  if (fillsCache)
    return 'The cache is filled with a value that has changed since it was read. Let the key expire, or put a version into it.';
  const hasExtraRow = differences.some(({ label }) => label === `rows of ${table}`);
  if (staleRead.result?.rowCount === 0 && hasExtraRow)
    return 'Both requests find nothing, and both insert. Add a unique constraint, and handle its error.';
  const isDeleted = statements.some(
    ({ by, summary, writes: accesses }) =>
      by === 'B' && /^DELETE |^\S+\.delete\(/i.test(summary) && listTables(accesses).includes(table),
  );
  if (hasExtraRow && isDeleted && writes.some((write) => listTables(write.writes).includes(table)))
    return 'Saving brings back what the other request has deleted. Update without inserting, and check that something was changed.';
  if (hasExtraRow || !writes.some((write) => listTables(write.writes).includes(table))) return undefined;
  if (SQL.includes(staleRead.protocol))
    return 'Lock the row when reading it (SELECT … FOR UPDATE in a transaction), or put the condition into the UPDATE.';
  if (staleRead.protocol === 'mongodb')
    return 'Change the document in one command, with the condition in its filter and an operator such as $inc.';
  return staleRead.protocol === 'redis'
    ? 'Change the key in one command, such as INCRBY, or use WATCH or a script.'
    : undefined;
}

export function adviseOnCut(writes: readonly Exchange[]): string | undefined {
  const protocols = new Set(writes.map(({ protocol }) => protocol));
  if (protocols.size > 1)
    return 'No transaction spans two systems. Write to one, with an outbox from which a worker does the rest.';
  return protocols.has('http') ? undefined : 'Put these writes into one transaction.';
}
