import { join } from 'node:path';
import test from 'ava';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { groupActs } from '../../../src/runner/shrink/act-groups.ts';
import { buildScenario } from '../../../src/scenario/build.ts';
import { isBusyAct } from '../../../src/sim/acts/act.ts';
import { prepareTestcase } from '../../../src/tester/load.ts';
import { buildWithBaseline } from '../../../src/tester/scenario/extension.ts';
import { parseScenario } from '../../../src/tester/scenario/read.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { playDry } from '../nemesis/play-dry.ts';

const cluster = (swarm: string, hosts = 5, more = '') =>
  `services: { db: { command: db, hosts: ${hosts}, port: 80 }${more} }\nworkload: { target: db }\nswarm: { ${swarm} }`;

function buildBusySeeds(text: string, count: number, first = 1) {
  const file = parseScenario(text, 'x.yaml');
  return Array.from({ length: count }, (_, index) => buildScenario(file, first + index));
}

/** A far host and a busy spell keep the latency within the range of the swarm. */
const isLoad = (act) => isBusyAct(act) || act.kind === 'request' || act.linkFault?.shape?.max <= 20;

function buildSeeds(text: string, count: number, first = 1) {
  return buildBusySeeds(text, count, first).map((one) => ({
    ...one,
    acts: groupActs(playDry(one))
      .filter(([act]) => !isLoad(act))
      .flat()
      .sort((a, b) => a.at - b.at),
  }));
}

const listBusyActs = (text: string) => buildBusySeeds(text, 20).flatMap(({ acts }) => acts.filter(isBusyAct));

test('rounds are busy, unless the scenario says otherwise or sets the pace', (t) => {
  const listKinds = (text: string) => [...new Set(listBusyActs(text).map(({ kind }) => kind))].sort();
  t.deepEqual(listKinds(cluster('rounds: 6')), ['burst', 'preempt', 'withhold']);
  t.deepEqual(listKinds(cluster('rounds: 6').replace('target: db', 'every: 50')), ['preempt', 'withhold']);
  t.deepEqual(listKinds(cluster('rounds: 6, busy: false')), []);
  t.deepEqual(listKinds(cluster('most: 3')), []);
});

test('a long stall needs pause, a long hold needs partition, and both keep to majority and spared', (t) => {
  for (const [fault, kinds] of Object.entries({ kill: [], pause: ['preempt'], partition: ['withhold'] })) {
    const swarm = `rounds: 6, failover: 2000, majority: true, faults: [${fault}]`;
    const acts = listBusyActs(cluster(swarm, 3, ', dns: { command: dns, spared: true }'));
    const long = acts.filter(({ ticks, most = ticks }) => most > 64);
    t.deepEqual([...new Set(long.map(({ kind }) => kind))], kinds);
    t.true(long.every(({ hosts }) => hosts.kind === 'leader' || hosts.numbers.length === 1));
    t.false(acts.some(({ hosts }) => hosts?.numbers?.includes(4)));
  }
});

test('short delays follow the measured failover, and not its floor', (t) => {
  const file = parseScenario(cluster('rounds: 1'), 'x.yaml');
  t.is(buildWithBaseline(file, 1, { failover: 1000, takeoverTicks: 400 }).roundLimits.busy.delayTicks, 20);
});

test('any three seeds in a row begin with a power failure of all, a stalled disk and a long partition', (t) => {
  for (const first of [0, 1, 2, 777]) {
    const rounds = buildSeeds(cluster('rounds: 1, failover: 2000'), 3, first).map(groupActs);
    const [crash, stall, cut] = ['crash', 'set-disk', 'isolate'].map((kind) =>
      rounds.find((groups) => groups[0]?.[0]?.kind === kind),
    );
    t.like(crash?.[0]?.[0], { unsynced: 'lost', hosts: { numbers: [1, 2, 3, 4, 5] } });
    t.is(stall?.[1]?.[0]?.kind, 'crash');
    const [start, end] = cut?.[0] ?? [];
    t.is((end?.at ?? 0) - (start?.at ?? 0), 6000);
  }
});

test('without a failover, a partition lasts 30 s', (t) => {
  const groups = buildSeeds(cluster('rounds: 1, failover: none'), 3).flatMap(groupActs);
  t.true(groups.some(([start, end]) => start?.kind === 'isolate' && end?.at === start.at + 30_000));
});

