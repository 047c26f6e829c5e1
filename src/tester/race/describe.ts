/** Puts a diagnosis into words, for the terminal and for the page. */

import { unreachable } from '../../base/lib/assert.ts';
import { formatCount } from '../../base/lib/words.ts';
import { maskText } from '../../base/os/secrets.ts';
import type { RaceSchedule } from '../plan/race-schedule.ts';
import type { Clash } from '../services/explain/traffic/run-traffic.ts';
import { abbreviate } from '../services/explain/traffic/story-rows.ts';
import { advise } from './advice.ts';
import { getBlamedTable } from './check/chain.ts';
import type { Cause } from './check/diagnose.ts';
import type { Violation } from './check/judge.ts';
import { type Damage, isRefused, type Observation, reportsError } from './check/observation.ts';
import type {
  FindingIdentity,
  RaceOutcome,
  RaceStatement,
  RecordedFinding,
  TrialPlan,
  TrialRecord,
} from './finding.ts';
import type { KnownRequest } from './operations.ts';
import { formatResponses, toCell } from './outcome-table.ts';
import { formatStatements, nameActor } from './statement-lines.ts';
import type { Strategy } from './strategies/strategy.ts';

const STRAY_FILE = 'the data is right, but the kill leaves a file unused, or that of a session half written';

