import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { chooseRowToExplain, recordRun } from '../../../src/runner/explain/recording.ts';
import { explainFailure, type Story } from '../../../src/runner/explain/story.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { createScenario } from '../run/drills.ts';
import { staleRead } from './counterexample.ts';

function explainScenario(scenario: Scenario): Story {
  const recording = recordRun(scenario);
  const row = must(chooseRowToExplain(recording.judged), 'a broken row');
  return explainFailure(recording, row, must(row.witness, 'a witness'));
}

test('the explanation of a stale read names three operations and the late copy', (t) => {
  const { lines, conditions, checker } = explainScenario(staleRead());
  const text = lines.map((line) => line.text).join('\n');
  t.is(checker, 'register');
  t.regex(text, /n1: put k = 'new' \(operation 1\)/);
  t.regex(text, /n1: read k \(operation 2\)/);
  t.regex(text, /n2: read k \(operation 3\)/);
  t.regex(
    text,
    /n2 still answers 'old': the copy of 'new' that n1 sent it at tick 650 arrives only at tick 850/,
  );
  t.regex(text, /n1 .*replies to the scenario: 'new'/);
  t.regex(text, /n2 .*replies to the scenario: 'old'/);
  t.regex(text, /so operation 3, sent after operation 2 had shown 'new'/);
  t.regex(conditions.join('\n'), /readWriteBack = off/);
  t.notRegex(text, /gossip/);
});

test('lines of an explanation are in order, and with read repair there is no failure', (t) => {
  const { lines } = explainScenario(staleRead());
  t.deepEqual(
    lines.map(({ eventIndex }) => eventIndex),
    lines.map(({ eventIndex }) => eventIndex).sort((a, b) => a - b),
  );
  const sound = recordRun({ ...staleRead(), settings: { readWriteBack: true } });
  t.is(chooseRowToExplain(sound.judged), undefined);
});

test('the explanation of a lost write names the crashes that lost disks', (t) => {
  const { lines, why } = explainScenario(
    createScenario({
      hosts: 3,
      workload: { operations: 10, keys: 1, clients: 1, reads: { numerator: 0, denominator: 1 } },
      actions: [1, 2, 3].map((number) => ({
        ...{ at: 2000 + number, kind: 'restart', hosts: { kind: 'numbers', numbers: [number] } },
        disk: { kind: 'lost' },
      })),
      end: 5000,
      expectations: [{ checker: 'acknowledged-writes', wanted: 'holds' }],
    }),
  );
  const text = lines.map((line) => line.text).join('\n');
  t.regex(why, /no live replica holds the key/);
  for (const node of ['n1', 'n2', 'n3'])
    t.regex(text, new RegExp(`${node} crashes\n(.*\n)?${node} comes back with an empty disk`));
  t.regex(text, /at the end, no live node holds k0/);
});

test('the explanation of a false removal names the last heartbeat that arrived', (t) => {
  const scenario = createScenario({
    hosts: 3,
    workload: { operations: 1 },
    seed: 3,
    // Nobody suspects that a node whose gossip is only late is down: the settings are too impatient for this network.
    latency: { kind: 'uniform', min: 60, max: 260 },
    settings: {
      suspectBySending: false,
      suspectAfterTicks: 40,
      removeAfterTicks: 150,
    } as Scenario['settings'],
    end: 3000,
    expectations: [{ checker: 'detector-accuracy', wanted: 'holds' }],
  });
  const { lines, checker } = explainScenario(scenario);
  const text = lines.map((line) => line.text).join('\n');
  t.is(checker, 'detector-accuracy');
  t.regex(text, /the last heartbeat of n\d that reaches n\d/);
  t.regex(text, /n\d removes n\d \(TREMOVE has passed since its last heartbeat\)/);
});

/** Explains the failure of a scenario file, one step a line. */
function explainFile(yaml: string): string {
  return explainScenario(readScenarioFile(yaml, 'a.yaml').build())
    .lines.map(({ text }) => text)
    .join('\n');
}

test('an explanation says on disk only if replicas waited for the disk', (t) => {
  const text = explainFile(`title: Acknowledged too early
cluster: { nodes: 3 }
settings: { acknowledgeDurable: off }
faults:
  - { at: 400, disk: { host: all, slow: 20 }, until: 600 }
  - { at: 500, operation: { put: k, value: new, by: n1 } }
  - { at: 510, crash: all, until: 530 }
heal: 700
converge: 300
expect: { acknowledged-writes: holds }
`);
  t.regex(text, /n1, n\d and n\d acknowledge 'new' without waiting for the disk to have it/);
  t.notRegex(text, /on disk/);
});

