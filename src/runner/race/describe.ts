/** Puts a diagnosis into words, for the terminal and for the page. */
import { unreachable } from '../../base/lib/assert.ts';
import type { Cause, Pattern } from '../../check/races/diagnose.ts';
import type { Violation } from '../../check/races/judge.ts';
import type { Damage, Observation, Statement } from '../../check/races/observation.ts';
import type { RaceSchedule } from '../../sim/scenario/race-schedule.ts';
import type { ExchangeResult, WireProtocol } from '../../sim/traffic/exchange.ts';
import { toLine } from '../../sim/traffic/values.ts';
import { isColumn } from '../traffic/effects.ts';
import type { Clash } from '../traffic/run-traffic.ts';
import { abbreviate } from '../traffic/story-rows.ts';
import {
  MAX_RESULT_LENGTH,
  type RaceStatement,
  type RecordedFinding,
  type TrialPlan,
  type TrialRecord,
} from './finding.ts';
import type { KnownRequest } from './operations.ts';
import type { Strategy } from './strategies/strategy.ts';

const MAX_STATEMENTS = 14;
const MAX_UNSENT = 2;
const LOCK_ADVICE =
  'Lock the row when reading it (SELECT … FOR UPDATE in a transaction), or put the condition into the UPDATE.';
const LOST_UPDATE_ADVICE: Partial<Record<WireProtocol, string>> = {
  postgres: LOCK_ADVICE,
  mysql: LOCK_ADVICE,
  mongodb:
    'Change the document in one command, with the condition in its filter and an operator such as $inc.',
  redis: 'Change the key in one command, such as INCRBY, or use WATCH or a script.',
};
const ADVICE: Readonly<Record<Exclude<Pattern, 'lost-update'>, string>> = {
  'stale-cache':
    'The cache is filled with a value that has changed since it was read. Let the key expire soon, or put a version into it.',
  'both-insert':
    'Both requests find nothing, and both insert. Add a unique constraint, and handle its error.',
  'saved-after-delete':
    'Saving brings back what the other request has deleted. Update without inserting, and check that something was changed.',
  'two-writes': 'Put these writes into one transaction.',
  'two-systems':
    'No transaction spans two systems. Write to one, with an outbox from which a worker does the rest.',
  repeated: 'Store the key under a unique constraint, in the transaction that has the effect.',
  'open-transaction':
    'Commit or roll back on every path, also when the request is refused, and release the connection.',
};

interface LabeledRun {
  readonly label: string;
  readonly run: Observation;
}

export interface Diagnosed {
  readonly strategy: Strategy;
  readonly schedule: RaceSchedule;
  /** By actor. */
  readonly requests: readonly Pick<KnownRequest, 'route' | 'name' | 'summary'>[];
  /** Set if the first actor stands for a job. */
  readonly job?: Pick<KnownRequest, 'name' | 'summary'> | undefined;
  /** The judged run, and then the right ones. */
  readonly outcomes: readonly [LabeledRun, ...LabeledRun[]];
  readonly violations: readonly Violation[];
  readonly cause: Cause;
  readonly record: TrialRecord | undefined;
}

