import assert from 'node:assert/strict';
import test, { type ExecutionContext } from 'ava';
import type { SimulatedWorld } from '../../src/api/simulated-world.ts';
import { always, eventually, run, SimulationError, simulate, sometimes } from '../../src/entries/library.ts';
import type { Protocol } from '../../src/scenario/protocol.ts';
import { writeFiles } from '../systems/sandbox/globals/run-files.ts';
import { hermit } from './hermits.ts';
import { Replica } from './replica.ts';

test('a test asks nodes as a client, and time passes only while it waits', async (t) => {
  const times: number[] = [];
  const { runs } = await simulate({ protocol: Replica, seeds: 20 }, async ({ client, now, sleep }) => {
    await sleep(10);
    assert.deepEqual(await client.at(1).put('k', 'v'), { kind: 'ok', value: 'v' });
    times.push(now());
    await new Promise((resolve) => setTimeout(resolve, 1));
    times.push(now());
    assert.equal((await client.at(3).read('k')).value, 'v');
  });
  t.is(runs, 20);
  t.deepEqual([...new Set(times)], [16]);
});

test('a protocol that the test defines itself takes part, too', async (t) => {
  const protocol: Protocol = (node) => hermit(node);
  const { runs } = await simulate({ protocol, seeds: 2 }, async ({ client, sleep }) => {
    await sleep(5);
    assert.equal((await client.read('k')).kind, 'ok');
  });
  t.is(runs, 2);
});

test('two simulations at once leave each other alone', async (t) => {
  const times = async (pause: number): Promise<readonly number[]> => {
    const seen: number[] = [];
    await simulate({ protocol: Replica, faults: 'swarm', seeds: 5 }, async ({ client, now, sleep }) => {
      for (let turn = 0; turn < 5; turn += 1) {
        await client.put('k', `${turn}`);
        seen.push(now());
        await sleep(pause);
      }
    });
    return seen;
  };
  const alone = [await times(3), await times(50)];
  t.deepEqual(await Promise.all([times(3), times(50)]), alone);
});

test('what fails in a test is told with its seed, and can be run again without the test', async (t) => {
  const error = await t.throwsAsync(
    simulate(
      { title: 'Reads', protocol: Replica, seeds: [3, 9] },
      async ({ client, crash, restart, sleep }) => {
        await sleep(10);
        crash(2);
        await client.at(1).put('k', 'v');
        restart(2);
        assert.equal((await client.at(2).read('k')).value, 'v');
      },
    ),
    { instanceOf: SimulationError },
  );
  t.is(error.seed, 3);
  t.regex(
    error.message,
    /^Reads: failed with seed 3\n(.*\n)*.*n2 crashes\n(.*\n)*reproduce: the same test with the option seeds: \[3, 3\]$/,
  );
  t.true(error.cause instanceof assert.AssertionError);
  const again = await run({ ...error.scenario, expect: { register: 'linearizable' } }, { seed: 3 });
  t.false(again.passed);
  t.deepEqual(
    again.history().map(({ type }) => type),
    ['invoke', 'ok', 'invoke', 'ok'],
  );
});

test('a failed assertion is reported with its line, and what clients did with it, whatever a swarm does', async (t) => {
  const error = await t.throwsAsync(
    simulate({ protocol: Replica, faults: 'swarm', seeds: 3 }, async ({ client, sleep }) => {
      await sleep(2_500);
      await client.at(1).put('k', 'v');
      assert.fail('so it is');
    }),
  );
  t.regex(error.message, /\nso it is\nat .*simulate\.test\.ts:\d+:\d+\n/);
  t.regex(error.message, /calls n1: put k/);
});

