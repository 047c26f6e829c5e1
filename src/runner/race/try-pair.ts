/** Runs two requests at once: the first is held after a statement while the second runs. */

import { must } from '../../base/lib/assert.ts';
import { formatCount } from '../../base/lib/words.ts';
import { gradeRace, isRefused, matchData, type Outcome, type RaceGrade } from '../../check/races/compare.ts';
import { listDifferences } from '../../check/races/differences.ts';
import type { DataRules } from '../../check/races/normalize.ts';
import type { Exchange } from '../../sim/traffic/exchange.ts';
import { adviseOnRace, labelStatements, type Phases, pickStatements, recordTrial } from './describe.ts';
import { type Call, type Experiment, LONG_QUIET_MS, listTables, type Start } from './experiment.ts';
import type { PairPlan, PlanResult, RecordedFinding } from './finding.ts';
import { listVariants, UntestableError } from './flow.ts';
import { isBehindLock, listPoints, needsSecondHost, type Wait } from './hold-points.ts';
import { isWrite, type Trial } from './trial.ts';

/** The second request gets its usual time and this much more. A longer hold could outlast a lock. */
const EXTRA_HOLD_MS = 200;
/** After the second request has ended, workers get this long to act on what they see. */
const WORKER_MS = 50;
const MAX_REPEATS = 6;

/** The requests of a plan. Where their service has several hosts, the second goes to another one. */
function getCalls(experiment: Experiment, { held, beside, field }: PairPlan): readonly [Call, Call] {
  const first = experiment.getRequest(held);
  const recorded = experiment.getRequest(beside);
  const second = field === undefined ? recorded : must(listVariants(recorded).get(field), 'field', field);
  const { hosts } = experiment.scenario;
  const service = hosts[second.server - 1]?.process?.service;
  const otherHost = hosts.find(
    ({ number, process }) => process?.service === service && number !== first.server,
  );
  return [[first], [second, otherHost?.number ?? second.server]];
}

/** Plays one race. With `point` undefined, both requests are sent at once and nothing is held. */
function playRace(
  experiment: Experiment,
  trial: Trial,
  plan: PairPlan,
  point: number | undefined,
  holdMs: number,
) {
  const { session } = trial;
  const [a, b] = getCalls(experiment, plan);
  const first = trial.send(...a);
  const held = point === undefined ? undefined : trial.reach(point, 'reply');
  const release = held?.exchange.reply && session.hold(held.connection, 'client', held.exchange.reply.start);
  const earlierCount = trial.statements.length;
  const second = trial.send(...b);
  let secondEndedAt = Infinity;
  if (release !== undefined && session.playUntil(() => second.hasEnded, holdMs)) {
    secondEndedAt = session.now;
    session.play(WORKER_MS);
  }
  // If no database keeps the second request waiting, it may be a lock in memory, or the held connection.
  const isAnswered = trial.statements
    .slice(earlierCount)
    .every(({ exchange }) => exchange.result !== undefined);
  const wait: Wait = second.hasEnded ? 'none' : isAnswered ? 'in-memory' : 'for-store';
  const phases: Phases = { secondSentAt: second.sentAt, secondEndedAt, releasedAt: session.now };
  release?.();
  trial.finish(first, second);
  return { requests: [first, second], phases, wait };
}

function getHoldMs(experiment: Experiment, plan: PairPlan): number {
  const [, b] = getCalls(experiment, plan);
  return EXTRA_HOLD_MS + experiment.runSerial(getStart(plan), [b]).durationMs;
}

function getStart({ held, repeats }: PairPlan): Start {
  return { index: held, ...(repeats !== undefined && { repeats }) };
}

