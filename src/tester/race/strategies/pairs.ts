/** Runs two requests at once: the first is held after a statement while the second runs, or both go in step. */

import { formatCount } from '../../../base/lib/words.ts';
import { inTurn, type RaceCast, type RaceSchedule, type RaceStep } from '../../plan/race-schedule.ts';
import { isAcceptedChange } from '../../services/explain/traffic/effects.ts';
import { isOnFile } from '../../services/traffic/files.ts';
import { getUnit } from '../../services/traffic/units.ts';
import { isRefused, mayConflict, reportsError, type Statement, type Wait } from '../check/observation.ts';
import { listJobs } from '../jobs.ts';
import type { KnownRequest } from '../operations.ts';
import { UntestableError } from '../play/flow.ts';
import { shareRow } from '../rows.ts';
import { listBatched } from './batched-orders.ts';
import { isFairOverlap } from './fair-steps.ts';
import { getHoldMs, holdBeside } from './hold.ts';
import {
  isBehindLock,
  isPassedOn,
  isPolling,
  listLikelyPoints,
  listPoints,
  mayHaveWritten,
  mayWrite,
  needsSecondHost,
} from './hold-points.ts';
import {
  type Attempts,
  type Conclusion,
  endLike,
  type Outcome,
  type PlannedTrial,
  PRIORITY,
  type Strategy,
  type TrialContext,
  waitLong,
} from './strategy.ts';

const MAX_REPEATS = 6;
export const MAX_VARIED_FIELDS = 4;

export const PAIRS: Strategy = {
  name: 'pair',
  kind: 'race',
  plan: planPairs,
  search: searchPair,
  expect(schedule, context) {
    const serial = (...order: readonly number[]): RaceSchedule =>
      endLike(schedule, inTurn(schedule, ...order));
    const references = [
      { label: 'A, then B', schedule: serial(0, 1) },
      { label: 'B, then A', schedule: serial(1, 0) },
      { omits: [1], schedule: serial(0) },
      { omits: [0], schedule: serial(1) },
      { omits: [0, 1], schedule: serial() },
    ];
    return {
      label: 'at once',
      question: { kind: 'overlap', listBatched: () => listBatched(schedule, context) },
      references,
    };
  },
  confirm: waitLong,
  isFair: isFairOverlap,
  formatTitle({ from: { repeats, copiedHost }, actors: [a, b] }, [first, second]) {
    const twice = b?.field === undefined ? 'twice at once' : `twice at once, with another ${b.field}`;
    return [
      a?.request === b?.request ? `${first}, ${twice}` : `${first}, beside ${second}`,
      ...(repeats === undefined ? [] : [`once it has succeeded ${formatCount(repeats, 'time')}`]),
      ...(copiedHost === undefined ? [] : ['on two hosts']),
    ].join(', ');
  },
};

/** Returns the trial of a request beside a copy of itself. */
export function pairWithItself(request: number): RaceCast {
  return {
    strategy: PAIRS.name,
    from: { before: request },
    actors: [{ request }, { request, elsewhere: true }],
  };
}

/** Each request beside itself comes first: these trials are few, and find the most. */
function planPairs(requests: readonly KnownRequest[]): readonly PlannedTrial[] {
  const writers = requests.filter(({ isWriter }) => isWriter);
  const pair = (
    priority: number,
    held: KnownRequest,
    beside: KnownRequest,
    field?: string,
  ): PlannedTrial => ({
    priority,
    from: { before: held.index },
    actors: [
      { request: held.index },
      { request: beside.index, elsewhere: true, ...(field !== undefined && { field }) },
    ],
  });
  const planOthers = (held: KnownRequest, beside: KnownRequest): readonly PlannedTrial[] => {
    const isRelated = mayConflict(held.tables, beside.tables);
    const droppedFor = held.dependents.includes(beside.index) ? 'secret' : undefined;
    // Two readers can only get at each other through the memory of their code.
    if (!held.isWriter && !beside.isWriter)
      return held.name === beside.name && held.original > beside.original
        ? [{ ...pair(PRIORITY.rest, held, beside), droppedFor }]
        : [];
    if (!isRelated) return [{ ...pair(PRIORITY.rest, held, beside), droppedFor: droppedFor ?? 'unrelated' }];
    const sharesRow = held.tables.isUnknown || beside.tables.isUnknown || shareRow(held.rows, beside.rows);
    return [{ ...pair(sharesRow ? PRIORITY.row : PRIORITY.table, held, beside), droppedFor }];
  };
  return [
    ...writers.map((request) => pair(PRIORITY.likeliest, request, request)),
    ...writers.flatMap((request) =>
      request.fields.map(
        (field, index): PlannedTrial => ({
          ...pair(PRIORITY.row, request, request, field),
          droppedFor: index < MAX_VARIED_FIELDS ? undefined : 'fields',
        }),
      ),
    ),
    ...requests
      .flatMap((held) => requests.flatMap((beside) => (beside === held ? [] : [{ held, beside }])))
      .sort((a, b) => Math.abs(a.held.index - a.beside.index) - Math.abs(b.held.index - b.beside.index))
      .flatMap(({ held, beside }) => planOthers(held, beside)),
  ];
}

