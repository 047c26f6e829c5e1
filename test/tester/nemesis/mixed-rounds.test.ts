import test from 'ava';
import { groupActs } from '../../../src/runner/shrink/act-groups.ts';
import { SwarmRandom } from '../../../src/scenario/faults/draw/swarm-random.ts';
import { SWARM_KINDS } from '../../../src/scenario/faults/swarm-kinds.ts';
import { Interpreter } from '../../../src/tester/nemesis/interpreter.ts';
import { mixRounds } from '../../../src/tester/nemesis/plan/select.ts';
import { findScripts } from '../../../src/tester/plan/scenario.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';
import { playDry } from './play-dry.ts';

function buildSeeds(swarm = '', workload = '', length = 16) {
  const text = `services: { db: { command: db, hosts: 3, port: 80 }, dns: { command: dns, spared: true } }
workload: { target: db, ${workload} }
swarm: { rounds: 6, failover: 200, busy: false, ${swarm} }`;
  const { build } = readScenarioFile(text, 'x.yaml');
  return Array.from({ length }, (_, seed) => build(seed));
}

/** Each has its kind, its hosts and its ticks. */
function listOutages(scenario) {
  return groupActs(playDry(scenario))
    .filter(([act, end]) => end && act.linkFault?.kind !== 'latency')
    .map(([act, end]) => ({ ...act, until: end.at }));
}

test('a few seeds overlap two kinds of fault, lose a reply, and cut the power in both forms', (t) => {
  const scenarios = buildSeeds('faults: [crash, pause, partition]');
  const runs = scenarios.map(listOutages);
  t.true(
    runs.some((all) => all.some((a) => all.some((b) => a.kind !== b.kind && a.at < b.at && b.at < a.until))),
  );
  t.true(scenarios.some(({ acts }) => acts.some(({ aimed }) => aimed?.aim.kind === 'reply')));
  const crashes = runs.flat().filter(({ kind }) => kind === 'crash');
  t.deepEqual(new Set(crashes.map(({ unsynced }) => unsynced)), new Set(['lost', undefined]));
  t.false(buildSeeds('faults: [kill]').some(({ acts }) => acts.some(({ aimed }) => aimed)));
});

test('an outage of 30 s has a light load, unless the scenario states its pace', (t) => {
  const findPace = (workload) =>
    buildSeeds('faults: [kill]', workload).find((one) =>
      listOutages(one).some(({ at, until }) => until - at >= 30_000),
    ).workload.loop.everyTicks;
  t.deepEqual([findPace(''), findPace('every: 70')], [1000, 70]);
});

test('with majority: true, the next host fails only after a rest', (t) => {
  for (const outages of buildSeeds('majority: true, faults: [kill, pause, partition]').map(listOutages)) {
    t.true(outages.length >= 4);
    for (const [index, { at, hosts }] of outages.slice(1).entries()) {
      const last = outages[index];
      t.true(
        at - last.until >= 480 ||
          (hosts?.numbers?.length === 1 && `${hosts.numbers}` === `${last.hosts?.numbers}`),
      );
    }
  }
});

test('mixed rounds add no request to a stated pace, and no client to an adapter or to a stated number', (t) => {
  const listSenders = (workload) => [
    ...new Set(
      buildSeeds('', workload, 4)
        .flatMap((one) => playDry(one).acts)
        .flatMap(({ kind, borrowsClient = false }) => (kind === 'request' ? borrowsClient : [])),
    ),
  ];
  t.deepEqual(['', 'every: 50', 'adapter: a.js', 'clients: 5'].map(listSenders), [
    [false],
    [],
    [true],
    [true],
  ]);
});

test('the nemesis refuses a kind that is not listed, a spared host, and the second host of three', (t) => {
  const { nemesis } = new Interpreter(buildSeeds('majority: true, faults: [kill]').find(findScripts));
  const inject = (kind, hosts) => nemesis.inject({ kind }, hosts, 9)?.hosts;
  t.deepEqual(
    [inject('pause', [1]), inject('kill', [1, 2]), inject('kill', [1, 4]), inject('kill', [2])],
    [undefined, undefined, [1], undefined],
  );
});

