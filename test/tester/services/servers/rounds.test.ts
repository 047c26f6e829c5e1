/** Runs real systems in rounds of faults: with the setting that keeps its promise, and with one that does not. */

import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { addCoverage, type Coverage, listIdleActions } from '../../../../src/runner/run/recovery/coverage.ts';
import { dropSnapshots } from '../../../../src/runner/run/snapshots.ts';
import { prepareTestcase } from '../../../../src/tester/load.ts';
import { isTried } from '../../../../src/tester/nemesis/tried-points.ts';
import { buildReleased } from '../../../cli/build-released.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { runFirstOfRow } from '../../grade/search/run-row.ts';
import { testWith } from './installed.ts';

interface Variant {
  readonly program: string;
  readonly file: string;
  /** Texts of the testcase, and what replaces each. */
  readonly edits?: Readonly<Record<string, string>>;
  /** Some of the first five seeds must fail in this way. Without it, all must pass. */
  readonly failure?: RegExp;
  readonly soakSeeds?: number;
  readonly isSoakOnly?: true;
}

const LOST = /^acknowledged-writes/;
const REDIS = { program: 'redis-server', file: 'redis-keeps-writes' };
const NO_SYNC = { 'appendfsync always': 'appendfsync no' };
/** The edits for a workload that has no registers, and so no model of them. */
const withKind = (kind: string) => ({ registers: kind, ', register: regular': '' });
const REDIS_REQUESTS = {
  tcp: "tcp: { put: 'SET {key} {value}', read: 'GET {key}' }",
  'redis-cli':
    "command: { put: 'redis-cli -h {host} SET {key} {value}', read: 'redis-cli -h {host} GET {key}' }",
  'the REPL of redis-cli':
    "command: { shell: 'redis-cli -h {host}', put: 'SET {key} {value}', read: 'GET {key}' }",
};
const ETCD = { program: 'etcd', file: 'etcd-keeps-writes', isSoakOnly: true } as const;
const ETCD_CALLS = `grpc: { proto: etcd.proto,
  put: { method: Put, body: { key: '{key}', value: '{value}' } }, read: { method: Range, body: { key: '{key}' } } }`;
const POSTGRES = { program: 'postgres', file: 'postgres-is-serializable' };
const BANK = { 'kind: list-append': 'kind: bank', 'txn-list-append: serializable': 'bank: holds' };
const MONGODB = { program: 'mongod', file: 'mongodb-keeps-writes', isSoakOnly: true } as const;
const OWN = { program: 'node', file: 'orrery-keeps-writes' };
const OPERATED = { ...OWN, file: 'orrery-survives-an-operator', isSoakOnly: true, soakSeeds: 4 } as const;
const PROGRAM = '../../../dist/application.cjs';
/** Stands for the last release, which is built from the history of the repository. */
const RELEASED = '<released>';
const WRONG_CLOCK = {
  "linearizable', body": "linearizable&ttl_ms=600000', body",
  'rounds: 5': 'rounds: 4, faults: [skew, kill], majority: true, actions: []',
};
/** Opens the files of the log without O_DSYNC. */
const WITHOUT_DSYNC = `command: >-
      node --require ./no-sync.cjs`;
const NO_SYNC_SCRIPT = `files:
      no-sync.cjs: |
        const fs = require('node:fs');
        for (const [api, name] of [[fs, 'open'], [fs, 'openSync'], [fs.promises, 'open']]) {
          const open = api[name];
          api[name] = (path, flags, ...rest) =>
            open(path, typeof flags === 'number' ? flags & ~fs.constants.O_DSYNC : flags, ...rest);
        }`;

