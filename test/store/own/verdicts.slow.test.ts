import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { formatFactWarnings } from '../../../src/runner/run/format-facts.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { IS_SOAK } from '../../soak.ts';
import {
  CLASSIC,
  DELETED,
  type Edit,
  ERASES,
  HARDER,
  listSeeds,
  MOVE,
  NO_REMOVAL,
  NO_REPAIR,
  OTHER_HASH,
  open,
  RANDOM,
  REFERENCE,
  STORE,
  writeNode,
} from './edited-node.ts';

for (const [title, names, flags, count] of [
  ['the reference node', [...CLASSIC, ...HARDER], { protocol: REFERENCE }, 200],
  [
    'with loss, the reference node',
    IS_SOAK ? CLASSIC : ['read.conf', 'multifailure.conf'],
    { protocol: REFERENCE, loss: '0.1' },
    100,
  ],
  ['the built-in node', HARDER, {}, 200],
] as const)
  for (const name of names)
    test(`${title} passes ${name}`, (t) => {
      const run = open(name, flags);
      for (const seed of listSeeds(name === RANDOM ? 1000 : count)) {
        const { verdict, failures, facts, skipped } = run(seed);
        t.deepEqual(
          [verdict, failures, facts?.unchecked, skipped],
          ['holds', [], undefined, []],
          `seed ${seed}`,
        );
      }
    });

test('the reference node keeps a value if a lone node is asked to create its key, and if its replicas restart', (t) => {
  const file = join(temporaryFolder(t), 'a.yaml');
  const faults = [
    { at: 20, operation: { create: 'apple', value: 'old' } },
    { at: 30, partition: { isolate: 'n1' }, until: 60 },
    { at: 55, operation: { create: 'apple', value: 'new', by: 'n1' } },
    ...['n5', 'n2', 'n8'].map((crash, turn) => ({ at: 100 + 40 * turn, crash, until: 105 + 40 * turn })),
    { at: 220, operation: { read: 'apple', expect: 'old' } },
  ];
  writeFileSync(
    file,
    JSON.stringify({ title: 'a', profile: 'classic', cluster: { nodes: 10 }, faults, end: 250 }),
  );
  t.is(open(file, { protocol: REFERENCE })().verdict, 'holds');
});

test('the reference node drops no copy on the word of its former replicas', (t) => {
  // In this seed, a key gets three other replicas between a round of copies and their confirmations.
  t.deepEqual(open('read.conf', { protocol: REFERENCE, set: { hashModulo: 'on' } })(1).kinds, []);
});

test('a cluster of one node that refuses all writes is undecided', (t) => {
  t.is(open('create.conf', { protocol: REFERENCE, set: { nodes: '1' } })().verdict, 'undecided');
});

test('the update that must fail need not reach the last replica, but the read must', (t) => {
  const protocol = writeNode(t, [
    ['if (!votes.has(replica))', 'if (!votes.has(replica) && message.version[0] !== 225)'],
  ]);
  t.deepEqual(
    ['update.conf', 'read.conf'].map((name) => open(name, { protocol })().points?.earned),
    [40, 31],
  );
});

const SEND = 'for (const replica of replicas) if (!votes.has(replica)) this.node.send(replica, message);';
const OTHER_DESIGNS: Readonly<Record<string, readonly Edit[]>> = {
  'reads from two replicas, and from the third only if it must': [
    [
      SEND,
      `const isFirstRead = message.operation.kind === 'read' && this.node.now() === message.version[0];
      if (isFirstRead) replicas = replicas.slice(0, 2);
      ${SEND}`,
    ],
  ],
  'asks a quorum before it writes': [
    [
      SEND,
      `const { asked = new Set() } = this.pending.get(message.request);
      if (message.operation.kind !== 'read' && asked.size < 2)
        return replicas.forEach((id) => this.node.send(id, { kind: 'ask', request: message.request }));
      ${SEND}`,
    ],
    [
      "if (message.kind === 'gossip')",
      `if (message.kind === 'ask') node.send(from, { ...message, kind: 'ready' });
      else if (message.kind === 'ready') {
        const pending = coordinator.pending.get(message.request);
        if (pending && (pending.asked ??= new Set()).size < 2 && pending.asked.add(from).size === 2) coordinator.send(pending);
      } else if (message.kind === 'gossip')`,
    ],
  ],
};
for (const [design, edits] of Object.entries(OTHER_DESIGNS))
  test(`a node that ${design} earns its points, and meets the deadlines`, (t) => {
    const protocol = writeNode(t, edits);
    for (const name of IS_SOAK ? ['read.conf', 'update.conf', MOVE, DELETED] : ['read.conf', MOVE]) {
      const run = open(name, { protocol });
      for (const seed of listSeeds(20))
        t.like(run(seed), { verdict: 'holds', kinds: [] }, `${name}, seed ${seed}`);
    }
  });