test('only one round of a run loses disks', (t) => {
  const countLosses = ({ acts }) =>
    new Set(acts.filter(({ disk }) => disk?.kind === 'lost').map(({ at }) => at)).size;
  t.is(Math.max(...buildSeeds('faults: [lost, kill]').map(countLosses)), 1);
});

test('the first four seeds have had a wrong clock, a lost reply and a long outage', (t) => {
  const scenarios = buildSeeds('faults: [crash, kill, pause, partition, skew]', '', 5).slice(1);
  const acts = scenarios.flatMap((one) => one.acts);
  t.true(acts.some(({ kind }) => kind === 'set-clock'));
  t.true(acts.some(({ aimed }) => aimed?.aim.kind === 'reply'));
  t.true(scenarios.flatMap(listOutages).some(({ at, until }) => until - at >= 30_000));
});

test('the hosts behind proxies lose replies too', (t) => {
  const text = `services: { front: { command: a, hosts: 2, port: 80 }, db: { command: b, hosts: 3, port: 80 } }
workload: { target: front }
swarm: { rounds: 6, failover: 200, busy: false, faults: [partition] }`;
  const { build } = readScenarioFile(text, 'x.yaml');
  const acts = Array.from({ length: 24 }, (_, seed) => build(seed).acts).flat();
  t.true(acts.some(({ aimed }) => aimed?.aim.server > 2));
});

test('the load stays whole if the scripts can add no request to it', (t) => {
  const listPaces = (workload) => buildSeeds('', workload, 4).map((one) => one.workload.loop.everyTicks);
  t.deepEqual([listPaces('').includes(100), listPaces('once: 0').includes(100)], [true, false]);
});

const SIGNS = {
  crash: ({ kind }) => kind === 'crash',
  kill: ({ kind }) => kind === 'kill',
  pause: ({ kind }) => kind === 'pause',
  skew: ({ kind }) => kind === 'set-clock',
  full: ({ disk }) => disk?.kind === 'full',
  lost: ({ disk }) => disk?.kind === 'lost',
  disk: ({ disk }) => disk?.kind === 'stall',
  loss: ({ linkFault }) => linkFault?.kind === 'loss',
  partition: ({ kind }) => kind === 'isolate',
};

for (const rounds of [1, 2]) {
  test(`with rounds: ${rounds}, each listed fault has an act within 20 seeds`, (t) => {
    const text = `services: { db: { command: db, hosts: 3, port: 80 } }
workload: {}
swarm: { rounds: ${rounds}, failover: 200, busy: false, faults: [${Object.keys(SIGNS)}] }`;
    const { build } = readScenarioFile(text, 'x.yaml');
    const acts = Array.from({ length: 20 }, (_, seed) => build(500 + seed).acts).flat();
    for (const [kind, isSign] of Object.entries(SIGNS)) t.true(acts.some(isSign), kind);
  });

  test(`with rounds: ${rounds}, any 20 consecutive seeds draw all kinds, however long their list is`, (t) => {
    const [{ roundLimits }] = buildSeeds('', '', 1);
    for (const kinds of [SWARM_KINDS, ['crash', 'disk', 'skew'], ['lost', 'older', 'skew']]) {
      const plan = { limits: { ...roundLimits, kinds, runsServices: false }, baseline: {} };
      const runs = Array.from({ length: 45 }, (_, seed) =>
        mixRounds(rounds, seed, { ...plan, random: new SwarmRandom(seed) }, kinds),
      );
      for (let first = 0; first < 25; first += 1)
        t.is(
          new Set(
            runs
              .slice(first, first + 20)
              .flat(2)
              .map(({ kind }) => kind),
          ).size,
          kinds.length,
        );
    }
  });
}
