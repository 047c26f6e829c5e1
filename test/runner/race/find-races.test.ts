import test from 'ava';
import { findRaces } from '../../../src/runner/race/find-races.ts';
import type { RaceTask, TaskResult } from '../../../src/runner/race/tasks.ts';

const REQUEST = { route: 'POST /add', summary: 'POST /add', status: 200, fields: ['name'], hasKey: false };
const RESULTS: Readonly<Record<RaceTask['kind'], Partial<TaskResult>>> = {
  survey: { survey: { requests: [REQUEST], stores: ['db1'], unreadStores: [], restless: [] } },
  generated: { generatedColumns: [] },
  profile: { profile: { reads: [], writes: ['counts'] } },
  try: { isTried: true },
};
/** The survey, the generated columns, a profile, a pair, a cut, and a pair with a changed field. */
const TASK_COUNT = 6;

/** Searches with an executor whose results `change` may replace. Tasks count from 1. */
async function search(change: (number: number, task: RaceTask) => Partial<TaskResult> | undefined) {
  let count = 0;
  const run = async (task: RaceTask): Promise<TaskResult> => ({
    trialCount: 1,
    ...(change(++count, task) ?? RESULTS[task.kind]),
  });
  const options = { only: {}, budgetMs: 1_000_000, accepted: new Set<string>() };
  const { verdict, notTried } = await findRaces({ ...options, executors: [{ run, close: () => {} }] });
  return { verdict, count, notTried };
}

test('a search passes only if none of its tasks has an error', async (t) => {
  t.like(await search(() => undefined), { verdict: 'passed', count: TASK_COUNT });
  for (let failing = 1; failing <= TASK_COUNT; failing += 1)
    t.like(await search((number) => (number === failing ? { error: 'no' } : undefined)), {
      verdict: 'undecided',
    });
});

test('a search in which no plan shows anything is no pass', async (t) =>
  t.like(await search((_, { kind }) => (kind === 'try' ? { isTried: false } : undefined)), {
    verdict: 'undecided',
  }));

test.serial('a search is no pass wherever its time ends before the last task', async (t) => {
  const now = performance.now;
  try {
    for (let last = 1; last < TASK_COUNT; last += 1) {
      let time = 0;
      performance.now = () => time;
      const result = await search((number) => {
        if (number === last) time = Infinity;
        return undefined;
      });
      t.like(result, { verdict: 'undecided', count: last });
      t.regex(result.notTried.join(), last < 3 ? /^all trials/ : /--time\nPOST \/add, (twice|cut off)/);
    }
  } finally {
    performance.now = now;
  }
});