test('a node that resends to the current replicas is told which new one has answered', (t) => {
  const protocol = writeNode(t, [[SEND, `replicas = this.ring.getReplicas(message.operation.key); ${SEND}`]]);
  const { points } = open('read.conf', { protocol })();
  t.is(points?.earned, 31);
  t.regex(points?.rows[2]?.seen ?? '', /node 6, a new replica, answered at tick 24\d/);
});

function openShort(t: ExecutionContext, source: string | readonly Edit[], faults: readonly object[] = []) {
  const file = join(temporaryFolder(t), 'a.yaml');
  const isChecked = faults.some((fault) => 'crash' in fault);
  const scenario = { title: 'a', profile: 'classic', cluster: { nodes: 3 }, faults, checkState: isChecked };
  writeFileSync(file, JSON.stringify({ ...scenario, end: isChecked ? 340 : 40 }));
  return open(file, { protocol: writeNode(t, source) })();
}

test('before its first message, a node may know only itself, node 1 and its own requests', (t) => {
  const judge = (body: string, faults?: readonly object[]) =>
    openShort(
      t,
      `export default (node) => { const handlers = { replicas: () => [1], records: () => new Map(), requested() {} }; ${body}; return handlers; };`,
      faults,
    )
      .failures.filter(({ kind }) => kind === 'a node knows what no message has told it')
      .map(({ why }) => why.split(',')[0]);
  const read = [{ at: 5, operation: { read: 'k', by: 'n1' } }];
  t.deepEqual(judge('node.joined(1); node.joined(node.id)'), []);
  t.deepEqual(judge('node.send(node.id, 0); handlers.received = () => node.joined(3)'), [
    'node 1 reported node 3 as joined at tick 0',
  ]);
  t.deepEqual(judge('handlers.requested = (request) => node.served(request, false)', read), []);
  t.deepEqual(judge("node.setTimer('t', 9); handlers.elapsed = () => node.served(0, false)", read), [
    'node 2 served a request of node 1 at tick 9',
  ]);
  const remembers = 'if (node.now() > 9) node.joined(3); else node.send(2, 0)';
  t.deepEqual(judge(remembers, [{ at: 10, crash: 'n2', until: 12 }]), []);
});

test('a second reply that differs gets one warning, and changes nothing else', (t) => {
  const faults = ['a', 'b'].map((create) => ({ at: 20, operation: { create, value: 'v', answer: 'ok' } }));
  const [plain, same, other] = ['', 'decideWrite(pending)', "{ kind: 'unknown', reason: 'timeout' }"].map(
    (answer) =>
      openShort(
        t,
        [
          [
            ': decideWrite(pending));',
            `: decideWrite(pending)); ${answer && `this.node.reply(request, ${answer});`}`,
          ],
        ],
        faults,
      ),
  );
  t.deepEqual([other?.verdict, `${other?.digest}`], ['holds', `${plain?.digest}`]);
  t.deepEqual(same?.facts && formatFactWarnings(same.facts), []);
  t.regex(
    `${other?.facts && formatFactWarnings(other.facts)}`,
    /^request \d was answered with ok \("v"\), and again by node \d at tick 22 with unknown \(timeout\); [^;]*$/,
  );
});