export function describeFinding(diagnosed: Diagnosed): RecordedFinding {
  const { strategy, schedule, requests, outcomes, violations, cause, record, job } = diagnosed;
  const [{ run }] = outcomes;
  const { kind } = strategy;
  const { pattern, staleRead, table, namedTables, differences, ignorable } = cause;
  const { name, route } = requests[0] ?? {};
  const involved = requests.slice(0, kind === 'race' ? 2 : 1);
  const title = strategy.formatTitle(
    schedule,
    requests.map(({ summary }, actor) => (actor === 0 && job ? job.summary : summary)),
    run,
    requests[0],
  );
  const effect = violations[0] === undefined ? '' : formatEffect(violations[0], diagnosed);
  const advice =
    pattern === 'lost-update'
      ? LOST_UPDATE_ADVICE[staleRead?.protocol ?? 'unknown']
      : pattern && ADVICE[pattern];
  // A transaction that is left open also makes the request race with itself, on whichever of its tables.
  const races = kind === 'leak' ? ['', ...run.statements.flatMap(({ tables }) => tables.writes)] : [];
  return {
    key: `${kind} ${job?.name ?? name} ${table}`.trim(),
    widerKeys: [
      // A job that is held beside a request once had the key of its own request.
      ...(job && involved.length < 2 ? [] : [table, ...namedTables]).map(
        (other) => `${kind} ${route} ${other}`,
      ),
      ...races.map((other) => `race ${route} ${other}`),
    ].map((key) => key.trim()),
    kind,
    isMild: violations.every(({ isMild }) => isMild),
    title,
    effect,
    routes: involved.map((request) => request.route),
    operations: involved.map((request) => request.name),
    statements: listStatements(diagnosed),
    outcomes: outcomes.map((outcome) => ({ label: outcome.label, statuses: listStatuses(outcome.run) })),
    differences,
    ...(advice !== undefined && { advice }),
    ...(ignorable.length > 0 && { ignorable }),
    trial: toTrialPlan(diagnosed),
    schedule,
    record: record && markCause(record, diagnosed, `${title}: ${effect}`),
  };
}

function listStatuses({ responses }: Observation): readonly (number | null)[] {
  return responses.flatMap((response) => (response === null ? [] : [response.status]));
}

function nameActor(actor: number): string {
  return String.fromCharCode('A'.charCodeAt(0) + actor);
}

function formatEffect(violation: Violation, diagnosed: Diagnosed): string {
  const [{ run }, right] = diagnosed.outcomes;
  const [a, b] = diagnosed.schedule.actors;
  const format = (statuses: readonly (number | null)[]): string =>
    statuses.map((status) => status ?? 'none').join(' and ');
  // Two copies of a request are interchangeable.
  const found = format(
    a?.request === b?.request && b?.field === undefined ? listStatuses(run).toSorted() : listStatuses(run),
  );
  const responses = `the responses are ${found}, not ${format(right ? listStatuses(right.run) : [])}`;
  switch (violation.kind) {
    case 'damage':
      return [...new Set(violation.damage.map(formatDamage))].join(', ');
    case 'data':
      return formatWrongData(violation, diagnosed);
    case 'stray-call':
      return 'the data is right, but the kill separates it from a call to another service';
    case 'server-error':
      return violation.isMild
        ? `the data is right, but ${responses}`
        : `a request gets a server error that no serial order gives: ${responses}`;
    case 'successes':
      return `${violation.count} succeed, and in turn ${violation.isMild ? '' : 'only '}${violation.rightCount}`;
    case 'timeout':
      return 'the data is right, but a request has timed out during the hold';
    case 'double-success':
      return 'both succeed, although every serial order refuses one';
    case 'foreign-data':
      return `the response to ${nameActor(violation.actor)} has ${violation.word}, which belongs to the other request`;
    case 'refusal':
      return `the data is right, but a request is refused that succeeds in every serial order${violation.isSilent ? '' : `: ${responses}`}`;
    case 'stale-response':
      return `a cache in memory gives a response that no serial order gives, ${violation.isMild ? 'for less than two minutes' : 'also minutes later'}`;
    case 'status':
      return `the data is right, but ${responses}`;
    case 'body':
      return 'the data is right, but no serial order gives the same bodies';
    default:
      return unreachable(violation);
  }
}

function formatWrongData(
  { match, isMild }: Extract<Violation, { kind: 'data' }>,
  { outcomes: [{ run }], cause }: Diagnosed,
): string {
  const { killed, retry } = run;
  if (killed?.isDown) return `it has happened in part, and ${killed.host} does not start again`;
  if (killed && retry)
    return `it has happened in part; a retry gets ${retry.status ?? 'no response'} and ${isMild ? 'repairs it' : 'does not repair it'}`;
  if (killed) return 'it has happened in part';
  if (cause.pattern === 'repeated') return 'it takes effect twice';
  const what =
    cause.differences
      .slice(0, 3)
      .map(({ label }) => label)
      .join(', ') || 'data';
  if (match === 'different') return `no serial order gives the same ${what}`;
  return `${what} is wrong until it expires${match === 'expires-late' ? ', which takes minutes or more' : ''}`;
}

