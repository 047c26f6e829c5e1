import test from 'ava';
import { type NodeId, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation } from '../../../../src/base/model/operation.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { LogicalClock } from '../../../../src/store/node/core/coordinator/logical-clock.ts';
import type { QuorumReply } from '../../../../src/store/node/core/coordinator/quorum-operation.ts';
import { QuorumRead } from '../../../../src/store/node/core/coordinator/quorum-read.ts';
import { QuorumWrite } from '../../../../src/store/node/core/coordinator/quorum-write.ts';
import { RingQuorum } from '../../../../src/store/node/core/ring/key-quorum.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { kinds, RecordedEffects, replies, sends } from '../recorded-effects.ts';
import { recordAt, SOME_KEY } from '../replication/records.ts';

type Answer = 'ok' | 'absent' | 'exists' | 'superseded' | 'lost' | 'awaited';

/** Operations for which the coordinator counts replies. A compare-and-set uses the consensus register. */
type Counted = Exclude<Operation['kind'], 'cas'>;

const OPERATIONS: Readonly<Record<Counted, Operation>> = {
  create: { kind: 'create', key: SOME_KEY, value: 'new' },
  read: { kind: 'read', key: SOME_KEY },
  update: { kind: 'update', key: SOME_KEY, value: 'new' },
  put: { kind: 'put', key: SOME_KEY, value: 'new' },
  delete: { kind: 'delete', key: SOME_KEY },
};

const request = requestId(0);
const NOW = tick(0);

/** An operation that has asked the replicas n1, n2 … */
function startOperation(kind: Counted, replicaCount: number, needed = 2) {
  const effects = new RecordedEffects();
  const host = { settings: CLASSIC, clock: new LogicalClock(nodeId(9), 1), effects, forget: () => {} };
  const replicas = Array.from({ length: replicaCount }, (_, index) => nodeId(index + 1));
  const clientRequest = {
    request,
    operation: OPERATIONS[kind],
    receivedAt: NOW,
    deadline: tick(30),
    extraTicks: ticks(0),
  };
  const quorum = new RingQuorum(replicas, needed);
  const operation =
    kind === 'read'
      ? new QuorumRead(host, clientRequest, quorum)
      : new QuorumWrite(host, clientRequest, quorum, NOW);
  operation.start();
  effects.take();
  return { operation, effects };
}

/** The values of a read differ, so that a quorum does not hold one yet. */
function toReply(kind: Counted, from: NodeId, answer: Exclude<Answer, 'lost' | 'awaited'>): QuorumReply {
  if (kind === 'read')
    return { kind: 'fetched', request, record: answer === 'ok' ? recordAt(from) : undefined };
  return { kind: 'replicated', request, judgement: answer === 'ok' ? 'applied' : answer, version: undefined };
}

function pendingWith(kind: Counted, answers: readonly Answer[]) {
  const started = startOperation(kind, answers.length);
  answers.forEach((answer, i) => {
    const from = nodeId(i + 1);
    if (answer === 'lost') started.operation.onMemberRemoved(from);
    else if (answer !== 'awaited') started.operation.onReply(from, toReply(kind, from, answer), NOW);
  });
  return started;
}

const FAILURES: readonly (readonly [kind: Counted, answers: readonly Answer[], outcome: string])[] = [
  ['create', ['awaited', 'awaited', 'awaited'], 'unknown: timeout'],
  ['create', ['lost', 'lost', 'lost'], 'unknown: timeout'],
  ['create', ['ok', 'awaited', 'awaited'], 'unknown: partial-write'],
  ['create', ['ok', 'exists', 'exists'], 'unknown: partial-write'],
  ['create', ['exists', 'exists', 'awaited'], 'unknown: timeout'],
  ['create', ['exists', 'exists', 'lost'], 'unknown: timeout'],
  ['create', ['exists', 'exists', 'exists'], 'failed: exists'],
  ['create', ['superseded', 'superseded', 'superseded'], 'failed: unavailable'],
  ['update', ['ok', 'absent', 'absent'], 'unknown: partial-write'],
  ['update', ['absent', 'absent', 'absent'], 'failed: not-found'],
  ['update', ['absent', 'absent', 'awaited'], 'unknown: timeout'],
  ['update', ['superseded', 'absent', 'lost'], 'unknown: timeout'],
  ['delete', ['absent', 'absent'], 'failed: not-found'],
  ['delete', ['ok', 'lost', 'lost'], 'unknown: partial-write'],
  ['delete', ['absent', 'lost', 'lost'], 'unknown: timeout'],
  ['read', ['awaited', 'awaited', 'awaited'], 'failed: unavailable'],
  ['read', ['ok', 'lost', 'lost'], 'failed: unavailable'],
  ['read', ['absent', 'absent', 'ok'], 'failed: not-found'],
  ['read', ['absent', 'absent', 'awaited'], 'failed: not-found'],
  ['read', ['absent', 'lost', 'lost'], 'failed: unavailable'],
  ['read', ['ok', 'absent', 'lost'], 'failed: unavailable'],
  ['read', ['ok', 'absent', 'awaited'], 'failed: unavailable'],
  ['read', ['ok', 'ok', 'absent'], 'failed: unavailable'],
];