for (const [why, edit] of [
  [
    /node 2 is running at the end, but node 1 has never reported it as joined$/,
    ['this.node.joined(member);', ''],
  ],
  [/node 3 has been down since tick 30, but node 1 has not removed it in that time$/, NO_REMOVAL],
  [
    /node 1 removed it at tick 4\d, and reported it as joined again at tick 4\d$/,
    ['this.node.removed(member);', 'this.node.removed(member); this.node.joined(member);'],
  ],
] as const)
  test(`a wrong list of members says how it came about: ${why.source}`, (t) => {
    t.regex(openShort(t, [edit], [{ at: 30, crash: 'n3' }]).failures[0]?.why ?? '', why);
  });

test('a ring moves as many copies in an own node as in the built-in one, and hash modulo N moves more', (t) => {
  const [builtIn, ring, modulo] = [
    {},
    { protocol: REFERENCE },
    { protocol: REFERENCE, set: { hashModulo: 'on' } },
  ].map((flags) => open('read.conf', flags)().facts?.figures.copiesMoved);
  t.is(ring, builtIn);
  t.true(Number(modulo) > 2 * Number(ring), `${modulo} and ${ring}`);
  t.is(open('create.conf', {})().facts?.figures.copiesMoved, null);
});

test('the classic testcases accept another hash, and a delete that erases its entry', (t) => {
  const protocol = writeNode(t, [...OTHER_HASH, ERASES]);
  for (const name of IS_SOAK ? STORE : ['delete.conf', 'read.conf'])
    t.like(open(name, { protocol })(), { verdict: 'holds', facts: { figures: { lostKeys: 0 } } }, name);
});

test('the ring of a node that has placed no key is not drawn', (t) => {
  t.true(open('singlefailure.conf', { protocol: writeNode(t, []) })().facts?.hasOtherRing);
});

test('a deleted key that returns is not counted as lost', (t) => {
  const { facts } = open(DELETED, { protocol: writeNode(t, [ERASES]) })();
  t.is(facts?.figures.lostKeys, 0);
  t.regex(`${facts && formatFactWarnings(facts)}`, /^\d deleted keys? ha\w+ RETURNED$/);
});

test('a run that is undecided since a deleted key has returned says so', (t) => {
  const faults = [
    { at: 50, operation: { create: 'k', value: 'v', by: 'n1' } },
    { at: 60, partition: [['n3'], ['n1', 'n2']], until: 65 },
    { at: 61, operation: { delete: 'k', by: 'n1' } },
  ];
  const file = join(temporaryFolder(t), 'a.yaml');
  writeFileSync(
    file,
    JSON.stringify({ title: 't', profile: 'classic', cluster: { nodes: 3 }, faults, end: 100 }),
  );
  const { verdict, rows } = open(file, { protocol: writeNode(t, [ERASES]) })();
  t.is(verdict, 'undecided');
  t.regex(rows.at(-1).seen, /^a deleted key has returned/);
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
  const allowing = 'expect: { acknowledged-writes: unchecked }';
  for (const [rest, unchecked, expected] of [
    ['end: 330', undefined, 'undecided'],
    [`end: 330, ${allowing}`, undefined, 'holds'],
    [`end: 329, ${allowing}`, 'short', 'undecided'],
  ]) {
    writeFileSync(file, `{ title: a, profile: classic, checkState: true, faults: ${faults}, ${rest} }`);
    const { kinds, facts, verdict } = open(file, { protocol: REFERENCE })();
    t.deepEqual([kinds, facts?.figures.lostKeys, facts?.unchecked], [[], 1, unchecked]);
    t.is(verdict, expected, rest);
  }
});

test('a node that drops a copy after one confirmation loses a key', (t) => {
  const protocol = writeNode(t, [['getReplicas(key).every(', 'getReplicas(key).some(']]);
  t.like(open(MOVE, { protocol })(), { verdict: 'broken', facts: { figures: { lostKeys: 1 } } });
});
