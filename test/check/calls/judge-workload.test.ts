import test from 'ava';
import type { NodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { type CallRecord, type MessageBody, readCalls } from '../../../src/check/calls/call-history.ts';
import { judgeWorkload } from '../../../src/check/calls/judge-workload.ts';
import { TraceIndex } from '../../../src/check/trace/trace-index.ts';
import type { WorkloadName } from '../../../src/scenario/maelstrom/call-workload.ts';

/** A call to a node. Without a reply, it ends by a timeout. */
type Exchange = readonly [node: number, request: MessageBody, reply?: MessageBody, isFinal?: true];

/** Creates the records of calls, each of which ends before the next one begins. */
function createCalls(exchanges: readonly Exchange[]): readonly CallRecord[] {
  const trace = new TraceIndex();
  for (const [call, [node, request, reply, isFinal]] of exchanges.entries()) {
    const commonFields = { node: node as NodeId, client: node, call };
    const requestText = JSON.stringify(request);
    trace.add({
      kind: 'called',
      tick: tick(2 * call),
      ...commonFields,
      text: requestText,
      ...(isFinal ? { isFinal } : {}),
    });
    const answer = reply === undefined ? {} : { text: JSON.stringify(reply) };
    trace.add({ kind: 'returned', tick: tick(2 * call + 1), ...commonFields, ...answer });
  }
  return readCalls(trace, (node) => `n${node}`);
}

function findWitnessKind(workload: WorkloadName, exchanges: readonly Exchange[]): string {
  const { verdict } = judgeWorkload(workload, createCalls(exchanges), 'strict-serializable');
  return verdict.kind === 'broken' ? verdict.witness.kind : verdict.kind;
}

const add = (delta: number): MessageBody => ({ type: 'add', delta });
const READ: MessageBody = { type: 'read' };
const broadcast = (message: number): MessageBody => ({ type: 'broadcast', message });
const messages = (...found: number[]): MessageBody => ({ type: 'read_ok', messages: found });
const value = (found: number): MessageBody => ({ type: 'read_ok', value: found });
const send = (msg: number): MessageBody => ({ type: 'send', key: 'a', msg });
const sent = (offset: number): MessageBody => ({ type: 'send_ok', offset });
const poll = (from: number): MessageBody => ({ type: 'poll', offsets: { a: from } });
const polled = (...found: readonly (readonly number[])[]): MessageBody => ({
  type: 'poll_ok',
  msgs: { a: found },
});
const txn = (...steps: readonly (readonly (string | number | null | number[])[])[]): MessageBody => ({
  type: 'txn',
  txn: steps,
});
const txnReply = (...steps: readonly (readonly (string | number | null | number[])[])[]): MessageBody => ({
  type: 'txn_ok',
  txn: steps,
});
const BROADCAST_OK: MessageBody = { type: 'broadcast_ok' };
const ADD_OK: MessageBody = { type: 'add_ok' };
/** Each subset of these additions has a sum of its own. */
const UNKNOWN_POWERS = Array.from({ length: 18 }, (_, power): Exchange => [2, add(2 ** power)]);

const CASES: readonly (readonly [WorkloadName, string, string, readonly Exchange[]])[] = [
  ['echo', 'the same text', 'holds', [[1, { type: 'echo', echo: 'a' }, { type: 'echo_ok', echo: 'a' }]]],
  ['echo', 'another text', 'wrong echo', [[1, { type: 'echo', echo: 'a' }, { type: 'echo_ok', echo: 'b' }]]],
  [
    'echo',
    'a reply of another type',
    'malformed reply',
    [[1, { type: 'echo', echo: 'a' }, { type: 'ok', echo: 'a' }]],
  ],
  [
    'unique-ids',
    'an id that two nodes give',
    'repeated id',
    [
      [1, { type: 'generate' }, { type: 'generate_ok', id: [1, 2] }],
      [2, { type: 'generate' }, { type: 'generate_ok', id: [1, 2] }],
    ],
  ],
  [
    'broadcast',
    'a message that all have',
    'holds',
    [
      [1, broadcast(1), BROADCAST_OK],
      [2, READ, messages(1), true],
    ],
  ],
  [
    'broadcast',
    'a message that one node lacks',
    'lost',
    [
      [1, broadcast(1), BROADCAST_OK],
      [1, READ, messages(1), true],
      [2, READ, messages(), true],
    ],
  ],
  [
    'broadcast',
    'a message that nobody sent',
    'unexpected',
    [
      [1, broadcast(1), BROADCAST_OK],
      [2, READ, messages(1, 2), true],
    ],
  ],
  [
    'broadcast',
    'a message twice',
    'duplicated',
    [
      [1, broadcast(1), BROADCAST_OK],
      [2, READ, messages(1, 1), true],
    ],
  ],
  [
    'broadcast',
    'a message of unknown fate that is nowhere',
    'holds',
    [
      [1, broadcast(1)],
      [1, broadcast(2), BROADCAST_OK],
      [2, READ, messages(2), true],
    ],
  ],
  [
    'broadcast',
    'no read in the end',
    'undecided',
    [
      [1, broadcast(1), BROADCAST_OK],
      [2, READ, messages(1)],
    ],
  ],
  [
    'g-counter',
    'the sum',
    'holds',
    [
      [1, add(2), ADD_OK],
      [2, add(3), ADD_OK],
      [1, READ, value(5), true],
    ],
  ],
  [
    'g-counter',
    'less than the sum',
    'wrong sum',
    [
      [1, add(2), ADD_OK],
      [2, add(3), ADD_OK],
      [1, READ, value(3), true],
    ],
  ],
  [
    'pn-counter',
    'a sum with what may have been added',
    'holds',
    [
      [1, add(2), ADD_OK],
      [2, add(-3)],
      [1, READ, value(-1), true],
      [2, READ, value(2), true],
    ],
  ],
  [
    'pn-counter',
    'a sum among more than are tracked',
    'holds',
    [...UNKNOWN_POWERS, [1, READ, value(2 ** 18 - 1), true]],
  ],
  [
    'pn-counter',
    'a sum above all that are possible',
    'wrong sum',
    [...UNKNOWN_POWERS, [1, READ, value(2 ** 18), true]],
  ],
  ['pn-counter', 'a fraction', 'malformed reply', [[1, READ, value(0.5), true]]],
  [
    'lin-kv',
    'a write that is read',
    'holds',
    [
      [1, { type: 'write', key: 0, value: 1 }, { type: 'write_ok' }],
      [2, { type: 'read', key: 0 }, value(1)],
    ],
  ],
  [
    'lin-kv',
    'a read of an older value',
    'stale read',
    [
      [1, { type: 'write', key: 0, value: 1 }, { type: 'write_ok' }],
      [1, { type: 'write', key: 0, value: 2 }, { type: 'write_ok' }],
      [2, { type: 'read', key: 0 }, value(1)],
    ],
  ],
  [
    'kafka',
    'messages in order',
    'holds',
    [
      [1, send(7), sent(0)],
      [1, send(8), sent(3)],
      [2, poll(0), polled([0, 7], [3, 8])],
    ],
  ],
  [
    'kafka',
    'an offset left out',
    'lost write',
    [
      [1, send(7), sent(0)],
      [1, send(8), sent(1)],
      [2, poll(0), polled([1, 8])],
    ],
  ],
  [
    'kafka',
    'offsets out of order',
    'nonmonotonic poll',
    [
      [1, send(7), sent(0)],
      [1, send(8), sent(1)],
      [2, poll(0), polled([1, 8], [0, 7])],
    ],
  ],
  [
    'kafka',
    'two messages at one offset',
    'inconsistent offsets',
    [
      [1, send(7), sent(0)],
      [2, send(8), sent(0)],
    ],
  ],
  [
    'kafka',
    'a message at two offsets',
    'duplicated',
    [
      [1, send(7), sent(0)],
      [2, poll(1), polled([1, 7])],
    ],
  ],
  [
    'txn-list-append',
    'an append that is gone',
    'lost update',
    [
      [1, txn(['r', 1, null], ['append', 1, 1]), txnReply(['r', 1, null], ['append', 1, 1])],
      [2, txn(['r', 1, null], ['append', 1, 2]), txnReply(['r', 1, null], ['append', 1, 2])],
      [2, txn(['r', 1, null]), txnReply(['r', 1, [2]])],
    ],
  ],
  ['txn-list-append', 'a reply without the steps', 'malformed reply', [[1, txn(['r', 1, null]), txnReply()]]],
  [
    'lin-kv',
    'no read that succeeds',
    'undecided',
    [[1, { type: 'write', key: 0, value: 1 }, { type: 'write_ok' }]],
  ],
  [
    'kafka',
    'a message that no poll finds in the end',
    'lost write',
    [
      [1, send(7), sent(0)],
      [2, poll(0), polled(), true],
    ],
  ],
  ['kafka', 'a message that nobody sent', 'unexpected', [[2, poll(0), polled([0, 7])]]],
  [
    'txn-rw-register',
    'a value that is read',
    'holds',
    [
      [1, txn(['w', 1, 1]), txnReply(['w', 1, 1])],
      [2, txn(['r', 1, null]), txnReply(['r', 1, 1])],
    ],
  ],
];

for (const [workload, title, expected, exchanges] of CASES)
  test(`${workload}: ${title}: ${expected}`, (t) => {
    t.is(findWitnessKind(workload, exchanges), expected);
  });

test('a run is undecided if no request succeeds', (t) => {
  t.is(findWitnessKind('echo', [[1, { type: 'echo', echo: 'a' }, { type: 'error', code: 11 }]]), 'undecided');
});
