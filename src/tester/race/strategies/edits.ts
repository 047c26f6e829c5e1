/** A write that sends back what a GET has returned is one action with that GET. Another write comes between the two. */

import { inTurn } from '../../plan/race-schedule.ts';
import { listVersions } from '../check/edits.ts';
import { shareRow } from '../rows.ts';
import { isInTurn } from './fair-steps.ts';
import { MAX_VARIED_FIELDS } from './pairs.ts';
import { endLike, PRIORITY, type Strategy, waitLong } from './strategy.ts';

export const EDITS: Strategy = {
  name: 'edit',
  kind: 'race',
  plan: (requests) =>
    requests
      .filter(({ echo, rows }) => echo !== undefined && rows.some(({ use }) => use === 'write'))
      .flatMap(({ index: request, fields, rows, dependents }) =>
        [
          ...fields.slice(0, MAX_VARIED_FIELDS).map((field) => ({ request, field })),
          ...requests.flatMap(({ index, rows: others }) =>
            index !== request &&
            !dependents.includes(index) &&
            shareRow(
              rows,
              others.filter(({ use }) => use === 'write'),
            )
              ? [{ request: index }]
              : [],
          ),
        ].map((other) => ({
          priority: PRIORITY.row,
          from: { before: request },
          actors: [{ request }, other],
        })),
      ),
  *search(cast) {
    yield { schedule: inTurn(cast, 1, 0) };
    return { isTried: true };
  },
  expect(schedule, { observe, survey }) {
    const { fields = [], hasEtag = false } = survey.requests[schedule.actors[0]?.request ?? 0]?.echo ?? {};
    const versions = listVersions(observe(inTurn(schedule, 0)), fields);
    return {
      label: 'B, then A',
      question: { kind: 'edit', versions, isGuarded: hasEtag || versions.length > 0 },
      references: [{ label: 'B alone', schedule: endLike(schedule, inTurn(schedule, 1)) }],
    };
  },
  confirm: waitLong,
  // From an earlier state, the version that the request sends would be one of the future.
  isFair: (schedule) =>
    isInTurn(schedule) &&
    schedule.from.before === schedule.actors[0]?.request &&
    schedule.steps.find((step) => 'start' in step)?.start === 1,
  formatTitle: ({ actors: [, other] }, [first, second]) =>
    `${first}, with ${other?.field === undefined ? second : `an edit of ${other.field}`} between its GET and itself`,
};