test('the scenario of a run that the protocol ended fails in the same way', async (t) => {
  const folder = writeFiles(t, {
    'thrower.ts': `export default (node) => ({
  requested() { node.note('asked'); throw new Error('no more'); },
});\n`,
  });
  const error = await t.throwsAsync(
    simulate({ protocol: 'thrower.ts', folder, seeds: 1 }, async ({ client, sleep }) => {
      await sleep(20);
      await client.at(2).read('k');
    }),
    { instanceOf: SimulationError },
  );
  t.regex(error.message, /node 2, tick \d+: no more \(.*\nwhat happened last:\n(.*\n)*.*calls n2/);
  await t.throwsAsync(run(error.scenario, { folder }), { message: /no more/ });
});

/** Shrinking has a budget of real time, in which a busy machine would get nowhere. */
function stopClock(t: ExecutionContext): void {
  const now = performance.now();
  performance.now = () => now;
  t.teardown(() => void Reflect.deleteProperty(performance, 'now'));
}

test.serial(
  'checks judge what the clients of a test saw, and tell the smallest run that fails',
  async (t) => {
    stopClock(t);
    const error = await t.throwsAsync(
      simulate(
        { nodes: 5, protocol: Replica, faults: 'swarm', seeds: 50, expect: { register: 'linearizable' } },
        async ({ client, sleep }) => {
          const walk = async (name: string): Promise<void> => {
            for (let turn = 0; turn < 20; turn += 1) {
              await client.put('k', `${name}${turn}`);
              await sleep(30);
              await client.read('k');
            }
          };
          await Promise.all([walk('a'), walk('b')]);
        },
      ),
      { instanceOf: SimulationError },
    );
    t.regex(error.message, /register: not linearizable/);
    t.regex(error.message, /the smallest scenario that fails in the same way/);
  },
);

test('a failure says who was cut off from whom, and nothing of what was sound', async (t) => {
  const error = await t.throwsAsync(
    simulate({ protocol: Replica, seeds: 1 }, async ({ heal, partition, sleep }) => {
      await sleep(10);
      partition([1]);
      await sleep(10);
      heal();
      await sleep(10);
      partition([2], [1, 3]);
      await sleep(10);
      throw new Error('look');
    }),
  );
  t.is(
    error?.message.replace(/ +/g, ' ').replace(/:\d+:\d+$/m, ''),
    `A simulated cluster: failed with seed 1
look
at test/api/simulate.test.ts
what happened last:
 0 n1 starts
 0 n2 starts
 0 n3 starts
 10 from now on: n1 cut off from n2 and n3
 20 everything is healed
 30 from now on: n2 cut off from n1 and n3
reproduce: the same test with the option seeds: [1, 1]`,
  );
});

test.serial(
  'a failure of a check shows the smallest scenario with its title, and one way to reproduce it',
  async (t) => {
    stopClock(t);
    const error = await t.throwsAsync(
      simulate(
        { title: 'Two writers', protocol: Replica, seeds: 1, expect: { register: 'linearizable' } },
        async ({ client, sleep }) => {
          await sleep(10);
          await Promise.all([client.at(1).put('k', 'a'), client.at(2).put('k', 'b')]);
          for (const node of [1, 2, 3]) await client.at(node).read('k');
        },
      ),
    );
    const { message = '' } = error ?? {};
    t.regex(message, /^the smallest scenario that fails in the same way:\n {2}title: Two writers$/m);
    t.is(message.match(/reproduce/g)?.length, 1);
    t.notRegex(message, /what happened last/);
  },
);

test('a test claims what every run must keep, what some must reach, and what comes true in time', async (t) => {
  const simulateWith = (act: (world: SimulatedWorld) => unknown) =>
    simulate({ protocol: Replica, seeds: 3 }, act);
  let isDone = false;
  const { runs } = await simulateWith(async ({ seed, sleep }) => {
    eventually('it is done', () => isDone);
    await sleep(5);
    if (seed === 2) sometimes('the second');
    // sometimes('a comment')
    isDone = 'sometimes("a text")'.length > 0;
    await sleep(1);
    isDone = false;
  });
  t.is(runs, 3);
  await t.throwsAsync(
    simulateWith(({ seed }) => {
      if (seed === 4) sometimes('the fourth');
    }),
    { message: 'no run reached sometimes: the fourth' },
  );
  await t.throwsAsync(
    simulateWith(async ({ sleep }) => {
      eventually('it ends', () => false);
      await sleep(5);
    }),
    { message: /failed with seed 1\neventually it ends: the condition never became true\n/ },
  );
  await t.throwsAsync(
    simulateWith(({ seed }) => always('it is the first', seed === 1)),
    { message: /failed with seed 2\nalways it is the first: the condition is false\n/ },
  );
});

test('claims of code that runs in production do nothing', (t) => {
  t.notThrows(() => {
    always('this is so', false);
    sometimes('it comes by');
    eventually('it ends', () => false);
  });
});

/** What is wrong → the options and what the test does, and what is said. */
const MISTAKES: readonly (readonly [
  string,
  (...words: never[]) => unknown,
  RegExp,
  Readonly<Record<string, unknown>>?,
])[] = [
  [
    'a misspelt option',
    () => {},
    /no option node \(did you mean nodes\?\); allowed: nodes, .*seeds/,
    { node: 3 },
  ],
  ['one seed', () => {}, /no option seed \(did you mean seeds\?\)/, { seed: 3 }],
  ['faults of one word', () => {}, /faults are "swarms"; allowed: .*"swarm"/, { faults: 'swarms' }],
  ['a missing file', () => {}, /nobody\.ts: no such file/, { protocol: 'nobody.ts' }],
  ['an object as protocol', () => {}, /protocol is an object; allowed: a function/, { protocol: new Map() }],
  [
    'a number as value',
    ({ client }: SimulatedWorld) => client.put('k', 5 as never),
    /put: value is 5; allowed/,
  ],
  [
    'no time to sleep',
    ({ sleep }: SimulatedWorld) => sleep(undefined as never),
    /sleep is undefined; allowed/,
  ],
  [
    'nodes that are no group',
    ({ partition }: SimulatedWorld) => partition(1 as never),
    /group .* is 1; allowed/,
  ],
  ['a node on both sides', ({ partition }: SimulatedWorld) => partition([1], [1]), /node 1 is in two groups/],
  [
    'a partition of nobody',
    ({ partition }: SimulatedWorld) => partition([1, 2, 3]),
    /all nodes in one group/,
  ],
  [
    'a node by a name that none has',
    ({ crash }: SimulatedWorld) => crash('n9' as never),
    /no node "n9"; allowed: 1, 2, 3/,
  ],
  [
    'a condition that comes before its name',
    () => always((1 > 2) as never, 'one is more' as never),
    /always\(false, …\): the first argument is the name/,
  ],
  [
    'a function as condition',
    () => always('it holds', (() => false) as never),
    /always it holds: the condition is a function; allowed: its result/,
  ],
  [
    'a promise as condition',
    () => always('it holds', Promise.resolve(false) as never),
    /always it holds: the condition is a promise; .* await it first/,
  ],
  [
    'a condition that is not evaluated again',
    () => eventually('it holds', false as never),
    /eventually it holds: the condition is false; allowed: a function/,
  ],
  [
    'a condition that is true too late',
    () => eventually('it holds', (async () => false) as never),
    /eventually it holds: the condition is a promise; .* await it first/,
  ],
  [
    'a request that nobody awaits',
    ({ client }: SimulatedWorld) => void client.read('k'),
    /await client\.read/,
  ],
];

for (const [what, act, message, options = {}] of MISTAKES)
  test(`a test is told what is wrong with ${what}`, async (t) => {
    await t.throwsAsync(
      async () => simulate({ protocol: Replica, seeds: 1, ...options }, act as () => unknown),
      { message },
    );
  });

test('a cluster whose test is over refuses requests', async (t) => {
  const worlds: SimulatedWorld[] = [];
  await simulate({ protocol: Replica, seeds: 1 }, (world) => void worlds.push(world));
  await t.throwsAsync(async () => worlds[0]?.client.read('k'), {
    message: /after its test had returned; an await/,
  });
});

test('what never comes true until the test is over fails its run, whatever else is expected', async (t) => {
  const folder = writeFiles(t, {
    'patient.ts': `import { eventually } from 'orrery-sim';
export default () => {
  let isUp = false;
  setTimeout(() => { isUp = true; }, 20);
  eventually('it is up', () => isUp);
  return {};
};\n`,
  });
  const simulateFor = (ticks: number, expect = {}) =>
    simulate({ protocol: 'patient.ts', folder, seeds: 2, expect }, ({ sleep }) => sleep(ticks));
  t.is((await simulateFor(30)).runs, 2);
  for (const expect of [{}, { agreement: 'holds' }] as const) {
    const error = await t.throwsAsync(simulateFor(10, expect), { instanceOf: SimulationError });
    t.regex(
      error.message,
      /failed with seed 1\nnode 1, tick \d+: eventually it is up: the condition never became true/,
    );
  }
});
