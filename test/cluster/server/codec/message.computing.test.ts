import test from 'ava';
import { tick } from '../../../../src/base/model/time.ts';
import { Reader } from '../../../../src/cluster/server/codec/reader.ts';
import { Writer } from '../../../../src/cluster/server/codec/writer.ts';
import { downgradeMessage, hashMessage, messageField } from '../../../../src/store/format/message.ts';

test('the hash of gossip in a large group includes when its last member sent a heartbeat', (t) => {
  // The oldest wave comes first. The newest one contains only the sender.
  const gossip = (...words: number[]) => {
    const waves = {
      newestTick: tick(9),
      count: words.length,
      wordsPerWave: 1,
      words: Int32Array.from(words),
      start: 0,
    };
    return hashMessage({ kind: 'waves', waves });
  };
  t.not(gossip(0b111, 0b011, 0b001), gossip(0b111, 0b101, 0b001));
  t.is(gossip(0b111, 0b011, 0b001), gossip(0b111, 0b011, 0b001));
  t.not(gossip(0b111), gossip(0b011));
});

test('a comparison carries the purge history, except to a node of 0.14.0', (t) => {
  const compare = { kind: 'compare', round: 1, ring: 2, counter: 3, nodes: [], inEpoch: 4 } as const;
  const message = {
    ...compare,
    purges: { horizon: 5, maxCounter: 1, erasure: { until: 6, minCounter: 7, slices: [8, 900] } },
  };
  const writer = new Writer();
  messageField.write(writer, message);
  t.deepEqual(messageField.read(new Reader(writer.take())), message);
  t.deepEqual(downgradeMessage(message), compare);
});
