/** A cache in a process's memory cannot be read. So a request that fills one is raced with a write, and then sent again. */

import { inTurn, type RaceSchedule, type RaceStep, withSteps } from '../../plan/race-schedule.ts';
import { mayConflict } from '../check/observation.ts';
import { isFairOverlap } from './fair-steps.ts';
import { getHoldMs, holdBeside } from './hold.ts';
import { isPolling } from './hold-points.ts';
import { PRIORITY, type Strategy, waitLong } from './strategy.ts';

const WITNESS = 2;
const ASK_AGAIN: readonly RaceStep[] = [{ start: WITNESS }, { settle: 'short' }];
const MINUTES: readonly RaceStep[] = Array.from({ length: 4 }, () => ({ settle: 'long' }));

export const CACHES: Strategy = {
  name: 'cache',
  kind: 'race',
  plan: (requests) =>
    requests
      .filter(({ fillsMemory }) => fillsMemory)
      .flatMap((reader) =>
        requests
          .filter(
            ({ isWriter, tables, index }) =>
              isWriter && mayConflict(tables, reader.tables) && !reader.dependents.includes(index),
          )
          .map((writer) => ({
            priority: PRIORITY.table,
            from: { before: reader.index },
            actors: [reader, writer, reader].map(({ index }) => ({ request: index })),
          })),
      ),
  *search(cast, { observe }) {
    const writer = observe(inTurn(cast, 1));
    for (const [position, read] of observe(inTurn(cast, 0)).statements.entries()) {
      if (
        isPolling(read) ||
        !read.isAwaited ||
        !writer.statements.some(({ tables }) => mayConflict(tables, read.tables))
      )
        continue;
      const race = { ...cast, steps: holdBeside(position, getHoldMs(writer)) };
      if ((yield { schedule: withSteps(race, ...ASK_AGAIN) }).verdict === 'right') continue;
      yield { schedule: withSteps(race, ...MINUTES, ...ASK_AGAIN) };
      break;
    }
    return { isTried: true };
  },
  expect(schedule) {
    const rest = schedule.steps.slice(schedule.steps.findIndex((step) => 'settle' in step) + 1);
    const serial = (...order: readonly number[]): RaceSchedule =>
      withSteps(inTurn(schedule, ...order), ...rest);
    const references = [
      { label: 'A, then B', schedule: serial(0, 1) },
      { label: 'B, then A', schedule: serial(1, 0) },
    ];
    return { label: 'at once', references, question: { kind: 'witness', actor: WITNESS } };
  },
  confirm: waitLong,
  isFair: isFairOverlap,
  formatTitle: (_, [reader, writer]) => `${reader}, beside ${writer}, and then again`,
};
