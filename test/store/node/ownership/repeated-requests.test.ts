import test from 'ava';
import { listAdoptedEpochs } from './adopted-epochs.ts';

/** Runs four nodes under these faults, and returns the epochs of n1, such as `1,2,3 to 1,2,3,4`. */
function listEpochs(faults: readonly string[], seed: number): readonly string[] {
  const text = `title: t
cluster: { nodes: 4 }
settings: { joinPatienceTicks: 100000, stabilizeDelayTicks: 400 }
network: { latency: { min: 1, max: 8 } }
faults: [{ at: 300, operation: { put: k, value: v } }, ${faults.map((fault) => `{ ${fault} }`).join(', ')}]
end: 2500`;
  return listAdoptedEpochs(text, seed);
}

const JOIN = 'at: 700, join: n4';
const CRASH = 'at: 700, crash: n4';
const [THREE, JOINING, FOUR, LEAVING] = ['1,2,3', '1,2,3 to 1,2,3,4', '1,2,3,4', '1,2,3,4 to 1,2,3'];

/** For each request: what precedes it, and the epochs that result however often it is sent. */
const REQUESTS: Readonly<Record<string, readonly [readonly string[], readonly string[]]>> = {
  'change: go-on': [[JOIN], [THREE, JOINING, FOUR]],
  'change: halt': [[JOIN], [THREE, JOINING, JOINING]],
  'change: cancel': [[JOIN], [THREE, JOINING, THREE]],
  'leave: n4': [[], [FOUR, LEAVING, THREE]],
  'dismiss: n4': [[CRASH], [FOUR, LEAVING, THREE]],
  'dismiss: n4, lost: true': [[CRASH], [FOUR, LEAVING, THREE]],
};

const repeat = (request: string, from: number, count: number) =>
  Array.from({ length: count }, (_, index) => `at: ${from + 25 * index}, ${request}`);

for (const [request, [before, epochs]] of Object.entries(REQUESTS))
  test(`${request} has the same effect once and forty times`, (t) => {
    for (const count of [1, 40])
      t.deepEqual(listEpochs([...before, ...repeat(request, 900, count)], 1), epochs);
  });

test('a halted change is resumed once, however often go-on is sent', (t) => {
  const faults = [JOIN, 'at: 900, change: halt', ...repeat('change: go-on', 1_000, 40)];
  t.deepEqual(listEpochs(faults, 1), [THREE, JOINING, JOINING, JOINING, FOUR]);
});

test('of halt and go-on the later one counts, whichever nodes get them', (t) => {
  for (let seed = 1; seed <= 4; seed += 1) {
    const alternating = ['at: 900, change: go-on', 'at: 1000, change: halt'];
    t.is(listEpochs([JOIN, ...alternating], seed).at(-1), JOINING);
    t.is(listEpochs([JOIN, ...alternating, 'at: 1000, change: go-on'], seed).at(-1), FOUR);
  }
});
