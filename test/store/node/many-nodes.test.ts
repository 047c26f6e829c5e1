import test from 'ava';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { DRILL } from '../../../src/store/node/profiles.ts';
import { getCycleTicks } from '../../../src/store/node/repair/comparison-cycle.ts';
import { listRemarks } from '../../../src/store/simulated/idle-settings.ts';
import { measureIdleTraffic, observeScenario, SERVER_TASKS } from './observe-scenario.ts';

const NODES = 28;
const CLUSTER = `cluster: { nodes: ${NODES}, tokens: 4, starts: 0 }`;
const INTERVAL = DRILL.antiEntropyIntervalTicks;
const CYCLE = getCycleTicks(DRILL, NODES - 1);

/** Returns the ticks of the notes of one kind. */
function listNoteTicks(text: string, kind: string): readonly number[] {
  const found: number[] = [];
  observeScenario(text, (event) => {
    if (event.kind === 'noted' && event.note.kind === kind) found.push(event.tick);
  });
  return found;
}

test('an idle node with all the tasks of a real one sends no more among 40 nodes than among 20', (t) => {
  const [few, many] = [measureIdleTraffic(20, SERVER_TASKS), measureIdleTraffic(40, SERVER_TASKS)];
  t.true(many.messages < 1.1 * few.messages, `${many.messages} against ${few.messages}`);
  t.true(many.bytes < 1.1 * few.bytes, `${many.bytes} against ${few.bytes}`);
});

for (const [settings, peerCount] of [
  ['', 9],
  [`antiEntropyIntervalTicks: ${INTERVAL}`, NODES - 1],
] as const)
  test(`with the settings { ${settings} }, a node compares with ${peerCount} peers in an interval`, (t) => {
    const peers = new Set<number>();
    observeScenario(`${CLUSTER}\nsettings: { ${settings} }\nend: ${2 * INTERVAL - 4}`, (event) => {
      if (event.kind === 'sent' && event.message.kind === 'compare' && event.node === 1) peers.add(event.to);
    });
    t.is(peers.size, peerCount);
  });

test('a node that has lost entries recovers as fast as with a cycle of one interval', (t) => {
  const [stretched = Infinity, stated = 0] = ['', `, antiEntropyIntervalTicks: ${INTERVAL}`].map(
    (setting) =>
      listNoteTicks(
        `${CLUSTER}\nsettings: { bootLikeServer: on${setting} }\nworkload: { clients: 2, keys: 40, operations: 60, start: 200 }
faults: [{ at: 600, crash: n3 }, { at: 600, restart: n3, disk: { older: 400 } }]\nend: 1400`,
        'losses-relearned',
      )[0],
  );
  t.true(stretched <= stated + 20, `${stretched} against ${stated}`);
});

test('the replicas of a key purge its tombstone after two cycles, although most peers share no key with them', (t) => {
  const purgedAt = listNoteTicks(
    `${CLUSTER}\nsettings: { hintLifeTicks: 600 }
faults: [{ at: 300, operation: { put: plum, value: red } }, { at: 400, operation: { delete: plum } }]\nend: ${400 + 5 * CYCLE}`,
    'tombstone-purged',
  );
  t.is(purgedAt.length, 3);
  t.true(Math.min(...purgedAt) > 400 + 2 * CYCLE);
});

test('a replica that has missed writes has them within an interval of its return', (t) => {
  const storedAt: number[] = [];
  const text = `${CLUSTER}\nsettings: { hintLifeTicks: 0 }
workload: { clients: 4, keys: 200, operations: 240, reads: 0%, start: 450, think: 1, coordinator: one }
faults: [{ at: 400, crash: n9, until: 2000 }]\nend: ${2_000 + 2 * CYCLE}`;
  observeScenario(text, (event) => {
    if (event.kind === 'sent' && event.message.kind === 'store' && event.to === 9) storedAt.push(event.tick);
  });
  t.true(storedAt.length > 0);
  t.true(Math.max(...storedAt) < 2_000 + INTERVAL, `${storedAt}`);
});

function build(text: string) {
  return readScenarioFile(`title: t\nheal: 100\n${text}`, 'many.yaml').build(1);
}

test('the default time to converge grows with the cycle, if the replicas must become equal', (t) => {
  const expect = 'expect: { convergence: holds }';
  const texts = [
    `${CLUSTER}\n${expect}`,
    `cluster: { nodes: 10 }\n${expect}`,
    `${CLUSTER}\n${expect}\nsettings: { antiEntropyIntervalTicks: 300 }`,
    CLUSTER,
  ];
  t.deepEqual(
    texts.map((text) => [build(text).heal?.convergeTicks, listRemarks(build(text)).length]),
    [
      [3_000, 0],
      [1_000, 0],
      [1_000, 0],
      [1_000, 0],
    ],
  );
});

test('a time to converge that is shorter than a cycle gets a note', (t) => {
  t.deepEqual(listRemarks(build(`${CLUSTER}\nconverge: 1000\nexpect: { convergence: holds }`)), [
    'anti-entropy takes 891 ticks among 28 nodes, so replicas may still differ at the end; raise converge, or set antiEntropyIntervalTicks',
  ]);
});
