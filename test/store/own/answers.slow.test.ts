import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { changeScenario } from '../../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../../src/runner/report/recording/played-run.ts';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { JOIN, open, REFERENCE, writeNode } from './edited-node.ts';

const BEGIN = 'const replicas = this.ring.getReplicas(operation.key);';
const fails = (reason, condition = 'true') => [
  [
    BEGIN,
    `if (${condition}) return this.node.reply(request, { kind: 'failed', reason: '${reason}' }); ${BEGIN}`,
  ],
];
const ignores = (condition = 'true') => [[BEGIN, `if (${condition}) return; ${BEGIN}`]];

const WORKLOAD = { workload: { operations: 20 } };
const CREATE = { faults: [{ at: 50, operation: { create: 'apple', value: 'red' } }] };

function writeScenario(t, fields) {
  const file = join(temporaryFolder(t), 'a.yaml');
  writeFileSync(
    file,
    JSON.stringify({ title: 'a', profile: 'classic', cluster: { nodes: 5 }, end: 600, ...fields }),
  );
  return file;
}

const run = (t, edits, fields) => open(writeScenario(t, fields), { protocol: writeNode(t, edits) })();

for (const [name, edits, fields, verdict] of [
  ['refuses a workload', fails('unavailable'), WORKLOAD, 'undecided'],
  ['refuses a create', fails('unavailable'), CREATE, 'undecided'],
  ['finds no key for any request', fails('not-found'), WORKLOAD, 'undecided'],
  ['refuses only the reads', fails('unavailable', "operation.kind === 'read'"), WORKLOAD, 'undecided'],
  ['ignores a workload', ignores(), WORKLOAD, 'broken'],
  ['ignores a create', ignores(), CREATE, 'broken'],
  ['ignores a read', ignores(), { faults: [{ at: 50, operation: { read: 'apple' } }] }, 'broken'],
])
  test(`without expect, a node that ${name} does not pass, and is told what allows that`, (t) => {
    const result = run(t, edits, fields);
    const row = result.rows.find(({ checker }) => checker === 'all-answered');
    t.is(result.verdict, verdict);
    t.regex(row.witness?.why ?? row.seen, /add expect: { all-answered: unchecked }/);
    t.is(run(t, edits, { ...fields, expect: { 'all-answered': 'unchecked' } }).verdict, 'holds');
    t.is(run(t, [], fields).verdict, 'holds');
  });

const OUTAGE = [
  { at: 40, crash: 'n4' },
  { at: 40, crash: 'n5' },
];

for (const [name, fields] of Object.entries({
  'a deletion of a missing key, as a shrunk finding has it': {
    faults: [{ at: 50, operation: { delete: 'apple' } }],
    expect: { 'all-answered': 'holds' },
  },
  'a read at a crashed node': { faults: [...OUTAGE, { at: 50, operation: { read: 'apple', by: 'n4' } }] },
  'a read in the last tick': { faults: [{ at: 599, operation: { read: 'apple' } }] },
  'a frozen clock': {
    workload: { operations: 30 },
    end: 700,
    faults: [...OUTAGE, { at: 45, clock: { host: 'n1', freeze: true } }],
  },
}))
  test(`the reference node passes ${name}`, (t) => {
    t.is(run(t, [], fields).verdict, 'holds');
  });

test('all-answered is no default if the scenario states the result of every request', (t) => {
  const faults = [
    { at: 20, operation: { create: 'apple', value: 'red', answer: 'ok' } },
    { at: 50, operation: { create: 'apple', value: 'green', answer: 'failed' } },
    { at: 60, operation: { read: 'apple', expect: 'red' } },
  ];
  const { verdict, rows } = run(t, [], { faults });
  t.is(verdict, 'holds');
  t.false(rows.some(({ checker }) => checker === 'all-answered'));
});

function playFork(file, protocol, change) {
  const scenario = loadTestcase(join(testcases, file), { protocol }).build(1);
  return playScenario(changeScenario(scenario, [change])).playback.outcome.verdict;
}

test('a fork lasts until an own node must have answered', (t) => {
  const change = { at: 650, operation: { delete: 'apple' } };
  t.is(playFork('read.conf', writeNode(t, ignores("operation.kind === 'delete'")), change), 'broken');
  t.is(playFork('read.conf', REFERENCE, change), 'holds');
});

test('a fork of a scenario that stores nothing needs no success', (t) => {
  t.is(playFork(`own-node/${JOIN}`, REFERENCE, { at: 190, crash: 'n1', until: 205 }), 'holds');
  t.is(
    playFork(`own-node/${JOIN}`, REFERENCE, { at: 200, operation: { delete: 'apple', by: 'n2' } }),
    'holds',
  );
});
