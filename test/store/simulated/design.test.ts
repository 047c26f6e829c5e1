import test from 'ava';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { readClassic } from '../../../src/runner/open/parse/testcase.ts';
import { prepareVariedTestcase } from '../../../src/runner/open/varied-testcase.ts';
import { formatFacts } from '../../../src/runner/run/format-facts.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { resolveSettings } from '../../../src/store/node/profiles.ts';
import { formatUnstatedDesign, resolveDesign } from '../../../src/store/simulated/design.ts';
import { DEPENDENCIES, listIdleSettings } from '../../../src/store/simulated/idle-settings.ts';

const build = (text, seed?) => readScenarioFile(`title: t\n${text}`, 't.yaml').build(seed);
const buildConf = (changes) => readClassic('MAX_NNB: 10\nCRUD_TEST: READ\n', 't.conf', changes).build();
const findRow = (scenario, name) => runAndJudge(scenario).judged.rows.find(({ checker }) => checker === name);

test('the design has every default', (t) => {
  t.deepEqual(resolveDesign(build('cluster: { replicas: 5 }')), {
    profile: 'drill',
    detector: 'heartbeat',
    ring: 'agreed',
    tokensPerNode: 256,
    replicas: 5,
    readQuorum: 3,
    writeQuorum: 3,
    repairAfterTicks: 15_000,
  });
});

test('a run names only the unstated choices that differ from the classic design', (t) => {
  t.is(formatUnstatedDesign(buildConf({})), undefined);
  t.regex(formatUnstatedDesign(buildConf({ nodeCount: 26 })), /the detector is waves/);
  t.is(formatUnstatedDesign(buildConf({ nodeCount: 26, settings: { detector: 'waves' } })), undefined);
  t.is(
    formatUnstatedDesign(build('cluster: { tokens: 4 }\nsettings: { agreedRing: on }')),
    'profile drill: a repair waits 15000 ticks (evictAfterTicks)',
  );
});

test('a fault that needs an agreed ring is refused, unless --set gives it one', (t) => {
  const text = 'title: t\nprofile: classic\nfaults: [{ at: 50, leave: n2 }]\nend: 200\n';
  const message = /leave with settings: \{ agreedRing: on \}/;
  t.throws(() => readScenarioFile(text, 't.yaml'), { message });
  t.throws(() => prepareVariedTestcase({ file: 't.yaml', text, set: { nodes: '6' } }), { message });
  t.notThrows(() => prepareVariedTestcase({ file: 't.yaml', text, set: { agreedRing: 'on' } }));
  t.throws(() => build('swarm: { faults: [crash, dismiss] }\nsettings: { agreedRing: off }'), {
    message: /dismiss cannot act/,
  });
});

test('a setting that is noted as idle does not change the run', (t) => {
  const load =
    'workload: { kind: crud, operations: 40, start: 60 }\nfaults: [{ at: 90, crash: n2 }]\nend: 400';
  const plain = build(`profile: classic\n${load}`);
  const designs = [{}, { agreedRing: true }, { detector: 'swim' }, { capacityEntries: 3 }];
  const otherValues = { cachePrefetch: 'sequential', leaseMarginTicks: 5 };
  for (const { names, isMet } of DEPENDENCIES) {
    const settings = designs.find((one) => !isMet(resolveSettings({ ...plain, settings: one })));
    const defaults = resolveSettings({ ...plain, settings });
    const getOther = (value = 2) => (typeof value === 'boolean' ? !value : value + 1);
    const changes = names.map((name) => [name, otherValues[name] ?? getOther(defaults[name])]);
    const changed = { ...plain, settings: { ...settings, ...Object.fromEntries(changes) } };
    t.is(listIdleSettings(changed).length, names.length, names.join());
    t.is(`${simulate(changed).digest}`, `${simulate({ ...plain, settings }).digest}`, names.join());
  }
});

test('a setting that follows from the size of a classic testcase gets no note', (t) => {
  t.deepEqual(listIdleSettings(buildConf({ nodeCount: 30 })), []);
  t.is(listIdleSettings(buildConf({ settings: { indirectProbes: 1 } })).length, 1);
});

const CRASH = `faults:
  - { at: 500, operation: { put: k, value: v } }
  - { at: 600, crash: { replicas-of: k, ranks: PRIMARY } }
end: 2500
expect: { exact-replicas: holds }`;

test('a run that ends before its repair is undecided, and names the setting', (t) => {
  const { rows, facts } = runAndJudge(build(CRASH)).judged;
  t.like(rows[0], { checker: 'exact-replicas', verdict: 'undecided' });
  t.regex(rows[0].seen, /15000 ticks \(evictAfterTicks\)/);
  t.regex(formatFacts(facts).at(-1)[1], /still missing, since .*evictAfterTicks/);
  t.is(findRow(build(`${CRASH}\nsettings: { evictAfterTicks: 100 }`), 'exact-replicas').verdict, 'holds');
});

test('the wait for a repair starts anew when the ring leader restarts', (t) => {
  const scenario = build(`settings: { evictAfterTicks: 2000 }
workload: { keys: 10, operations: 30 }
faults: [{ at: 600, crash: n5 }, { at: 2000, crash: [n1, n2, n3, n4], until: 2050 }]
end: 3900
expect: { exact-replicas: holds }`);
  t.is(findRow(scenario, 'exact-replicas').verdict, 'undecided');
});

test('what a swarm draws is not stated', (t) => {
  const text = 'title: t\nswarm: true';
  t.deepEqual(
    listIdleSettings(prepareVariedTestcase({ file: 't.yaml', text, set: { detector: 'swim' } }).build(1)),
    [],
  );
});

test('a repair that is overdue fails', (t) => {
  // The leader of the ring hardly ever looks for absent owners.
  const settings = 'settings: { evictAfterTicks: 100, ringIntervalTicks: 100000 }';
  t.regex(findRow(build(`${CRASH}\n${settings}`), 'exact-replicas').witness.why, /the repair is overdue/);
});

for (const fault of ['leave', 'join'])
  test(`minimal-movement counts the copies that a ${fault} under load needs`, (t) => {
    const text = `workload: { keys: 50, operations: 400 }\nfaults: [{ at: 1000, ${fault}: n5 }]\nend: 2000`;
    const row = findRow(build(`${text}\nexpect: { minimal-movement: holds }`, 2), 'minimal-movement');
    const [sent, needed] = row.seen.match(/\d+/g).map(Number);
    t.is(row.verdict, 'holds');
    t.true(sent > 0 && needed < 2 * sent, row.seen);
  });

test('a correct refusal is not counted as a failure', (t) => {
  const { figures } = runAndJudge(build('workload: { kind: crud, operations: 100 }')).judged.facts;
  t.true(figures.refusalShare > 0);
  t.is(Math.round(100 * (figures.successShare + figures.refusalShare)), 100);
});

test('a former replica may keep an outdated copy while a new one is down', (t) => {
  const text = `profile: classic
settings: { agreedRing: on, detector: swim, tokensPerNode: 8, antiEntropyIntervalTicks: 100 }
cluster: { nodes: 7 }
workload: { keys: 20, operations: 90, start: 100, think: 5 }
faults: [{ at: 223, join: n7 }, { at: 162, crash: n2 }, { at: 143, slow: n6, by: 3, until: 203 }]
end: 900
expect: { convergence: holds }`;
  t.regex(findRow(build(text, 85_906), 'convergence').seen, /not one of its replicas, which it may/);
});
