import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';
import { MessageCount } from '../../../../src/store/classic/logs/message-count.ts';

const MESSAGE = { kind: 'fetch', request: 0, key: 'k' } as never;

/** The counts of a run with these packets: tick, node, and for received ones their number. */
function countMessages(
  nodes: number,
  sent: readonly (readonly [tick: number, node: number])[],
  received: readonly (readonly [tick: number, node: number, times: number])[] = [],
): MessageCount {
  const count = new MessageCount(nodes);
  const recorder = createRecorder({ reader: count });
  for (const [at, node] of sent) recorder.recordSent(tick(at), nodeId(node), nodeId(1), MESSAGE);
  for (const [at, node, times] of received)
    for (let n = 0; n < times; n += 1) recorder.recordReceived(tick(at), nodeId(node), nodeId(1), MESSAGE);
  recorder.digest.flush();
  return count;
}

test('each node has lines of ten (sent, received) pairs, then its totals and an empty line', (t) => {
  const sent = [
    [0, 1],
    [11, 2],
  ] as const;
  const count = countMessages(2, sent, [[11, 1, 1234]]);
  const blank = ' '.repeat('node   1 '.length);
  const zero = ' (   0,    0)';
  t.deepEqual(
    [...count.chunks(12)],
    [
      `node   1  (   1,    0)${zero.repeat(9)}\n${blank}${zero} (   0, 1234)\n` +
        'node   1 sent_total      1  recv_total   1234\n\n',
      `node   2 ${zero.repeat(10)}\n${blank}${zero} (   1,    0)\n` +
        'node   2 sent_total      1  recv_total      0\n\n',
    ],
  );
});

test('a run of ten ticks has one line of pairs', (t) => {
  const [text = ''] = [...new MessageCount(1).chunks(10)];
  t.is(text.split('\n').length, 4);
});

test('the tables grow with the length of the run', (t) => {
  const sent = [
    [9999, 3],
    [5, 3],
  ] as const;
  const count = countMessages(3, sent);
  const text = [...count.chunks(10_000)][2] ?? '';
  t.is(text.split('(   1,    0)').length, 3);
  t.true(text.endsWith('(   1,    0)\nnode   3 sent_total      2  recv_total      0\n\n'));
});

test('with more than 1 000 nodes only the totals are counted', (t) => {
  const count = countMessages(1001, [[7, 1001]], [[8, 1001, 1]]);
  t.is([...count.chunks(700)][1000], 'node 1001 sent_total      1  recv_total      1\n\n');
});

test('every packet is counted when it is sent, even if it is lost', (t) => {
  const count = new MessageCount(2);
  const recorder = createRecorder({ reader: count });
  recorder.recordSentToAll(tick(1), nodeId(1), [nodeId(2), nodeId(2)], MESSAGE);
  recorder.recordDropped(tick(1), nodeId(1), nodeId(2), MESSAGE, 'loss');
  recorder.recordReceived(tick(2), nodeId(2), nodeId(1), MESSAGE);
  recorder.digest.flush();
  t.deepEqual([recorder.sentCount, recorder.receivedCount], [2, 1]);
  t.deepEqual(
    [...count.chunks(3)],
    [
      'node   1  (   0,    0) (   2,    0) (   0,    0)\nnode   1 sent_total      2  recv_total      0\n\n',
      'node   2  (   0,    0) (   0,    0) (   0,    1)\nnode   2 sent_total      0  recv_total      1\n\n',
    ],
  );
});
