import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { formatFactWarnings } from '../../../src/runner/run/format-facts.ts';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { IS_SOAK } from '../../soak.ts';
import { type Edit, KEEPS_SURPLUS, OTHER_HASH, open, REFERENCE, writeNode } from './edited-node.ts';

const STORE = ['create.conf', 'delete.conf', 'read.conf', 'update.conf'];
const CLASSIC = [...STORE, 'singlefailure.conf', 'multifailure.conf', 'msgdropsinglefailure.conf'];
const HARDER = readdirSync(join(testcases, 'own-node'))
  .filter((name) => name.endsWith('.yaml'))
  .sort();
const [JOIN = '', NEWEST = '', STALE = '', MOVE = '', DELETED = '', CONCURRENT = ''] = HARDER;
const listSeeds = (count: number) => Array.from({ length: IS_SOAK ? count : 1 }, (_, index) => index + 1);

for (const [title, names, flags, count] of [
  ['the reference node', [...CLASSIC, ...HARDER], { protocol: REFERENCE }, 200],
  ['with loss, the reference node', CLASSIC, { protocol: REFERENCE, loss: '0.1' }, 100],
  ['the built-in node', HARDER, {}, 200],
] as const)
  for (const name of names)
    test(`${title} passes ${name}`, (t) => {
      const run = open(name, flags);
      for (const seed of listSeeds(count)) {
        const { verdict, failures, facts, skipped } = run(seed);
        t.deepEqual(
          [verdict, failures, facts?.unchecked, skipped],
          ['holds', [], undefined, []],
          `seed ${seed}`,
        );
      }
    });

const ACCEPT = 'for (const [key, entry] of own) this';
const COMMON_BUGS: readonly (readonly [string, string, string, ...Edit[]])[] = [
  [
    'a join that is never repeated',
    JOIN,
    'live nodes see different rings',
    ['this.draw(absent, 1)', 'this.draw(absent, this.node.now() < 4 ? 1 : 0)'],
  ],
  [
    'a read that the last reply wins',
    NEWEST,
    'a stale read',
    ['.sort((a, b) => compare(a.version, b.version))', ''],
  ],
  [
    'a repair that never overwrites',
    STALE,
    'a replica keeps a stale copy',
    [ACCEPT, 'for (const [key, entry] of own) if (!this.replica.entries.has(key)) this'],
  ],
  ['a surplus copy', MOVE, 'a key is kept on the wrong node', KEEPS_SURPLUS],
  [
    'a read that the first reply wins',
    NEWEST,
    'a stale read',
    ['.sort((a, b) => compare(a.version, b.version))', '.reverse()'],
  ],
  [
    'a ring that is rebuilt only when its size changes',
    JOIN,
    'the ring chooses the wrong replicas',
    ['this.tokens = undefined;', ''],
    ['this.tokens ??=', 'if (this.tokens?.length !== this.members.length) this.tokens ='],
  ],
  [
    'a repeated request that always succeeds',
    CONCURRENT,
    'a write without a quorum',
    [
      'const vote = this.votes',
      'const old = this.votes.get(message.request); if (old) return { ...old, success: true }; const vote = this.votes',
    ],
  ],
  [
    'a ring of four hosts',
    'create.conf',
    'most nodes get no keys',
    ['this.members = members;', 'this.members = members.filter((id) => id <= 4);'],
  ],
];
for (const [bug, name, kind, ...edits] of COMMON_BUGS)
  test(`${bug} fails with one sentence, with either hash`, (t) => {
    for (const hash of [[], OTHER_HASH]) {
      const run = open(name, { protocol: writeNode(t, [...edits, ...hash]) });
      for (const seed of listSeeds(20)) {
        const { verdict, kinds } = run(seed);
        t.deepEqual([verdict, kinds], ['broken', [kind]], `seed ${seed}`);
      }
    }
  });