function* searchPair(cast: RaceCast, context: TrialContext): Attempts {
  const { observe, survey, depth } = context;
  const alone = observe(inTurn(cast, 0));
  const { statements } = alone;
  const [a, b] = cast.actors.map(({ request }) => survey.requests[request]?.route);
  // Another request may rightly come between this one and its job, which has trials of its own.
  const ofJobs = new Set<Statement | undefined>(
    a === b ? [] : listJobs(alone, survey.restless).flatMap((job) => job.statements),
  );
  const lastOwn = statements.findLastIndex((one) => !ofJobs.has(one) && !isPolling(one));
  const isOwn = (point: number): boolean => point < lastOwn && !ofJobs.has(statements[point]);
  const anyPoints = listPoints(statements).filter(isOwn);
  // A single read has no gap for the other request.
  if (a !== b && statements.length > 0 && !statements.some(mayWrite) && anyPoints.length === 0)
    return { isTried: true };
  if (
    depth === 'quick' &&
    a !== b &&
    anyPoints.length > 0 &&
    listLikelyPoints(statements, anyPoints).length === 0
  )
    return { isTried: false, droppedFor: 'quick' };
  const other = listOtherStatements(cast, context);
  if (other === undefined) return { isTried: false, droppedFor: 'invalid' };
  const ms = getHoldMs(observe(inTurn(cast, 1)));
  const conflicting = listPoints(statements, other).filter(isOwn);
  const likely = listLikelyPoints(statements, conflicting, other);
  const rest = (depth === 'thorough' ? anyPoints : conflicting).filter((point) => !likely.includes(point));
  const atOnce = listAtOnce(cast, context, ms);
  // Without a good hold, sending both at once is the best try. A hold on a file may stop a whole event loop.
  const hasGoodHold = likely.length > 0 && !(a === b && statements.some(isOnFile));
  const [first, later] = hasGoodHold ? [likely, [...rest, ...atOnce]] : [[...likely, ...atOnce], rest];
  const planned = depth === 'quick' ? first : [...first, ...later];
  const waits = new Map<number, Wait>();
  let [needlessCount, hasFailed] = [0, false];
  let followUps: readonly RaceCast[] | undefined;
  for (const [index, point] of planned.entries()) {
    const isHold = typeof point === 'number';
    if (index === first.length && !hasFailed) followUps = followUp(cast, context, waits).followUps;
    if (!isHold && hasFailed) continue;
    if (isHold && isBehindLock(statements, waits, point)) {
      needlessCount += 1;
      continue;
    }
    const outcome: Outcome = yield {
      schedule: isHold ? { ...cast, steps: holdBeside(point, ms) } : point,
      priority: index < first.length ? PRIORITY.likely : PRIORITY.rest,
      laterCount: planned.length - index - 1,
      followUps,
    };
    if (isHold) waits.set(point, outcome.waits[0] ?? 'none');
    hasFailed ||= outcome.verdict === 'wrong';
  }
  return {
    isTried: true,
    needlessCount,
    omittedCount: depth === 'quick' ? later.length : 0,
    ...(!hasFailed && followUp(cast, context, waits)),
  };
}

/** Returns what the second request may send, or undefined if it cannot succeed from this state. */
function listOtherStatements(
  cast: RaceCast,
  { observe, survey }: TrialContext,
): readonly Statement[] | undefined {
  const alone = observe(inTurn(cast, 1));
  const status = alone.responses[1]?.status ?? null;
  // The other host would seem to be free of races, as when sessions are kept in memory.
  if (isRefused(status) && !isRefused(observe(inTurn(onOneHost(cast), 1)).responses[1]?.status))
    throw new UntestableError(
      `a request succeeds on one host, and gets ${status ?? 'no response'} on the other`,
    );
  const isInvalid =
    (status ?? 500) >= 500 || (reportsError(alone.responses[1]) && alone.statements.every(isPolling));
  if (cast.actors[1]?.field !== undefined && isInvalid) return undefined;
  // A renewed token stands in for the old one only if it works as well.
  const { needs = [], status: usualStatus } = survey.requests[cast.actors[1]?.request ?? 0] ?? {};
  const hasLaterToken = needs.some(({ from, isRenewed }) => isRenewed && from === cast.from.before);
  if (hasLaterToken && (status !== usualStatus || reportsError(alone.responses[1]))) return undefined;
  // It may do more once the first has run.
  const both = observe(inTurn(cast, 0, 1));
  const statements = [...alone.statements, ...both.statements.filter(({ by }) => by !== 0)];
  const hasEffect = statements.some(
    (one) => !one.isBackground && (mayHaveWritten(one) || isAcceptedChange(one)),
  );
  return isRefused(status) && isRefused(both.responses[1]?.status) && !hasEffect ? undefined : statements;
}

