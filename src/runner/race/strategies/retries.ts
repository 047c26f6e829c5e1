/** A request with an Idempotency-Key must take effect once. The application cannot tell that a response was lost. */
import { inTurn } from '../../../sim/scenario/race-schedule.ts';
import { endLike, PRIORITY, type Strategy, waitLong } from './strategy.ts';

export const RETRIES: Strategy = {
  name: 'retry',
  kind: 'retry',
  plan: (requests) =>
    requests
      .filter(({ isWriter, hasKey }) => isWriter && hasKey)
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
  formatTitle: (_, [name]) => `${name}, sent again with its Idempotency-Key`,
};
