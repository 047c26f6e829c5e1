/**
 * Saved findings name seeds, so the acts of a seed must not change by accident. After a change that is meant, run this
 * file with `REWRITE=1`, and check that only the expected lines of pinned-acts.tsv differ.
 */

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { withRoundsPlan } from '../../../src/tester/explore/search/rounds/plan.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { playMock, readCluster, TACTICS } from './mock-cluster.ts';

const FILE = join(repositoryRoot, 'test/tester/nemesis/pinned-acts.tsv');
const ACTIONS = 'standby: 1, actions: { compact: ls, roll: { stopped: true }, join: ls, leave: ls }';

/** Each has the number of its seeds with mixed rounds, and its rows unless it plays all. */
const CLUSTERS = {
  usual: {
    seeds: 8,
    swarm: 'faults: [crash, kill, pause, partition, disk, loss, skew, full, eio]',
    baseline: {
      canDelete: true,
      replicas: { key: 'k1', hosts: [1, 2] },
      norm: { writing: 1, overwrites: true },
    },
  },
  single: { seeds: 4, db: 'hosts: 1', rows: 'busy kill-all crash-all' },
  majority: {
    seeds: 4,
    db: `hosts: 6, ${ACTIONS}`,
    swarm: 'majority: true',
    rows: 'kill crash kill-all action-leave',
  },
  operated: {
    seeds: 3,
    db: `hosts: 4, ${ACTIONS}`,
    swarm: 'faults: [crash, lost, partition]',
    rows: 'crash-all full-all action-roll action-compact',
  },
  leaderless: {
    seeds: 2,
    db: 'hosts: 7',
    baseline: { norm: { writing: 7 }, ownerCount: 2, startTicks: 300 },
    rows: 'partition new-leaders kill-all skew',
  },
  proxied: {
    seeds: 3,
    db: 'hosts: 1',
    others: 'data: { command: a, hosts: 3 }, dns: { command: b, spared: true }, cache: { use: redis }',
    rows: 'no-fault kill new-leaders full-all',
  },
  paced: {
    seeds: 2,
    load: 'every: 30, reads: 0.5',
    rest: 'faults: [{ at: 20000, kill: db1, until: 20100 }]',
    rows: 'busy kill-all lost',
  },
  overwriting: { seeds: 2, load: 'once: 0', swarm: 'loss: 0.1, duplicate: 0.1', rows: 'kill-all' },
  appending: {
    seeds: 2,
    load: 'once: 1, clients: 2',
    swarm: 'busy: false, faults: [kill]',
    rows: 'kill-all',
  },
  slow: { seeds: 2, failover: 2000, baseline: { writesFiles: false }, rounds: 3, rows: 'busy kill-all' },
  static: { seeds: 3, failover: 'none', rounds: 2, rows: 'partition' },
  short: { seeds: 12, rounds: 1, swarm: 'faults: [loss]', rows: '' },
  paused: { seeds: 6, swarm: 'faults: [pause]', rows: '' },
  brief: { seeds: 8, rounds: 2, rows: '' },
};

function* listRuns({ seeds, rows: chosen, ...file }) {
  const { rows, build, buildRow } = readCluster(file);
  for (const name of chosen?.match(/\S+/g) ?? (chosen === '' ? [] : rows.map((row) => row.name))) {
    const runs = (chosen ? [0] : [0, 1, 2]).map((attempt) => playMock(buildRow(name, attempt)));
    const points = runs[0].hits?.crashPoints?.map((point, index) => ({
      ...point,
      tried: index === 0 ? point.tried : [],
    }));
    yield [name, points ? [...runs, playMock(buildRow(name, 1, points))] : runs];
  }
  yield ['mixed', Array.from({ length: seeds }, (_, seed) => playMock(build(seed + 1)))];
  const effects = build(1).roundLimits.servers.length > 1 ? TACTICS.effects : ['crash', 'pause'];
  const aim = (isBusy) =>
    playMock(withRoundsPlan(build(1), { kind: 'aimed', tactics: { ...TACTICS, effects, isBusy } }));
  if (chosen !== '') yield ['aimed', [aim(false), aim(true)]];
}

function* listLines() {
  for (const [cluster, file] of Object.entries(CLUSTERS))
    for (const [name, runs] of listRuns(file)) {
      const hash = createHash('sha256');
      for (const {
        scenario: { acts, workload, network, endTick, recoveryTicks },
        hits,
      } of runs)
        hash.update(JSON.stringify([acts, workload, network, endTick, recoveryTicks, hits]));
      yield [cluster, name, hash.digest('hex').slice(0, 8)].join('\t');
    }
}

test('each row, mixture and aimed run plays the acts that it has played before', (t) => {
  const lines = [...listLines(), ''];
  if (process.env['REWRITE']) writeFileSync(FILE, lines.join('\n'));
  t.deepEqual(lines, readFileSync(FILE, 'utf8').split('\n'));
});