const SET = 'this.entries.set(key, entry);';
const ERASES: Edit = [SET, `if (entry.value === null) this.entries.delete(key); else ${SET}`];
const START = 'this.node.hashKey(key)';
const NO_REPAIR: Edit = ['stabilizer.tick();', ''];
const NO_REMOVAL: Edit = ['removeAfterTicks: 16', 'removeAfterTicks: 999'];
const OTHER_BUGS: readonly (readonly [kind: string, name: string, Edit, loss?: string])[] = [
  ['a write without a quorum', 'create.conf', ['writeQuorum: 2', 'writeQuorum: 1'], '0.1'],
  ['a read without a quorum', 'read.conf', ['readQuorum: 2', 'readQuorum: 1'], '0.1'],
  ['the replicas do not depend on the key', 'create.conf', [START, '0']],
  ['the nodes disagree on the replicas', 'create.conf', [START, 'this.node.hashKey(key + this.node.id)']],
  ['the ring chooses the wrong replicas', 'create.conf', [', ...this.tokens];', '];']],
  ['a replica has not stored what it acknowledged', 'update.conf', ["kind !== 'read'", "kind === 'create'"]],
  [
    'a stored write is answered as failed',
    'update.conf',
    ["'unknown', reason: 'timeout'", "'failed', reason: 'unavailable'"],
  ],
  [
    'a copy differs from what the client wrote',
    'read.conf',
    ['.store(key, entry)', ".store(key, { ...entry, value: 'x' })"],
  ],
  [
    'a write is lost without a crash',
    'create.conf',
    [NO_REPAIR[0], 'if (node.now() === 200) replica.entries.clear();'],
  ],
  ['a replica lacks its copy', 'read.conf', NO_REPAIR],
  ['a crashed node stays a member', STALE, NO_REMOVAL],
  ['a running node is no member', 'create.conf', ['this.node.joined(member);', '']],
  [
    'a replica refuses a write that it has applied',
    CONCURRENT,
    [
      'const vote = this.votes',
      'if (this.votes.has(message.request)) this.node.served(message.request, false); const vote = this.votes',
    ],
  ],
  [
    'live nodes see different rings',
    JOIN,
    ['heartbeat <= known.heartbeat', '(!known.isAlive || heartbeat <= known.heartbeat)'],
  ],
  ['a deleted key has a value', DELETED, ERASES],
  ['the replicas end with different values', CONCURRENT, [' || a[1] - b[1] || a[2] - b[2]', '']],
];
for (const [kind, name, edit, loss] of OTHER_BUGS)
  test(`an own node fails with "${kind}"`, (t) => {
    const { verdict, kinds } = open(name, { protocol: writeNode(t, [edit]), loss })();
    t.is(verdict, 'broken');
    t.true(kinds.includes(kind), kinds.join());
  });

test('the classic testcases accept another hash, and a delete that erases its entry', (t) => {
  const protocol = writeNode(t, [...OTHER_HASH, ERASES]);
  for (const name of STORE)
    t.like(open(name, { protocol })(), { verdict: 'holds', facts: { figures: { lostKeys: 0 } } }, name);
});

test('a deleted key that returns is not counted as lost', (t) => {
  const { facts } = open(DELETED, { protocol: writeNode(t, [ERASES]) })();
  t.is(facts?.figures.lostKeys, 0);
  t.regex(`${facts && formatFactWarnings(facts)}`, /^\d deleted keys? ha\w+ RETURNED$/);
});

test('unfinished nodes earn the points that the tutorial promises', (t) => {
  const earn = (name: string, edit: Edit) => open(name, { protocol: writeNode(t, [edit]) })().points?.earned;
  t.is(earn('singlefailure.conf', NO_REMOVAL), 20);
  t.is(earn('read.conf', NO_REPAIR), 24);
});

test('a node with only membership earns those points, and is told what a store needs', (t) => {
  const protocol = writeNode(t, [
    ['requested: (', 'a: ('],
    ['replicas: (', 'b: ('],
    ['records: (', 'c: ('],
  ]);
  t.is(open('multifailure.conf', { protocol })().verdict, 'holds');
  t.regex(open('read.conf', { protocol })().failures[0]?.why ?? '', /requested.*replicas.*records/);
});

test('a key whose copies all crash is a fact, and a run that is too short says what it has not checked', (t) => {
  const file = join(temporaryFolder(t), 'a.yaml');
  const faults =
    '[{ at: 20, operation: { create: k, value: a } }, { at: 30, crash: { replicas-of: k, ranks: [0, 1, 2] } }]';
  for (const [end, unchecked] of [
    [330, undefined],
    [329, 'short'],
  ]) {
    writeFileSync(file, `{ title: a, profile: classic, checkState: true, faults: ${faults}, end: ${end} }`);
    const { kinds, facts, verdict } = open(file, { protocol: REFERENCE })();
    t.deepEqual([kinds, facts?.figures.lostKeys, facts?.unchecked], [[], 1, unchecked]);
    t.is(verdict, unchecked ? 'undecided' : 'holds');
  }
});
