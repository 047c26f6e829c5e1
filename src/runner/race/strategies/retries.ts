/** A request with an Idempotency-Key, or a delivery, must take effect once. The application cannot tell that a response was lost. */

import { inTurn } from '../../../sim/scenario/race-schedule.ts';
import { isNamed } from '../operations.ts';
import { isInTurn } from './fair-steps.ts';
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
  *search(cast) {
    yield { schedule: waitLong(inTurn(cast, 0, 1)) };
    return { isTried: true };
  },
  expect: (schedule) => ({
    label: 'retried',
    references: [{ label: 'once', schedule: endLike(schedule, inTurn(schedule, 0)) }],
  }),
  confirm: (schedule) => schedule,
  isFair: isInTurn,
  formatTitle: (_, [name], _run, { keyHeader } = {}) =>
    `${name}, sent again${keyHeader ? ` with its ${keyHeader.replace(/\b[a-z]/g, (letter) => letter.toUpperCase())}` : ''}`,
};