test('rounds are written down as ordinary faults, and read back unchanged', (t) => {
  const all =
    'faults: [crash, disk, partition, lost, clock, slow, loss, latency, term, connection, flapping, swizzle]';
  for (const text of [
    cluster('rounds: 12'),
    cluster('rounds: 8', 1),
    cluster(`rounds: 12, ${all}`),
    'title: x\nswarm: { rounds: 8 }',
  ])
    for (const scenario of buildBusySeeds(text, 4)) t.notRegex(formatScenario(playDry(scenario)), /swarm/);
});

test('by default no round loses a disk or moves a clock, and faults narrows the kinds', (t) => {
  const listKinds = (swarm: string) =>
    new Set(
      buildSeeds(cluster(swarm), 10).flatMap(({ acts }) =>
        acts.map((act) => ('disk' in act ? act.disk.kind : act.kind)),
      ),
    );
  const usual = 'aim crash heal install-fault isolate kept kill pause remove-fault resume sound stall';
  t.deepEqual([...listKinds('rounds: 12')].sort(), usual.split(' '));
  t.deepEqual([...listKinds('rounds: 12, faults: [pause]')].sort(), ['heal', 'pause', 'resume']);
});

test('with majority: true a round hits a minority at most', (t) => {
  for (const act of buildSeeds(cluster('rounds: 12, majority: true'), 20).flatMap(({ acts }) => acts)) {
    if ('hosts' in act && act.hosts.kind === 'numbers') t.true(act.hosts.numbers.length <= 2);
    if (act.kind === 'install-fault')
      t.true(act.linkFault.kind === 'partition' && act.linkFault.groups.some(({ length }) => length >= 3));
  }
});

test('rounds also hit the services behind the target, unless they are spared', (t) => {
  const text = cluster(
    'rounds: 6',
    1,
    ', data: { command: data, hosts: 2 }, dns: { command: dns, spared: true }',
  );
  const hosts = buildSeeds(text, 5).flatMap(({ acts }) =>
    acts.flatMap((act) => ('hosts' in act && act.hosts.kind === 'numbers' ? act.hosts.numbers : [])),
  );
  t.deepEqual([...new Set(hosts)].sort(), [1, 2, 3]);
});

test('rounds that could test nothing are refused', (t) => {
  for (const [text, message] of [
    [cluster('rounds: 6, majority: true', 2), /no host to hit/],
    [cluster('rounds: 6, faults: [partition]', 1), /partition cannot affect these hosts/],
    [`${cluster('rounds: 6')}\nend: 9000`, /end and rounds exclude each other/],
    [cluster('rounds: 6').replace(/workload.*/, ''), /rounds need a workload/],
    [cluster('failover: 100'), /applies only to rounds/],
    [cluster('rounds: 6').replace('target: db', 'kind: bank'), /bank needs an adapter/],
  ] as const)
    t.throws(() => parseScenario(text, 'x.yaml'), { message });
});

function listUnmet(text: string, seed: number) {
  const testcase = prepareTestcase({
    file: join(repositoryRoot, 'testcases/protocols/x.yaml'),
    text: `title: x\ncluster: { nodes: 3 }\n${text}`,
  });
  return runAndJudge(testcase.build(seed))
    .judged.rows.slice(0, 3)
    .flatMap((row) => (row.met ? [] : [`${row.checker}: ${row.witness?.why ?? row.seen}`]));
}

for (const kind of ['registers', 'crud', 'counters', 'list-append', 'bank', 'locks'])
  test(`the built-in store recovers from rounds with the workload ${kind}`, (t) => {
    t.deepEqual(
      listUnmet(`network: {}\nworkload: { kind: ${kind} }\nswarm: { rounds: 2, failover: 400 }`, 1),
      [],
    );
  });

test('rounds tell a custom protocol that keeps its writes from one that does not', (t) => {
  t.deepEqual(listUnmet('protocol: raft.ts\nswarm: { rounds: 2 }', 1), []);
  t.regex(
    listUnmet('protocol: hasty-raft.ts\nswarm: { rounds: 2 }', 3).join(),
    /^acknowledged-writes: the write/,
  );
});
