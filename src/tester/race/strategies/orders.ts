/** The owner says that some operations may arrive in either order, as the events of a webhook do. */

import { inTurn } from '../../plan/race-schedule.ts';
import { isRefused } from '../check/observation.ts';
import { isNamed } from '../operations.ts';
import { shareRow } from '../rows.ts';
import { isInTurn } from './fair-steps.ts';
import { endLike, PRIORITY, type Strategy, waitLong } from './strategy.ts';

export const ORDERS: Strategy = {
  name: 'order',
  kind: 'order',
  plan(requests, { unordered = [] }) {
    const named = requests.filter((request) => unordered.some((name) => isNamed(request, name)));
    return named.flatMap(({ index: first, dependents, rows }, position) => {
      const later = named.slice(position + 1);
      // The events of other objects may come in between.
      const related = later.find((other) => shareRow(rows, other.rows));
      return later
        .filter((other) => other === later[0] || other === related)
        .map(({ index: second }) => ({
          priority: PRIORITY.cut,
          from: { before: first },
          actors: [{ request: first }, { request: second }, { request: second }],
          droppedFor: dependents.includes(second) ? 'secret' : undefined,
        }));
    });
  },
  *search(cast, { observe }) {
    // A sender repeats what is refused.
    const isRepeated = isRefused(observe(inTurn(cast, 1)).responses[1]?.status);
    yield {
      schedule: isRepeated
        ? inTurn(cast, 1, 0, 2)
        : inTurn({ ...cast, actors: cast.actors.slice(0, 2) }, 1, 0),
    };
    return { isTried: true };
  },
  expect: (schedule) => ({
    label: 'reversed',
    question: { kind: 'order' },
    references: [{ label: 'in order', schedule: endLike(schedule, inTurn(schedule, 0, 1)) }],
  }),
  confirm: waitLong,
  isFair: (schedule) => schedule.actors.length > 1 && isInTurn(schedule),
  formatTitle: (_, [first, second]) => `${first}, arriving after ${second}`,
};
