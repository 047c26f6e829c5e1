/** The faults that the rows of `grade` plan. */

import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { listSituations, planRun } from '../../../../src/tester/grade/search/situations.ts';
import { Interpreter } from '../../../../src/tester/nemesis/interpreter.ts';
import { readScenarioFile } from '../../../../src/tester/scenario/read.ts';
import { playDry } from '../../nemesis/play-dry.ts';
import { parse } from './mock-grading.ts';

/** Returns the acts of a row's run in which no write is ever acknowledged. */
function playRow(build, situation, attempt = 0) {
  return playDry(build(attempt, {}, planRun(situation, attempt))).acts.filter(
    ({ kind }) => kind !== 'request',
  );
}

const findRow = (build, name) => listSituations(build(1, {})).find((row) => row.name === name);

test('a promised row has no fault beyond the promised ones, and spares the spared', (t) => {
  const { build } = parse({
    swarm: 'faults: [crash], failover: 100',
    service: 'hosts: 3 }, proxy: { command: proxy, spared: true',
  });
  for (const situation of listSituations(build(1, {})).slice(1))
    for (let attempt = 0; situation.plan && situation.isPromised && attempt < 5; attempt += 1) {
      const [acts, { name }] = [playRow(build, situation, attempt), situation];
      const kinds =
        name === 'busy' ? 'latency preempt withhold burst remove-fault heal' : 'crash restart heal';
      t.is([...new Set(acts.map((act) => (act.linkFault ?? act).kind))].join(' '), kinds, name);
      t.false(acts.some(({ hosts }) => hosts?.numbers?.includes(4)));
    }
});

test('every run of every row can be saved with its follow-up requests', (t) => {
  const { build } = parse({
    swarm: 'failover: 100',
    rest: 'recovery: 2000',
    service: 'hosts: 4, actions: { compact: ls, restart: { stopped: true } }',
  });
  const baseline = { replicas: { key: 'k7', hosts: [1, 2, 3] } };
  for (const { plan, choice, name } of listSituations(build(1, baseline)))
    for (const attempt of plan ? [0, 2] : []) {
      const scenario = build(1, baseline, { ...choice, plan: plan(attempt) });
      t.notThrows(() => formatScenario(playDry(scenario)), name);
    }
});

test('behind a proxy, each host that may lead loses its disk in some run', (t) => {
  const text =
    'services: { proxy: { command: a, port: 80, spared: true }, db: { command: b, hosts: 3 } }\nworkload: { target: proxy }\nswarm: { rounds: 1 }';
  const { build } = readScenarioFile(text, 'a.yaml');
  const row = findRow(build, 'lost');
  t.deepEqual(
    Array.from({ length: row.minRuns }, (_, attempt) =>
      playRow(build, row, attempt).flatMap(({ kind, hosts }) => (kind === 'crash' ? hosts.numbers : [])),
    ),
    [[2], [3], [4]],
  );
});

test('behind proxies, new leaders are sought among the hosts with the data', (t) => {
  const text =
    'services: { proxy: { command: a, port: 80, hosts: 2 }, db: { command: b, hosts: 3 } }\nworkload: { target: proxy }\nswarm: { rounds: 1, failover: 100 }';
  const build = (seed, _, choice) =>
    readScenarioFile(text, 'a.yaml').build(seed, { replicas: { key: 'k1', hosts: [3, 4] } }, choice);
  t.deepEqual(
    playRow(build, findRow(build, 'new-leaders')).flatMap(({ linkFault }) => linkFault?.groups[0] ?? []),
    [3, 4, 5],
  );
});

test('Redis does not keep the other disks from filling', (t) => {
  const { build } = parse({ service: 'hosts: 2 }, cache: { use: redis', swarm: 'failover: 100' });
  t.like(playRow(build, findRow(build, 'full-all'))[0], { kind: 'set-disk', hosts: { numbers: [1, 2, 3] } });
});

test('the extra client changes no key if each key has a single writer', (t) => {
  const { build } = parse({});
  const scenario = build(1, { canDelete: true }, planRun(findRow(build, 'kill'), 0));
  const countKeys = (singleWriter) =>
    new Interpreter({
      ...scenario,
      workload: { ...scenario.workload, singleWriter },
    }).client.writeChangeable().length;
  t.deepEqual([countKeys(false), countKeys(true)], [2, 0]);
});

test('a store without a failover is cut off for 30 s in its first run, as in its own rounds', (t) => {
  const { build } = parse({ swarm: 'failover: none' });
  const [cut, end] = playRow(build, findRow(build, 'partition'));
  t.is(end.at - cut.at, 30_000);
});

for (const [service, hostCount] of [
  ['hosts: 2', 2],
  ['hosts: 5', 5],
  ['hosts: 9', 3],
  ['hosts: 3, standby: 1, actions: { join: ls }', 2],
])
  test(`with ${service}, the first run restarts ${hostCount} hosts, each after the last has had time to recover`, (t) => {
    const { build } = parse({ service, swarm: 'failover: 100' });
    const acts = playRow(build, findRow(build, 'kill'));
    const kills = acts.filter(({ kind }) => kind === 'kill');
    t.is(new Set(kills.slice(0, -1).flatMap(({ hosts }) => hosts.numbers)).size, hostCount);
    for (const kill of kills.slice(1)) t.true(kill.at - acts[acts.indexOf(kill) - 1].at > 200);
  });

test('the first run loses half of the packets from and to each host', (t) => {
  const { build } = parse({ service: 'hosts: 2', swarm: 'failover: 100' });
  t.like(
    playRow(build, findRow(build, 'loss')).flatMap(({ linkFault }) => linkFault ?? []),
    [{ from: [1] }, { to: [1] }, { from: [2] }, { to: [2] }].map((links) => ({
      links,
      ratio: { numerator: 50, denominator: 100 },
    })),
  );
});