export function tryPair(experiment: Experiment, rules: DataRules, plan: PairPlan): PlanResult {
  const start = getStart(plan);
  const [a, b] = getCalls(experiment, plan);
  const aloneA = experiment.runSerial(start, [a]);
  const hasSqlite = experiment.stores.some(({ kind }) => kind === 'sqlite');
  const isCopy = plan.held === plan.beside && plan.field === undefined;
  const atOnce = hasSqlite || isCopy ? [undefined] : [];
  // A single statement has no gap for the other request.
  if (atOnce.length === 0 && listPoints(aloneA.statements).length === 0)
    return { isTried: true, findings: [] };
  const aloneB = experiment.runSerial(start, [b]);
  const [status = 500] = aloneB.statuses;
  // The other host would seem to be free of races, as when sessions are kept in memory.
  if (
    b[1] !== b[0].server &&
    isRefused(status) &&
    !isRefused(experiment.runSerial(start, [[b[0]]]).statuses[0])
  )
    throw new UntestableError(
      `${b[0].route} succeeds on one host, and gets ${aloneB.statuses[0] ?? 'no response'} on the other`,
    );
  // The changed field has made the request invalid.
  if (plan.field !== undefined && (status >= 500 || (isRefused(status) && aloneB.statements.length === 0)))
    return { isTried: false, findings: [] };
  // The second request may do more once the first has run, or the reverse.
  const both = experiment.runSerial(start, [a, b]);
  const otherStatements = [...aloneB.statements, ...both.statements.slice(aloneA.statements.length)];
  // The second request belongs to another state of the flow.
  if (isRefused(status) && isRefused(both.statuses[1]) && !otherStatements.some(isWrite))
    return { isTried: false, findings: [] };
  const points = [...listPoints(aloneA.statements, otherStatements), ...atOnce];
  const findings: RecordedFinding[] = [];
  const waits = new Map<number, Wait>();
  let harmless: readonly Exchange[] = [];
  for (const point of points) {
    if (point !== undefined && isBehindLock(aloneA.statements, waits, point)) continue;
    let result = judgeRace(experiment, rules, plan, { point, harmless }, start);
    if (point !== undefined) waits.set(point, result.wait);
    if (
      point !== undefined &&
      findings.length === 0 &&
      result.finding === undefined &&
      result.wait === 'none'
    )
      harmless = aloneA.statements.slice(0, point + 1);
    if (findings.some(({ key, isMild }) => !isMild && key === result.finding?.key)) continue;
    // A poller or a slow worker may not have had its turn yet.
    if (result.finding?.isMild === false)
      result = judgeRace(experiment, rules, plan, { point, harmless }, { ...start, isPatient: true });
    if (result.finding !== undefined) findings.push(result.finding);
  }
  const hasFailed = findings.some(({ isMild }) => !isMild);
  const mayAddHost =
    !hasFailed && !hasSqlite && b[1] === a[0].server && needsSecondHost(aloneA.statements, waits);
  const mayRunOut =
    isCopy && plan.repeats === undefined && (hasSqlite || waits.size > 0) && !both.statuses.some(isRefused);
  const repeats = mayRunOut && !hasFailed && !mayAddHost ? countRepeats(experiment, rules, plan) : 0;
  return {
    isTried: true,
    findings,
    followUps: [
      ...(repeats > 0 ? [{ ...plan, repeats }] : []),
      ...(mayAddHost ? [{ ...plan, copiedHost: a[0].server }] : []),
    ],
  };
}

/** Returns how often a request can be sent before the last time that it succeeds, as when stock runs out. */
function countRepeats(experiment: Experiment, rules: DataRules, plan: PairPlan): number {
  const { held } = plan;
  const [a, b] = getCalls(experiment, plan);
  const normalizer = experiment.createNormalizer(rules, getStart(plan), [a[0]]);
  const read = (...calls: readonly Call[]) =>
    normalizer.normalize(experiment.runSerial(getStart(plan), calls).tables);
  // Nothing runs out if a second request changes nothing more.
  if (matchData(read(a, b), [read(a)]) === 'equal') return 0;
  return experiment.try({ index: held }, (trial) => {
    for (let successCount = 0; successCount < MAX_REPEATS; successCount += 1)
      if (isRefused(trial.call(experiment.getRequest(held)))) return Math.max(0, successCount - 1);
    return 0;
  });
}

