import test from 'ava';
import { findRaces, type SearchOptions } from '../../../src/tester/race/find-races.ts';
import type { RaceTask, TaskOutcome, TaskResult } from '../../../src/tester/race/tasks.ts';

const REQUEST = {
  route: 'POST /add',
  summary: 'POST /add',
  status: 200,
  server: 1,
  original: 0,
  fields: ['name'],
  keyHeader: undefined,
  procedure: undefined,
  parameters: [],
  needs: [],
};
const PROFILE = {
  tables: { reads: [], writes: ['counts'], isUnknown: false },
  isWriter: true,
  isTemporary: false,
  rows: [],
  queried: [],
  jobs: [],
  dependents: [],
  fillsMemory: false,
  hasHiddenReads: false,
  shapes: [],
  switches: [],
  noise: { names: [], places: [] },
  logs: [],
  unseen: [],
  leavesTransaction: false,
};
const TRIAL = {
  state: { kind: 'done', isTried: true },
  findings: [],
  scheduleCount: 1,
  masked: [],
  logs: [],
  usedRules: [],
} as const;
const SURVEY = {
  requests: [REQUEST],
  stores: [{ name: 'db1', kind: 'postgres' as const }],
  unreadStores: [],
  logFiles: [],
  restless: [],
  hasPollers: false,
  services: [],
};
const RESULTS: Readonly<Record<RaceTask['kind'], TaskOutcome>> = {
  survey: { kind: 'survey', survey: SURVEY },
  profile: { kind: 'profile', profile: PROFILE },
  try: { kind: 'trial', trial: TRIAL },
  repeat: { kind: 'trial', trial: TRIAL },
};
/** The survey, a profile, an early pair, the same pair again, a cut, and a pair with a changed field. */
const TASK_COUNT = 6;
/** It is repeated in full, so its error leaves nothing untried. */
const EARLY_PAIR = 3;

/** Searches with an executor whose results `change` may replace. Tasks count from 1. */
async function search(
  change: (number: number, task: RaceTask) => TaskOutcome | undefined,
  only = {},
  more: Partial<SearchOptions> = {},
) {
  let count = 0;
  const run = async (task: RaceTask): Promise<TaskResult> => ({
    runCount: 1,
    ...(change(++count, task) ?? RESULTS[task.kind]),
  });
  const options = { only, budgetMs: 1_000_000, accepted: new Set<string>(), ...more };
  const { verdict, notTried, coverage } = await findRaces({
    ...options,
    executors: [{ run, close: () => {} }],
  });
  return { verdict, count, notTried, coverage };
}

test('a search passes only if none of its tasks has an error', async (t) => {
  t.like(await search(() => undefined), { verdict: 'passed', count: TASK_COUNT });
  for (let failing = 1; failing <= TASK_COUNT; failing += 1)
    t.like(await search((number) => (number === failing ? { kind: 'gap', error: 'no' } : undefined)), {
      verdict: failing === EARLY_PAIR ? 'passed' : 'undecided',
    });
});

test('a search in which no plan shows anything is no pass', async (t) =>
  t.like(
    await search((_, { kind }) =>
      kind === 'try'
        ? { kind: 'trial', trial: { ...TRIAL, state: { kind: 'done', isTried: false } } }
        : undefined,
    ),
    {
      verdict: 'undecided',
    },
  ));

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
      t.regex(result.notTried.join(), last < 2 ? /^all trials/ : /--time\nPOST \/add, (twice|cut off)/);
    }
  } finally {
    performance.now = now;
  }
});

test('a saved schedule that does not fit or no longer fails leads to the search', async (t) => {
  const steps = [{ start: 0 }, { start: 1 }, { settle: 'long' }];
  const schedule = { strategy: 'pair', from: { before: 0 }, actors: [{ request: 0 }, { request: 0 }], steps };
  for (const result of [{ kind: 'gap', error: 'no such statement' }, undefined] as const)
    t.like(await search((_, { kind }) => (kind === 'repeat' ? result : undefined), { schedule }), {
      // The saved schedule takes the place of the early pair.
      count: TASK_COUNT,
    });
});

