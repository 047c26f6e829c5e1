/** Repeats a request that leaves a transaction open. That is wrong if it keeps locks, or if they become more. */

import { inTurn } from '../../plan/race-schedule.ts';
import { isInTurn } from './fair-steps.ts';
import { PRIORITY, type Strategy, waitLong } from './strategy.ts';

const REPEATS = 5;

export const LEAKS: Strategy = {
  name: 'leak',
  kind: 'leak',
  plan: (requests) =>
    requests
      .filter(({ leavesTransaction }) => leavesTransaction)
      .map(({ index: request }) => ({
        priority: PRIORITY.cut,
        from: { before: request },
        actors: Array.from({ length: REPEATS }, () => ({ request })),
      })),
  *search(cast) {
    // Behind a lock that stays, each further request would hang.
    for (const count of [1, 2, REPEATS]) {
      const actors = cast.actors.slice(0, count);
      const { verdict } = yield { schedule: inTurn({ ...cast, actors }, ...actors.keys()) };
      if (verdict !== 'right') break;
    }
    return { isTried: true };
  },
  expect(schedule, { observe }) {
    const { damage } = observe(inTurn(schedule, ...schedule.actors.slice(0, 2).keys()));
    return {
      label: 'in turn',
      references: [],
      question: {
        kind: 'leak',
        maxOpenTransactions: damage.filter(({ kind }) => kind === 'open-transaction').length,
      },
    };
  },
  confirm: waitLong,
  isFair: isInTurn,
  formatTitle: ({ actors: { length } }, [name]) =>
    `${name}, ${length === 1 ? 'all by itself' : `sent ${length} times in turn`}`,
};