/** `harmless` are the first statements of the held request, after which the whole second one did no harm. */
function judgeRace(
  experiment: Experiment,
  rules: DataRules,
  plan: PairPlan,
  { point, harmless }: { readonly point: number | undefined; readonly harmless: readonly Exchange[] },
  start: Start,
) {
  const [a, b] = getCalls(experiment, plan);
  const holdMs = getHoldMs(experiment, plan);
  const normalizer = experiment.createNormalizer(rules, start, [a[0], b[0]]);
  // Only one run is alive at a time, so this ends before any serial run starts.
  const { trial, tables, ...race } = experiment.try(start, (running) => {
    const played = playRace(experiment, running, plan, point, holdMs);
    if (start.isPatient) running.settle(LONG_QUIET_MS);
    const damage = running.listDamage(...played.requests);
    return { ...played, damage, trial: running, tables: normalizer.normalize(running.readData()) };
  });
  const runSerial = (...calls: readonly Call[]): Outcome => {
    const run = experiment.runSerial(start, calls);
    return {
      statuses: calls[0] === b ? run.statuses.toReversed() : run.statuses,
      tables: normalizer.normalize(run.tables),
    };
  };
  const bothOrders = [() => runSerial(a, b), () => runSerial(b, a)];
  const { requests, damage, phases, wait } = race;
  const statuses = requests.map(({ status }) => status);
  const hasErrors = requests.map((request) => request.hasErrors);
  const alone = [() => runSerial(a), () => runSerial(b)] as const;
  const grade = gradeRace({ statuses, hasErrors, tables }, { bothOrders, alone }, runSerial().tables);
  if (grade === 'right' && damage.length === 0) return { finding: undefined, wait };

  const serial = bothOrders.map((run) => run());
  const differences =
    grade === 'data' || grade === 'expiring'
      ? listDifferences(
          tables,
          serial.map((outcome) => outcome.tables),
        )
      : [];
  const statements = labelStatements(trial, phases);
  const changed = listTables(statements.flatMap(({ by, writes }) => (by === 'A' ? [] : writes)));
  const early = trial.statements
    .slice(0, point === undefined ? undefined : point + 1)
    .map(({ exchange }) => exchange);
  const isStale = ({ reads, writes }: Exchange): boolean =>
    writes.length === 0 && listTables(reads).some((name) => changed.includes(name));
  // The harmless reads may be stale too, but are not the cause.
  const suspects = early.filter(
    (read) => isStale(read) && harmless.every(({ shape }) => shape !== read.shape),
  );
  const staleReads = suspects.length > 0 ? suspects : early.filter(isStale);
  // The first read of what ends up wrong, so that all holds after it have one cause.
  const wrongTables = tables.flatMap(({ name, lifetime }) =>
    !lifetime && differences.some(({ table }) => table === name) ? [name] : [],
  );
  const staleRead =
    staleReads.find(({ reads }) => listTables(reads).some((name) => wrongTables.includes(name))) ??
    staleReads.at(-1);
  const table =
    listTables(staleRead?.reads ?? []).find((name) => changed.includes(name)) ??
    differences[0]?.table ??
    changed[0] ??
    '';
  const advice =
    grade === 'data' || grade === 'expiring'
      ? adviseOnRace(staleRead, table, statements, differences)
      : undefined;
  const finding: RecordedFinding = {
    key: `race ${a[0].route} ${table}`.trim(),
    kind: 'race',
    isMild: grade !== 'data' && damage.length === 0,
    title: formatTitle(a[0].summary, b[0].summary, plan),
    effect:
      damage.join(', ') ||
      formatEffect(
        grade,
        // Two copies of a request are interchangeable.
        a[0] === b[0] ? statuses.toSorted() : statuses,
        serial,
        differences.map(({ label }) => label),
      ),
    routes: [a[0].route, b[0].route],
    statements: pickStatements(statements, table, differences),
    outcomes: [{ statuses }, ...serial].map((outcome, index) => ({
      label: ['at once', 'A, then B', 'B, then A'][index] ?? '',
      statuses: outcome.statuses.map((status) => status ?? null),
    })),
    differences,
    ...(advice !== undefined && { advice }),
    trial: { ...plan, point },
    record: recordTrial(trial),
  };
  return { finding, wait };
}

function formatTitle(
  first: string,
  second: string,
  { held, beside, field, repeats, copiedHost }: PairPlan,
): string {
  const twice = field === undefined ? 'twice at once' : `twice at once, with another ${field}`;
  return [
    held === beside ? `${first}, ${twice}` : `${first}, beside ${second}`,
    ...(repeats === undefined ? [] : [`once it has succeeded ${formatCount(repeats, 'time')}`]),
    ...(copiedHost === undefined ? [] : ['on two hosts']),
  ].join(', ');
}

function formatEffect(
  grade: RaceGrade,
  statuses: Outcome['statuses'],
  serial: readonly Outcome[],
  labels: readonly string[],
): string {
  const format = (list: Outcome['statuses']): string => list.map((status) => status ?? 'none').join(' and ');
  if (grade === 'status')
    return `the data is right, but the responses are ${format(statuses)}, not ${format(serial[0]?.statuses ?? [])}`;
  const what = labels.slice(0, 3).join(', ') || 'the data';
  return grade === 'expiring'
    ? `${what} is wrong until it expires`
    : `no serial order gives the same ${what}`;
}