function formatDamage(damage: Damage): string {
  if (damage.kind === 'death')
    return `${damage.host} dies${damage.error === undefined ? '' : `: ${damage.error}`}`;
  if (damage.kind === 'hang') return 'a request never ends';
  return damage.hasLocks ? 'a transaction is left open' : 'more and more transactions are left open';
}

function listStatements({ cause, strategy, outcomes: [{ run }] }: Diagnosed): readonly RaceStatement[] {
  const remark = (text: string): RaceStatement => ({ by: '', text, result: '' });
  const lines = formatStatements(cause, (actor) => nameActor(strategy.kind === 'race' ? actor : 0));
  const omittedCount = lines.length - MAX_STATEMENTS;
  return [
    ...lines.slice(0, MAX_STATEMENTS),
    ...(omittedCount > 0 ? [remark(`… and ${omittedCount} more`)] : []),
    ...(run.killed ? [remark(`${run.killed.host} is killed`)] : []),
    ...cause.unsent.slice(0, MAX_UNSENT).map((write) => remark(`never sent: ${abbreviate(write)}`)),
  ];
}

export function formatStatements(
  { statements, differences }: Pick<Cause, 'statements' | 'differences'>,
  getName = nameActor,
): readonly RaceStatement[] {
  const keyColumns = [
    ...differences.flatMap(({ column }) => column?.split('.').at(-1) ?? []),
    ...statements.flatMap(({ writes }) => writes.flatMap(({ columns = [] }) => columns)),
  ];
  return statements.map((statement: Statement) => {
    const { by, hostName, result, source, role } = statement;
    return {
      by: typeof by === 'number' ? getName(by) : { none: hostName, unknown: '?' }[by],
      text: abbreviate(statement),
      result: role === 'command' || result?.error !== undefined ? summarizeResult(result, keyColumns) : '',
      ...(source !== undefined && { source }),
    };
  });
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

function toTrialPlan({ strategy, schedule: { from, actors, steps } }: Diagnosed): TrialPlan {
  const { before: held, ...state } = from;
  const point = steps.find((step) => 'statement' in step)?.statement;
  const { request: beside = held, field } = actors[1] ?? {};
  return strategy.kind === 'race'
    ? { kind: 'pair', held, beside, ...(field !== undefined && { field }), ...state, point }
    : { kind: 'cut', held, point };
}

/** Makes the page open at the same statements as the terminal shows. */
function markCause(
  record: TrialRecord,
  { cause, outcomes: [{ run }] }: Diagnosed,
  text: string,
): TrialRecord {
  const { traffic } = record;
  const { focus } = traffic;
  if (focus === undefined) return record;
  const exchanges = cause.statements.flatMap(({ id }) => id ?? []);
  const { table, staleRead, pattern } = cause;
  const lanes = traffic.lanes
    .filter((lane) => focus.lanes.includes(lane.id) || lane.exchanges.some((id) => exchanges.includes(id)))
    .map(({ id }) => id);
  const stops = traffic.faults.filter(({ kind, at }) => kind === 'stop' && at.order >= focus.from.order);
  const [kind, sentence]: readonly [Clash['pattern'], string] = run.killed
    ? [
        'stopped-between-writes',
        `${run.killed.host} stopped after it had written ${table}, and before its other writes.`,
      ]
    : pattern === 'repeated'
      ? ['retried', `The request wrote ${table} both times.`]
      : [
          'changed-after-read',
          staleRead ? `One request read ${table}, and went on after the other had changed it.` : text,
        ];
  const clash = {
    pattern: kind,
    sentence,
    ...(table !== '' && { data: table }),
    lanes,
    exchanges,
    faults: stops.map(({ id }) => id),
  };
  return {
    ...record,
    traffic: { ...traffic, focus: { ...focus, lanes }, failure: { at: focus.to, text }, clash },
  };
}