test('a committed write that no reader sees is a gap', async (t) => {
  const { verdict, notTried } = await search((_, { kind }) =>
    kind === 'profile' ? { kind: 'profile', profile: { ...PROFILE, unseen: ['counts'] } } : undefined,
  );
  t.is(verdict, 'undecided');
  t.regex(notTried.join(), /accept the key: skip counts/);
});

test('trials that a cap or a secret rules out are counted', async (t) => {
  const requests = [
    { ...REQUEST, fields: [...'abcdef'] },
    { ...REQUEST, fields: [] },
    { ...REQUEST, fields: [] },
  ];
  const { coverage } = await search((number, { kind }) =>
    kind === 'survey'
      ? { kind: 'survey', survey: { ...SURVEY, requests } }
      : number === 2
        ? { kind: 'profile', profile: { ...PROFILE, dependents: [1] } }
        : undefined,
  );
  t.deepEqual(coverage?.dropped, { fields: 2, secret: 1, alike: 2 });
});

test('a parameter that chooses the statements names the operation', async (t) => {
  const { coverage } = await search((_, task) => {
    if (task.kind === 'survey')
      return { kind: 'survey', survey: { ...SURVEY, requests: [REQUEST, REQUEST] } };
    if (task.kind !== 'profile') return undefined;
    const action = ['like', 'vote'][task.index] ?? '';
    return {
      kind: 'profile',
      profile: {
        ...PROFILE,
        shapes: [action],
        switches: [
          ['language', 'en'],
          ['do', action],
        ],
      },
    };
  });
  t.deepEqual(
    coverage?.operations.map(({ name }) => name),
    ['POST /add#do=like', 'POST /add#do=vote'],
  );
});

test('the time limit does not wait for a running task', async (t) => {
  const executors = [{ run: () => new Promise<never>(() => {}), close: () => {} }];
  t.like(await findRaces({ executors, only: {}, accepted: new Set(), budgetMs: 5 }), {
    verdict: 'undecided',
  });
});

test('a suspect is tried before the other requests are measured, and repeated ones need a deeper search', async (t) => {
  const sketch = { shapes: 0, rows: [], readTables: [], isSuspect: false };
  const requests = [
    ...Array.from({ length: 5 }, () => ({ ...REQUEST, sketch })),
    { ...REQUEST, route: 'POST /take', sketch: { ...sketch, isSuspect: true } },
  ];
  for (const [depth, repeatedCount] of [
    ['quick', 4],
    ['default', 2],
    ['thorough', 0],
  ] as const) {
    const tasks: RaceTask[] = [];
    const { coverage } = await search(
      (_, task) => (tasks.push(task) === 1 ? { kind: 'survey', survey: { ...SURVEY, requests } } : undefined),
      {},
      { depth },
    );
    t.like(tasks.slice(1, 4), [{ index: 5 }, { kind: 'try' }, { index: 0 }]);
    t.like(coverage, { repeatedCount, isComplete: true });
  }
});

test('an operation that the settings name and the flow lacks is a gap', async (t) =>
  t.like(await search(() => undefined, {}, { settings: { repeated: ['POST /ad'] } }), {
    verdict: 'undecided',
  }));

test('what is not understood is a gap that can be accepted', async (t) => {
  const survey = { ...SURVEY, unclear: [{ name: 'db1', reason: 'its traffic cannot be decoded' }] };
  const change = (number: number) => (number === 1 ? ({ kind: 'survey', survey } as const) : undefined);
  t.like(await search(change), { verdict: 'undecided' });
  t.like(await search(change, {}, { accepted: new Set(['skip db1']) }), { verdict: 'passed' });
});
