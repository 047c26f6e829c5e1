import test from 'ava';
import { type NodeId, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation, OperationResult } from '../../../../src/base/model/operation.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { KeyQuorum } from '../../../../src/store/node/replication/key-quorum.ts';
import { PendingOperation } from '../../../../src/store/node/replication/pending-operation.ts';
import { recordAt, SOME_KEY } from './records.ts';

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

function pendingWith(kind: Counted, answers: readonly Answer[]): PendingOperation {
  const replicas: readonly NodeId[] = answers.map((_, i) => nodeId(i + 1));
  const pending = new PendingOperation({
    request: requestId(0),
    operation: OPERATIONS[kind],
    receivedAt: tick(0),
    deadline: tick(30),
    extraTicks: ticks(0),
    keyQuorum: new KeyQuorum([{ replicas, needed: 2 }]),
    targets: {},
    record: recordAt(1),
    isRetry: false,
  });
  answers.forEach((answer, i) => {
    const from = nodeId(i + 1);
    if (answer === 'lost') pending.markRemoved(from);
    else if (answer === 'ok') pending.addReply({ from, record: recordAt(1), success: true });
    else if (answer !== 'awaited')
      pending.addReply({ from, record: undefined, success: false, refusal: answer });
  });
  return pending;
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
    const outcome: OperationResult = pendingWith(kind, answers).failureResult();
    t.is(outcome.kind === 'ok' ? 'ok' : `${outcome.kind}: ${outcome.reason}`, expected);
  });
}

test('a reply counts once, and only from a replica that was asked and not removed', (t) => {
  const pending = pendingWith('create', ['ok', 'lost', 'awaited']);
  const again = (from: number) => pending.addReply({ from: nodeId(from), record: undefined, success: true });
  t.deepEqual([1, 2, 7].map(again), [false, false, false]);
  t.false(pending.markRemoved(nodeId(1)));
  t.is(pending.checkQuorum(), 'waiting');
  t.false(pending.isComplete);
  t.true(again(3));
  t.is(pending.checkQuorum(), 'met');
  t.true(pending.isComplete);
});
