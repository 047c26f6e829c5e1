/** Each test puts one bug into the reference node, and checks the reason for which it fails. */

import test from 'ava';
import { IS_SOAK } from '../../soak.ts';
import {
  CONCURRENT,
  DELETED,
  type Edit,
  ERASES,
  IGNORES_UPDATES,
  JOIN,
  KEEPS_SURPLUS,
  listSeeds,
  MOVE,
  NEWEST,
  NO_REMOVAL,
  NO_REPAIR,
  OTHER_HASH,
  open,
  RANDOM,
  STALE,
  writeNode,
} from './edited-node.ts';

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
const HASHES = [[], OTHER_HASH];
for (const [index, [bug, name, kind, ...edits]] of COMMON_BUGS.entries())
  test(`${bug} fails only for that reason, with either hash`, (t) => {
    for (const hash of HASHES.filter((_, nth) => IS_SOAK || nth === index % HASHES.length)) {
      const run = open(name, { protocol: writeNode(t, [...edits, ...hash]) });
      for (const seed of listSeeds(20)) {
        const { verdict, kinds } = run(seed);
        t.deepEqual(
          [verdict, kinds],
          ['broken', name === NEWEST ? [kind, 'another value'] : [kind]],
          `seed ${seed}`,
        );
      }
    }
  });

const START = 'this.node.hashKey(key)';
const OTHER_BUGS: readonly (readonly [kind: string, name: string, Edit, loss?: string])[] = [
  ['a write without a quorum', 'create.conf', ['writeQuorum: 2', 'writeQuorum: 1'], '0.1'],
  ['a read without a quorum', 'read.conf', ['readQuorum: 2', 'readQuorum: 1'], '0.1'],
  ['the replicas do not depend on the key', 'create.conf', [START, '0']],
  ['the nodes disagree on the replicas', 'create.conf', [START, 'this.node.hashKey(key + this.node.id)']],
  ['the ring chooses the wrong replicas', 'create.conf', [', ...this.tokens];', '];']],
  ['a replica has not stored what it acknowledged', 'update.conf', IGNORES_UPDATES],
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

const TRUSTS_ITSELF: Edit = ['replicas.length < settings.writeQuorum', 'false'];
const SKIPPED_LESSONS: readonly (readonly [bug: string, name: string, why: RegExp, ...Edit[]])[] = [
  [
    'contacts only the introducer, and only when alone',
    JOIN,
    /ring/,
    ['this.draw(absent, 1)', '(peers.length ? [] : [1])'],
  ],
  [
    'gives up when two replies differ',
    NEWEST,
    /found no answer/,
    [
      'votes.size < settings.readQuorum',
      'new Set([...votes.values()].map((vote) => vote.entry?.value)).size > 1',
    ],
  ],
  [
    'answers failed after two refusals',
    DELETED,
    /told that it had no effect/,
    ['.some(({ success }) => success)', '.length === 0'],
  ],
  [
    'waits for the third vote of a write',
    MOVE,
    /a late answer: the create of eagle at tick 63 should get ok within 12 ticks/,
    ['if (hasQuorum(pending) ||', "if ((pending.message.operation.kind === 'read' && hasQuorum(pending)) ||"],
  ],
  [
    'lets a refused write time out',
    DELETED,
    /the update of fig at tick 370 should get failed within 12 ticks/,
    [' || pending.votes.size === pending.replicas.length', ''],
  ],
  [
    'gives a refused create no vote',
    DELETED,
    /the create of fig at tick 400 should get failed within 12 ticks, and got unknown/,
    [
      'pending.votes.set(from, vote);',
      "if (vote.success || pending.message.operation.kind !== 'create') pending.votes.set(from, vote);",
    ],
  ],
  [
    'takes an empty value for a missing one',
    DELETED,
    /the create of Hanoi at tick 506 should get failed/,
    ['held !== undefined && held.value !== null', '!!held?.value'],
  ],
  [
    'cuts a value at its first space',
    DELETED,
    /a copy differs from what the client wrote/,
    ['? operation.value :', "? operation.value.split(' ')[0] :"],
  ],
  ['trusts its ring of one', RANDOM, /\((update|delete) of \S+\) answered not-found/, TRUSTS_ITSELF],
  [
    'copies an entry only after a change',
    RANDOM,
    /node 2 has no copy/,
    [
      'this.confirmed.set(',
      'const sent = [key, entry.version, this.ring.getReplicas(key)].join(); this[sent] = (this[sent] ?? 0) + 1; if (this[sent] > 2) continue; this.confirmed.set(',
    ],
  ],
];
for (const [bug, name, why, ...edits] of SKIPPED_LESSONS)
  test(`a node that ${bug} fails ${name}`, (t) => {
    const run = open(name, { protocol: writeNode(t, edits) });
    for (const seed of listSeeds(20))
      t.regex(
        run(seed)
          .failures.map((failure) => `${failure.kind}: ${failure.why}`)
          .join(),
        why,
        `seed ${seed}`,
      );
  });