function onOneHost(cast: RaceCast): RaceCast {
  return { ...cast, actors: cast.actors.map(({ elsewhere: _, ...actor }) => actor) };
}

function isCopy({ actors: [a, b] }: RaceCast): boolean {
  return a?.request === b?.request && b?.field === undefined;
}

/** Sending both at once finds what no hold can: races inside a statement, in SQLite, and over a variable. */
function listAtOnce(cast: RaceCast, { observe, survey }: TrialContext, ms: number): readonly RaceSchedule[] {
  const [first = [], second = []] = [0, 1].map((actor) =>
    observe(inTurn(cast, actor)).statements.filter(
      (one, _, all) => one.isAwaited && !one.isBackground && !isPassedOn(one, all),
    ),
  );
  const [a, b] = cast.actors.map(({ request }) => survey.requests[request]);
  const isAlike =
    a?.route === b?.route && a?.procedure === b?.procedure && first[0]?.shape === second[0]?.shape;
  const isGapless = [first, second].every((own) => own.some(mayWrite) && listPoints(own).length === 0);
  if (!isAlike && !isGapless && survey.stores.every(({ kind }) => getUnit(kind) !== 'database')) return [];
  const gather = (...statements: readonly (Statement | undefined)[]): readonly RaceStep[] =>
    statements.every((one) => one !== undefined)
      ? [{ gather: [...new Set(statements.map(({ shape }) => shape))], ms }]
      : [];
  const writes = [first, second].map((own) => (own.findIndex(mayWrite) > 0 ? own.find(mayWrite) : undefined));
  const steps: readonly RaceStep[] = [
    { start: 0 },
    { start: 1 },
    ...gather(first[0], second[0]),
    ...gather(...writes),
    { settle: 'short' },
  ];
  return [{ ...(isAlike && !isCopy(cast) ? onOneHost(cast) : cast), steps }];
}

/** Tries a pair on two hosts if one has kept it apart, and a request that runs out at its last success. */
function followUp(
  cast: RaceCast,
  context: TrialContext,
  waits: ReadonlyMap<number, Wait>,
): Partial<Conclusion> {
  const {
    observe,
    survey: { requests, services, stores },
  } = context;
  const { from, actors } = cast;
  const [host = 0, otherHost] = actors.map(({ request }) => requests[request]?.server);
  const hasOneHost =
    host === otherHost &&
    !requests[from.before]?.isInProcess &&
    services.filter((service) => service === services[host]).length === 1;
  const [once, twice] = [observe(inTurn(cast, 0)), observe(inTurn(cast, 0, 1))];
  // Hosts share no files.
  const usesFiles =
    stores.some(({ kind }) => getUnit(kind) === 'database') || twice.statements.some(isOnFile);
  if (usesFiles && !hasOneHost && host === otherHost && actors[1]?.elsewhere)
    return { followUps: [onOneHost(cast)] };
  if (hasOneHost && !usesFiles && needsSecondHost(once.statements, waits))
    return { followUps: [{ ...cast, from: { ...from, copiedHost: host } }] };
  const hasRead =
    once.statements.length === 0 ||
    waits.size > 0 ||
    once.statements.some(({ tables }) => tables.reads.length > 0 || tables.isUnknown);
  // Nothing runs out if a second request changes nothing more.
  if (
    !isCopy(cast) ||
    from.repeats !== undefined ||
    !hasRead ||
    twice.responses.some(reportsError) ||
    context.isSameData(once, twice)
  )
    return {};
  const copies = Array.from({ length: MAX_REPEATS }, () => ({ request: from.before }));
  const { responses } = observe(inTurn({ ...cast, actors: copies }, ...copies.keys()));
  const successCount = responses.findIndex(
    (response) =>
      reportsError(response) || (response?.status !== responses[1]?.status && response !== responses[0]),
  );
  return successCount > 1
    ? { followUps: [{ ...cast, from: { ...from, repeats: successCount - 1 } }] }
    : { droppedFor: 'repeats' };
}