for (const [kind, answers, expected] of FAILURES) {
  test(`a ${kind} whose replicas say ${answers.join(', ')} ends ${expected}`, (t) => {
    const { operation, effects } = pendingWith(kind, answers);
    operation.onTimer(tick(30));
    const outcomes = replies(effects.take()).map((outcome) =>
      outcome.kind === 'ok' ? 'ok' : `${outcome.kind}: ${outcome.reason}`,
    );
    t.deepEqual(outcomes, [expected]);
  });
}

test('a reply counts once, and only from a replica that was asked and not removed', (t) => {
  const { operation, effects } = pendingWith('create', ['ok', 'lost', 'awaited']);
  const again = (from: number) => operation.onReply(nodeId(from), toReply('create', nodeId(from), 'ok'), NOW);
  for (const from of [1, 2, 7]) again(from);
  operation.onMemberRemoved(nodeId(1));
  t.deepEqual(effects.take(), []);
  again(3);
  const last = effects.take();
  t.deepEqual(kinds(last), ['note', 'reply', 'cancel-timer']);
  t.deepEqual(replies(last), [{ kind: 'ok', value: 'new' }]);
});

type Held = number | 'nothing' | 'tombstone';

const WRITE_BACKS: Readonly<
  Record<string, readonly [Readonly<Record<number, Held>>, Held, readonly number[]]>
> = {
  'all agree: nobody is stale': [{ 1: 5, 2: 5, 3: 5 }, 5, []],
  'the older copy is stale': [{ 1: 5, 2: 3 }, 5, [2]],
  'who has nothing is stale': [{ 1: 'nothing', 2: 5, 3: 5 }, 5, [1]],
  'all but the newest are stale': [{ 1: 4, 2: 3, 3: 5 }, 5, [1, 2]],
  'an older tombstone is stale': [{ 1: 'tombstone', 2: 9, 3: 9 }, 9, [1]],
  'a newer tombstone is not overwritten': [{ 1: 'tombstone', 2: 5, 3: 5 }, 5, []],
  'nobody has anything': [{ 1: 'nothing', 2: 'nothing' }, 'nothing', []],
  'tombstones alone are nothing to write back': [{ 1: 'tombstone', 2: 'nothing' }, 'nothing', []],
};

/** The tombstones of the table lie between the versions 5 and 9. */
const TOMBSTONE_AT = 7;

for (const [title, [held, newest, stale]] of Object.entries(WRITE_BACKS)) {
  test(`where ${title}`, (t) => {
    const answers = Object.values(held).map(answerOf);
    const valueCount = answers.filter((record) => typeof record?.value === 'string').length;
    const { operation, effects } = startOperation('read', answers.length, Math.max(1, valueCount));
    for (const [index, record] of answers.entries())
      operation.onReply(nodeId(index + 1), { kind: 'fetched', request, record }, NOW);
    t.is((operation as QuorumRead).found?.version.counter ?? 'nothing', newest);
    t.deepEqual(
      sends(effects.take()).map(({ to }) => Number(to)),
      [...stale],
    );
  });
}

function answerOf(held: Held): StoredRecord | undefined {
  if (held === 'nothing') return undefined;
  return held === 'tombstone' ? recordAt(TOMBSTONE_AT, null) : recordAt(held);
}
