/** A request with an Idempotency-Key, or a delivery, must take effect once. The application cannot tell that a response was lost. */

import { inTurn, type RaceSchedule, withSteps } from '../../plan/race-schedule.ts';
import { subtract } from '../../services/traffic/stored-data.ts';
import { listLastingRows, type Observation } from '../check/observation.ts';
import { isNamed } from '../operations.ts';
import { hasVerbs, isInTurn } from './fair-steps.ts';
import { isPassedOn, isPolling } from './hold-points.ts';
import { endLike, PRIORITY, type Strategy, waitLong } from './strategy.ts';

export const RETRIES: Strategy = {
  name: 'retry',
  kind: 'retry',
  plan: (requests, { repeated = [] }) =>
    requests
      .filter((request) => request.keyHeader !== undefined || repeated.some((name) => isNamed(request, name)))
      .map(({ index: request }) => ({
        priority: PRIORITY.cut,
        from: { before: request },
        actors: [{ request }, { request }],
      })),
  *search(cast, { observe, survey, depth }) {
    const { verdict } = yield { schedule: waitLong(inTurn(cast, 0, 1)) };
    const request = survey.requests[cast.from.before];
    if (verdict === 'wrong' || request === undefined || request.isInProcess) return { isTried: true };
    if (depth === 'quick') return { isTried: true, omittedCount: 1 };
    // The keys that it has seen may only be in its memory.
    const { statements } = observe(inTurn(cast, 0));
    const restart =
      statements.find((one) => !isPolling(one) && !isPassedOn(one, statements))?.host ?? request.server;
    const restarted = withSteps(waitLong(inTurn(cast, 0)), { restart }, { settle: 'long' });
    const schedule = withSteps(restarted, { start: 1 }, { settle: 'long' });
    const obstacle = findObstacle(observe(waitLong(inTurn(cast, 0))), observe(restarted), observe(schedule));
    if (obstacle !== undefined)
      return { isTried: true, notes: [`repeating ${request.route} after a restart, which ${obstacle}`] };
    yield { schedule, priority: PRIORITY.rest };
    return { isTried: true };
  },
  expect(schedule) {
    const without = (step: number): RaceSchedule => ({
      ...schedule,
      steps: schedule.steps.toSpliced(step, 1),
    });
    const restart = schedule.steps.findIndex((step) => 'restart' in step);
    return {
      label: 'retried',
      question: { kind: 'retry' },
      ...(restart < 0
        ? { references: [{ label: 'once', schedule: endLike(schedule, inTurn(schedule, 0)) }] }
        : // A key may expire in that time without any restart.
          { references: [{ label: 'once', schedule: without(-2) }, { schedule: without(restart) }] }),
    };
  },
  confirm: (schedule) => schedule,
  isFair: (schedule) => isInTurn(schedule) || hasRestart(schedule),
  formatTitle(schedule, [name], _run, { keyHeader } = {}) {
    const key = keyHeader
      ? ` with its ${keyHeader.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())}`
      : '';
    return `${name}, sent again${key}${hasRestart({ steps: [], ...schedule }) ? ' after a restart' : ''}`;
  },
};

function hasRestart(schedule: RaceSchedule): boolean {
  return hasVerbs(schedule, /^start settle long restart long start long$/);
}

/** Says why a repeat after a restart shows nothing, if so. */
function findObstacle(once: Observation, restarted: Observation, repeated: Observation): string | undefined {
  if (restarted.damage.length > 0) return 'fails';
  const rows = listLastingRows(once);
  if (rows.length > 0 && subtract(rows, listLastingRows(restarted)).length === rows.length)
    return 'erases its data';
  return [401, 403].includes(repeated.responses[1]?.status ?? 0) ? 'ends its session' : undefined;
}
