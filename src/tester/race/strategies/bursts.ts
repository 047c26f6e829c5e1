/** Sends many copies of a request at once. No more of them may succeed than in turn, and all must end. */

import {
  inTurn,
  type RaceCast,
  type RaceSchedule,
  type RaceStep,
  withSteps,
} from '../../plan/race-schedule.ts';
import { actsOn } from '../../services/traffic/units.ts';
import { countSuccesses, type Observation, reportsError } from '../check/observation.ts';
import { RESPONSE_TIMEOUT_MS } from '../play/flow-run.ts';
import type { Profile } from '../profile.ts';
import { hasVerbs } from './fair-steps.ts';
import { isPolling, mayWrite } from './hold-points.ts';
import { PRIORITY, type Strategy, type TrialContext, waitLong } from './strategy.ts';

const BURST_SIZE = 30;
const MAX_FIELDS = 8;
const GATHER_MS = 200;
/** The copies of a slower request may be served in turn, and would seem never to end. */
const MAX_DURATION_MS = RESPONSE_TIMEOUT_MS / BURST_SIZE / 2;

export const BURSTS: Strategy = {
  name: 'burst',
  kind: 'race',
  plan: (requests) =>
    requests.filter(mayOverlapItself).map(({ index: request, operation }, _, all) => ({
      priority: PRIORITY.rest,
      from: { before: request },
      actors: [{ request }, { request }],
      droppedFor: all.find((other) => other.operation === operation)?.index === request ? undefined : 'alike',
    })),
  *search(pair, context) {
    const once = context.observe(inTurn(pair, 0));
    const route = context.survey.requests[pair.from.before]?.route;
    if ((once.responses[0]?.durationMs ?? 0) > MAX_DURATION_MS)
      return { isTried: false, notes: [`a burst of ${route}, which takes over a second`] };
    const fields = chooseFields(pair, context);
    const cast = copy(pair, BURST_SIZE, fields ?? '');
    const write = once.statements.find((one) => mayWrite(one) && !isPolling(one));
    const limit = hasLimit(cast, context)
      ? countSuccesses(context.observe(send(cast, BURST_SIZE)))
      : BURST_SIZE;
    if (limit < BURST_SIZE && write !== undefined) {
      // The smallest burst that exceeds a limit: two requests for the last place.
      const { verdict } = yield {
        schedule: send(copy(pair, limit + 1, fields ?? ''), limit - 1, write.shape),
      };
      if (verdict === 'wrong') return { isTried: true };
    }
    yield { schedule: send(cast, 0, once.statements.find((one) => !isPolling(one))?.shape) };
    const counts =
      fields === undefined &&
      once.statements.some(({ aggregate }) => aggregate === 'count' || aggregate === 'sum');
    return {
      isTried: true,
      notes:
        counts && write
          ? [
              `a limit of ${route}, since the same request adds nothing a second time; send it as two users in the flow`,
            ]
          : [],
    };
  },
  expect: (schedule, context) => ({
    label: 'at once',
    firstActor: schedule.steps.filter((step) => 'wait' in step).length,
    question: { kind: 'burst', hasLimit: hasLimit(schedule, context) },
    references: [{ label: 'in turn', schedule: send(schedule, schedule.actors.length) }],
  }),
  confirm(schedule, _, fails) {
    const [shape] = schedule.steps.find((step) => 'gather' in step)?.gather ?? [];
    const take = (count: number): RaceSchedule =>
      send({ ...schedule, actors: schedule.actors.slice(0, count) }, 0, shape);
    if (schedule.steps.some((step) => 'wait' in step)) return waitLong(schedule);
    let [passing, failing] = [1, schedule.actors.length];
    while (failing - passing > 1) {
      const count = Math.floor((passing + failing) / 2);
      if (fails(take(count))) failing = count;
      else passing = count;
    }
    return waitLong(take(failing));
  },
  isFair: (schedule) =>
    schedule.actors.length <= BURST_SIZE &&
    hasVerbs(schedule, /^(start wait )*(start )+(gather )?(settle )?long$/) &&
    schedule.steps.every((step) => !('gather' in step) || step.ms <= GATHER_MS),
  formatTitle(cast, [name]) {
    const earlierCount = cast.steps?.filter((step) => 'wait' in step).length ?? 0;
    const field = cast.actors[1]?.field;
    return [
      `${name}, ${cast.steps ? cast.actors.length - earlierCount : BURST_SIZE} times at once`,
      ...(earlierCount > 0 ? [`after ${earlierCount} in turn`] : []),
      ...(field === undefined ? [] : [`each with another ${field}`]),
    ].join(', ');
  },
};

/** A single statement has no gap between a check and its write, unless it reads rows and then inserts one. */
function mayOverlapItself({ shapes, rows, isWriter, hasHiddenReads }: Profile): boolean {
  const uses = new Set(rows.map(({ use }) => use));
  return shapes.length > 1 || (isWriter && hasHiddenReads) || (uses.has('read') && uses.has('insert'));
}

function copy(cast: RaceCast, count: number, field: string): RaceCast {
  const request = cast.from.before;
  const actors = Array.from({ length: count }, (_, variant) => ({
    request,
    ...(field !== '' && variant > 0 && { field, variant }),
  }));
  return { ...cast, actors };
}

/** @param shape the rest meet at this statement */
function send(cast: RaceCast, inTurnCount: number, shape?: string): RaceSchedule {
  const steps = cast.actors.flatMap((_, start): readonly RaceStep[] =>
    start < inTurnCount ? [{ start }, { wait: start, ms: RESPONSE_TIMEOUT_MS }] : [{ start }],
  );
  return withSteps(
    inTurn(cast),
    ...steps,
    ...(shape === undefined ? [] : [{ gather: [shape], ms: GATHER_MS }]),
    { settle: 'short' },
  );
}

/** Whether a second copy succeeds, and has an effect of its own. */
function addsUp(cast: RaceCast, { observe, isSameData }: TrialContext): boolean {
  const pair = { ...cast, actors: cast.actors.slice(0, 2) };
  const twice = observe(inTurn(pair, 0, 1));
  return countSuccesses(twice) === 2 && !isSameData(observe(inTurn(pair, 0)), twice);
}

/** Whether the request may count something before it writes. A limit of one is for a pair to judge. */
function hasLimit(cast: RaceCast, context: TrialContext): boolean {
  const { statements }: Observation = context.observe(
    inTurn({ ...cast, actors: cast.actors.slice(0, 2) }, 0),
  );
  const reads = statements.some(
    (one) => !isPolling(one) && (one.reads.length > 0 || one.tables.isUnknown || actsOn('database', one)),
  );
  return reads && cast.actors.length > 1 && addsUp(cast, context);
}

/** Returns the fewest fields, joined by commas, in which copies must differ to add up. Any more could evade a limit. */
function chooseFields(cast: RaceCast, context: TrialContext): string | undefined {
  const fields = context.survey.requests[cast.from.before]?.fields.slice(0, MAX_FIELDS) ?? [];
  const isEnough = (field: string): boolean => addsUp(copy(cast, 2, field), context);
  const isValid = (field: string): boolean =>
    !reportsError(context.observe(inTurn(copy(cast, 2, field), 1)).responses[1]);
  return ['', ...fields].find(isEnough) ?? [fields.filter(isValid).join()].find(isEnough);
}