interface LabeledRun {
  readonly label: string;
  readonly run: Observation;
  /** Set for a serial run. */
  readonly lastActor?: number | undefined;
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

export function describeFinding(diagnosed: Diagnosed): Omit<RecordedFinding, keyof FindingIdentity> {
  const { strategy, schedule, requests, outcomes, violations, cause, record, job } = diagnosed;
  const [{ run }] = outcomes;
  const { kind } = strategy;
  const { pattern, differences, ignorable } = cause;
  const rule = violations[0]?.rule;
  const involved = requests.slice(0, kind === 'race' ? 2 : 1);
  const title = strategy.formatTitle(
    schedule,
    requests.map(({ summary }, actor) => (actor === 0 && job ? job.summary : summary)),
    run,
    requests[0],
  );
  const effect = violations[0] === undefined ? '' : formatEffect(violations[0], diagnosed);
  const advice = advise(pattern, cause.protocols);
  return {
    kind,
    isMild: rule !== undefined,
    ...(rule && { rule }),
    title,
    effect,
    routes: involved.map((request) => request.route),
    operations: involved.map((request) => request.name),
    statements: listStatements(diagnosed),
    outcomes: outcomes.map((outcome) => describeOutcome(outcome, violations)),
    differences,
    ...(advice !== undefined && { advice }),
    ...noteMissingSources(diagnosed),
    ...(ignorable.length > 0 && { ignorable }),
    trial: toTrialPlan(diagnosed),
    schedule,
    record: record && markCause(record, diagnosed, `${title}: ${effect}`),
  };
}

function noteMissingSources({
  cause: { statements },
  record,
}: Diagnosed): Pick<RecordedFinding, 'sourceNote'> {
  if (record === undefined || statements.length === 0 || statements.some(({ source }) => source)) return {};
  const reason = record.traffic.exchanges.some(({ isOriginLost }) => isOriginLost)
    ? 'they come from a second run, which took another course'
    : 'the application has reported none. Node, Python, Ruby and PHP usually do; Bun, Deno and other runtimes do not';
  return { sourceNote: `No source lines are shown, since ${reason}.` };
}

function describeOutcome(
  { label, run, lastActor }: LabeledRun,
  violations: readonly Violation[],
): RaceOutcome {
  const isJudgedRefused = (actor: number): boolean =>
    violations.some((one) =>
      lastActor === undefined
        ? one.kind === 'refusal' && one.actor === actor
        : one.kind === 'double-success' && actor === lastActor,
    );
  const responses = run.responses.filter((response) => response !== null);
  const refused = responses.flatMap((one, index) =>
    !isRefused(one.status) && (reportsError(one) || isJudgedRefused(run.responses.indexOf(one)))
      ? [index]
      : [],
  );
  return { label, statuses: responses.map(({ status }) => status), ...(refused.length > 0 && { refused }) };
}

function formatEffect(violation: Violation, diagnosed: Diagnosed): string {
  const [{ run }] = diagnosed.outcomes;
  const [a, b] = diagnosed.schedule.actors;
  const [own = [], right = []] = diagnosed.outcomes.map((one) =>
    formatResponses(describeOutcome(one, diagnosed.violations)),
  );
  // Two copies of a request are interchangeable.
  const found = a?.request === b?.request && b?.field === undefined ? own.toSorted() : own;
  const responses = `the responses are ${found.join(' and ')}, not ${right.join(' and ')}`;
  switch (violation.kind) {
    case 'damage':
      return [...new Set(violation.damage.map(formatDamage))].join(', ');
    case 'data':
    case 'log-rows':
      return formatWrongData(violation, diagnosed);
    case 'repeated-message':
      return 'the data is right, but a call or message is sent again';
    case 'log-lines':
      return 'the data is right, but a log file has more lines than in any serial order';
    case 'shared-value':
      return `both responses hand out ${toCell(maskText(violation.value))}, which every serial order hands out once`;
    case 'stray-call':
      return 'the data is right, but the kill separates it from a call to another service';
    case 'temporary-file':
      return STRAY_FILE;
    case 'stale-lock':
      return `its lock or empty folder stays, and 35 s after the restart a retry gets ${run.retry?.status ?? 'no response'}`;
    case 'server-error':
      if (violation.rule === 'timeout')
        return 'the data is right, but a request has timed out during the hold';
      return violation.rule
        ? `the data is right, but ${responses}`
        : `a request gets a server error that no serial order gives: ${responses}`;
    case 'successes':
      if (violation.stallMs !== undefined)
        return `no request ends for ${Math.round(violation.stallMs / 1000)} s, and then ${violation.rightCount - violation.count} fail that succeed in turn`;
      return `${violation.count} succeed, and in turn ${violation.rule ? '' : 'only '}${violation.rightCount}`;

    case 'double-success':
      return 'both succeed, although every serial order refuses one';
    case 'overwritten':
      return `the edit of ${violation.table}.${violation.column} is overwritten${violation.isGuarded ? ', although the request sends the version or ETag from before it' : ' with the value from before it'}`;
    case 'lost-value':
      return `a response gives out a value that ${violation.column} does not keep, although it does in every serial order`;
    case 'foreign-data':
      return `the response to ${nameActor(violation.actor)} has ${violation.word}, which belongs to the other request`;
    case 'refusal':
      if (!violation.rule)
        return `a request that every serial order accepts is lost to a duplicate key${violation.isSilent ? '' : `: ${responses}`}`;
      return `the data is right, but a request is refused that succeeds in every serial order${violation.isSilent ? '' : `: ${responses}`}`;
    case 'stale-response':
      return `a cache in memory gives a response that no serial order gives, ${violation.rule ? 'for less than two minutes' : 'also minutes later'}`;
    case 'status':
      return `the data is right, but ${responses}`;
    case 'body':
      return 'the data is right, but no serial order gives the same bodies';
    default:
      return unreachable(violation);
  }
}

function formatWrongData(
  violation: Violation,
  { outcomes: [{ run }], cause, strategy, job, requests }: Diagnosed,
): string {
  const { killed, retry } = run;
  const { rule } = violation;
  const match = violation.kind === 'data' ? violation.match : 'different';
  if (rule === 'unused-file' || rule === 'session-file') return STRAY_FILE;
  if (killed?.isDown) return `it has happened in part, and ${killed.host} does not start again`;
  if (cause.pattern === 'job-repeated') return 'the job is done again, and takes effect twice';
  if (cause.pattern === 'job-unfinished')
    return `the job is lost or stuck: ${Math.floor(run.lengthMs / 60_000)} minutes later it is not done`;
  if (killed && retry)
    return `it has happened in part; a retry gets ${retry.status ?? 'no response'} and ${rule ? 'repairs it' : 'does not repair it'}`;
  if (killed) return 'it has happened in part';
  if (cause.pattern === 'repeated') return 'it takes effect twice';
  const what =
    cause.differences
      .slice(0, 3)
      .map(({ label }) => label)
      .join(', ') || 'data';
  if (strategy.kind === 'order') return `the order of arrival changes ${what}`;
  if (job && requests.length === 1) return `one host alone does not give the same ${what}`;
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
  const hasTwo = strategy.kind === 'race' || strategy.kind === 'order';
  return [
    ...formatStatements(cause, (actor) => nameActor(hasTwo ? actor : 0)),
    ...(cause.foldedCount > 0 ? [remark(`… and ${formatCount(cause.foldedCount, 'other statement')}`)] : []),
    ...(run.killed ? [remark(`${run.killed.host} is killed`)] : []),
    ...cause.unsent.map((write) => remark(`never sent: ${abbreviate(write)}`)),
    ...formatStatements({ ...cause, statements: cause.resent }).map((line) => ({
      ...line,
      text: `sent again: ${line.text}`,
    })),
  ];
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
  const { staleRead, pattern } = cause;
  const table = getBlamedTable(cause, run);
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