const VARIANTS: Readonly<Record<string, Variant>> = {
  'Redis that always syncs passes': { ...REDIS, soakSeeds: 20 },
  ...Object.fromEntries(
    Object.entries(REDIS_REQUESTS).flatMap(([name, requests]) => {
      const variant = {
        ...REDIS,
        edits: { 'adapter: redis.js': requests },
        soakSeeds: 3,
        isSoakOnly: name !== 'tcp',
      };
      const edits = { ...variant.edits, 'appendfsync always': 'appendfsync everysec' };
      return [
        [`Redis passes through ${name}`, variant],
        [`Redis that syncs each second fails through ${name}`, { ...variant, edits, failure: LOST }],
      ];
    }),
  ),
  'a set in Redis that always syncs passes': { ...REDIS, edits: withKind('set') },
  'a set in Redis that never syncs fails': {
    ...REDIS,
    edits: { ...withKind('set'), ...NO_SYNC },
    failure: /^set: lost/,
  },
  'a queue in Redis that always syncs passes': { ...REDIS, edits: withKind('queue') },
  'a queue in Redis that never syncs fails': {
    ...REDIS,
    edits: { ...withKind('queue'), ...NO_SYNC },
    failure: /^queue: lost/,
  },
  'locks in Redis that always syncs pass': { ...REDIS, edits: withKind('locks') },
  'locks in Redis that never syncs fail': {
    ...REDIS,
    edits: { ...withKind('locks'), ...NO_SYNC },
    failure: /^fenced-lock/,
  },
  'Sentinel loses writes': {
    program: 'redis-server',
    file: 'sentinel-loses-writes',
    failure: LOST,
    isSoakOnly: true,
  },
  'Redis Cluster loses writes': {
    program: 'redis-server',
    file: 'redis-cluster-loses-writes',
    failure: LOST,
    soakSeeds: 3,
    isSoakOnly: true,
  },
  'PostgreSQL at SERIALIZABLE passes': POSTGRES,
  'PostgreSQL at REPEATABLE READ shows write skew': {
    ...POSTGRES,
    edits: { 'ISOLATION: SERIALIZABLE': 'ISOLATION: REPEATABLE READ' },
    failure: /G2 write skew/,
  },
  'a bank in PostgreSQL at SERIALIZABLE passes': { ...POSTGRES, edits: BANK },
  'a bank in PostgreSQL at READ COMMITTED fails': {
    ...POSTGRES,
    edits: { ...BANK, 'ISOLATION: SERIALIZABLE': 'ISOLATION: READ COMMITTED' },
    failure: /^bank: wrong total/,
  },
  'etcd passes': { ...ETCD, soakSeeds: 20 },
  'etcd passes through grpc': { ...ETCD, edits: { 'adapter: etcd.js': ETCD_CALLS }, soakSeeds: 3 },
  'etcd passes through grpc-js': { ...ETCD, edits: { 'etcd.js': 'etcd-grpc.js' }, soakSeeds: 3 },
  'etcd passes with replaced members and watches': {
    ...ETCD,
    file: 'etcd-survives-an-operator',
    soakSeeds: 10,
  },
  'our server passes with joins, leaves, replaced disks and restarts': OPERATED,
  'our server passes with full stops, a lost disk and wrong clocks': {
    ...OPERATED,
    file: 'orrery-survives-its-worst-day',
  },
  'our server keeps expiring values when one clock is wrong': { ...OPERATED, edits: WRONG_CLOCK },
  'our server passes an upgrade from the last release, with joins and leaves': {
    ...OPERATED,
    soakSeeds: 3,
    edits: {
      [PROGRAM]: 'current',
      'port: 5001': `port: 5001\n    prepare: ln -s ${RELEASED} current`,
      'replace: { stopped: rm -rf data': `upgrade: { stopped: ln -sf ${PROGRAM} current`,
      'restart: { stopped: true }': '',
      'rounds: 5': 'rounds: 4',
    },
  },
  'MongoDB with majorities passes': { ...MONGODB, soakSeeds: 20 },
  'MongoDB with w: 1 loses writes': { ...MONGODB, file: 'mongodb-loses-writes', failure: LOST },
  'NATS JetStream loses writes': {
    program: 'nats-server',
    file: 'nats-loses-writes',
    failure: LOST,
    isSoakOnly: true,
  },
  'our server passes with the storage log': OWN,
  'our server passes with the storage json': {
    ...OWN,
    edits: { 'storage log': 'storage json' },
    isSoakOnly: true,
  },
  'our server passes with the storage lmdb': {
    ...OWN,
    edits: { 'storage log': 'storage lmdb' },
    isSoakOnly: true,
  },
  'our server fails without its sync': {
    ...OWN,
    edits: { 'command: >-\n      node': `${NO_SYNC_SCRIPT}\n    ${WITHOUT_DSYNC}` },
    failure: /^(acknowledged-writes|recovery)/,
    isSoakOnly: true,
  },
};

for (const [title, { program, file: name, edits = {}, failure, soakSeeds = 5, isSoakOnly }] of Object.entries(
  VARIANTS,
)) {
  if (isSoakOnly && !IS_SOAK) continue;
  testWith([program], title, async (t) => {
    const file = join(repositoryRoot, 'testcases/databases/rounds', `${name}.yaml`);
    let text = readFileSync(file, 'utf8');
    for (const [from, to] of Object.entries(edits)) {
      t.true(text.includes(from), from);
      text = text.replace(from, to);
    }
    text = text.replace(RELEASED, () => relative(dirname(file), buildReleased()));
    if (!IS_SOAK) text = text.replace('rounds: 6', 'rounds: 2');
    const { build, measureHere } = prepareTestcase({ file, text });
    await runInMacrotask(() => measureHere?.());
    t.teardown(() => dropSnapshots(build(1)));
    let coverage: Coverage | undefined;
    for (let seed = 1; seed <= (IS_SOAK || failure ? soakSeeds : 1); seed += 1) {
      const { judged, tested } = await runInMacrotask(() => runAndJudge(build(seed)));
      const found = judged.rows.find(
        (row) => row.verdict === 'broken' && failure?.test(`${row.checker}: ${row.witness?.kind}`),
      );
      if (found !== undefined) {
        t.log(`seed ${seed}: ${found.witness?.why}`);
        t.pass();
        return;
      }
      if (failure !== undefined) continue;
      t.deepEqual(
        judged.rows.filter(({ met }) => !met).map((row) => `${row.checker}: ${row.witness?.why ?? row.seen}`),
        [],
        `seed ${seed}`,
      );
      t.true((tested?.writesReadBack ?? 0) >= 10, `seed ${seed}`);
      coverage = addCoverage(coverage, tested);
    }
    t.deepEqual(listIdleActions(coverage), []);
    t.is(failure, undefined, 'no seed fails in this way');
  });
}

testWith([REDIS.program], 'Redis keeps its writes through power failures at its crash points', async (t) => {
  const file = join(repositoryRoot, 'testcases/databases/rounds', `${REDIS.file}.yaml`);
  const testcase = prepareTestcase({ file, text: readFileSync(file, 'utf8') });
  t.teardown(() => dropSnapshots(testcase.build(1)));
  const { grade } = await runFirstOfRow(testcase, 'crash-all');
  // After a kill, Redis serves an unacknowledged write that it has not synced. The scenario does not promise otherwise.
  t.deepEqual([grade.failed, grade.models[0], grade.reasons], [['register'], 'regular', {}]);
  t.true(grade.passed.includes('acknowledged-writes'));
  const tried = grade.crashPoints
    .filter(isTried)
    .map(({ name }) => name)
    .join('\n');
  for (const call of [/^write end of \S*aof/m, /^sync \S*aof/m]) t.regex(tried, call);
});