test('an explanation names promised and accepted ballots, and refusals because of a higher one', (t) => {
  const text = explainFile(`title: A promise is forgotten
cluster: { nodes: 3, consistency: cas }
settings: { agreedRing: off, vouchForWhole: off, ballotPatienceTicks: 1000, operationTimeoutTicks: 2000 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 500, operation: { cas: k, from: null, value: mine, by: n1 } }
  - { at: 501, latency: { min: 100, max: 100 }, from: n1, to: [n2, n3], until: 555 }
  - { at: 520, operation: { cas: k, from: null, value: yours, by: n3 } }
  - { at: 560, disk: { host: n2, rot: 1 } }
  - { at: 561, crash: n2, until: 565 }
heal: 1000
converge: 700
expect: { register: linearizable }
`);
  t.regex(text, /n1 asks the replicas .* to promise ballot 500@n1\.1/);
  t.regex(text, /n1, n2 and n3 promise ballot 500@n1\.1, holding no value/);
  t.regex(text, /n1 asks the replicas to accept 'mine' under ballot 500@n1\.1/);
  t.regex(text, /n3 refuses 'mine': it has promised, or holds, the higher 520@n3\.1/);
  t.regex(text, /n1 has the acknowledgement of itself and n2 and replies to the scenario: 'mine' ok/);
  t.notRegex(text, /sends it to the replicas/);
});

test('an explanation names removed members if the replicas changed because of them', (t) => {
  const text = explainFile(`title: Whoever is away stays a replica
cluster: { nodes: 5 }
settings: { agreedRing: off, antiEntropyIntervalTicks: 0 }
faults:
  - { at: 450, operation: { put: k, value: old, by: n1 } }
  - { at: 470, loss: 100%, to: n2, until: 515 }
  - { at: 475, operation: { put: k, value: new, by: n1 } }
  - { at: 520, crash: [n1, n3] }
  - { at: 1000, operation: { read: k, by: n2 } }
heal: 1200
converge: 1000
expect: { register: linearizable }
`);
  for (const node of ['n1', 'n3'])
    t.true(text.includes(`n2 removes ${node} from its members, and so from the replicas of k`), text);
});

test('the explanation of a read at level one names a single replica and no quorum', (t) => {
  const { lines, conditions } = explainScenario(
    readScenarioFile(
      `title: A paused node answers from its own copy
cluster: { nodes: 3, consistency: one }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: k, value: old, by: n1 } }
  - { at: 500, loss: 100%, to: n3, until: 600 }
  - { at: 550, operation: { put: k, value: new, by: n1 } }
  - { at: 590, operation: { read: k, by: n3 } }
heal: 700
converge: 700
expect: { register: linearizable }
`,
      'a.yaml',
    ).build(),
  );
  const text = lines.map((line) => line.text).join('\n');
  t.regex(text, /n3: read k \(operation 2\); n3 asks itself\n/);
  t.regex(text, /operation 2, sent after operation 1 had written 'new', returns an older value/);
  t.regex(conditions.join('\n'), /^N = 3 replicas; .*\nlevel one: a single replica decides/);
});

test('an explanation lists active faults of its hosts at the start', (t) => {
  const { conditions } = explainScenario(
    readScenarioFile(
      `title: Hosts in trouble
settings: { removeAfterTicks: 100000, suspectAfterTicks: 100000 }
cluster: { nodes: 4, replicas: 3 }
faults:
  - { at: 350, operation: { put: k, value: first, by: n1 } }
  - { at: 360, pause: n1, until: 370 }
  - { at: 380, clock: { host: n1, offset: -100 } }
  - { at: 390, disk: { host: n3, stall: true } }
  - { at: 400, pause: [n2, n3, n4] }
  - { at: 410, slow: n1, by: 2 }
  - { at: 1000, operation: { read: k, by: n1, expect: first } }
heal: 2000
converge: 1000
expect: { expected-reads: holds }
`,
      'a.yaml',
    ).build(),
  );
  t.deepEqual(conditions.slice(1), [
    'since tick 380: clock of n1 100 ticks behind',
    'since tick 390: disk of n3 stalled (nothing becomes durable)',
    'since tick 400: n2 and n3 paused',
    'since tick 410: n1 slow: every input waits 2 ticks',
  ]);
});

test('an explanation names a read from a cached copy, and how long copies are used', (t) => {
  const { lines, conditions } = explainScenario(
    readScenarioFile(
      `title: A copy is told for too long by a clock that stands still
settings: { cacheCoherence: ttl, cacheTtlTicks: 60 }
cluster: { nodes: 4 }
faults:
  - { at: 400, operation: { put: k, value: old, by: n1 } }
  - { at: 420, operation: { read: k, by: n4 } }
  - { at: 430, clock: { host: n4, freeze: true }, until: 900 }
  - { at: 500, operation: { put: k, value: new, by: n1 } }
  - { at: 700, operation: { read: k, by: n4 } }
heal: 1000
converge: 1000
expect: { staleness: at most 60 ticks }
`,
      'a.yaml',
    ).build(),
  );
  t.regex(conditions.join('\n'), /cacheCoherence = ttl: a node answers reads from its own copy for 60 ticks/);
  t.regex(conditions.join('\n'), /since tick 430: clock of n4 frozen/);
  t.true(lines.some(({ text }) => text === "n4 replies to the scenario from a copy that it kept: 'old'"));
});
