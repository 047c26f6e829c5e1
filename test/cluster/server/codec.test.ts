import test from 'ava';
import * as fc from 'fast-check';
import { unionFromTable } from '../../../src/base/codec/table.ts';
import { key, nodeId, requestId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { CorruptDataError, Reader } from '../../../src/cluster/server/codec/reader.ts';
import { Writer } from '../../../src/cluster/server/codec/writer.ts';
import { logEntryField } from '../../../src/store/format/log-entry.ts';
import { MESSAGES as MESSAGE_TABLE, messageField } from '../../../src/store/format/message.ts';
import { createMemberRows } from '../../../src/store/node/core/membership/heartbeat-list.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { anyOf } from '../../store/format/any-value.ts';
import { anyEntry } from '../../store/node/durability/any-entry.ts';

const version = { counter: 2 ** 41 + 3, writer: nodeId(7), incarnation: 2 };
const request = requestId(2 ** 40);
const record = { key: key('é\u{1F600}'), version, value: 'v'.repeat(300), expires: tick(2 ** 42) };
const none = { ...record, value: null, lineage: { recent: [{ id: 'a', version }], forgotten: version } };

/** A message for each form that a field can have. */
const MESSAGES: readonly Message[] = [
  { kind: 'join', incarnation: 1, beat: 1 },
  {
    kind: 'replicate',
    request,
    verb: 'put',
    record,
    replicas: [nodeId(1)],
    incarnations: [{ node: nodeId(1), incarnation: 4 }],
  },
  { kind: 'replicate', request, verb: 'put', record: none, replicas: [], atomic: true },
  { kind: 'replicated', request, judgement: 'superseded', version: undefined },
  { kind: 'unheard', request, incarnation: 3 },
  { kind: 'fetched', request, record: undefined, promised: version },
  { kind: 'store', request: undefined, records: [record, none] },
  { kind: 'scan', request, listing: { prefix: '', after: undefined, limit: 3 } },
  { kind: 'follow', watch: request, selection: { prefix: '' }, incarnation: 0, after: 0, limit: 1 },
  {
    kind: 'follow',
    watch: request,
    selection: { prefix: 'k', isSingleKey: true },
    incarnation: 2,
    after: 2 ** 40,
    limit: 9,
  },
  {
    kind: 'followed',
    watch: request,
    incarnation: 2,
    after: 3,
    upTo: 4,
    changed: [{ key: key('k'), version }],
  },
  { kind: 'peek', watch: request, poll: 3, keys: [key('k')] },
  { kind: 'peeked', watch: request, poll: 3, records: [none], absentKeys: [key('l')] },
  { kind: 'recall', after: key('k'), incarnation: 3 },
  {
    kind: 'compared',
    round: 1,
    ring: -5,
    counter: 2 ** 40,
    settled: false,
    omittedSlices: [3],
    nodes: [{ treeNode: 3, high: -1, low: 2 ** 31 - 1 }],
    slices: [{ slice: 9, entries: [{ key: key('k'), version: { ...version, expired: true } }] }],
  },
  {
    kind: 'bundle',
    messages: [
      { kind: 'fetch', request, key: key('k') },
      { kind: 'hinted', request, owner: nodeId(3) },
    ],
  },
  {
    kind: 'gossip',
    members: {
      memberRows: createMemberRows(Int32Array.of(1, 9), Int32Array.of(1, 2)),
      createdAt: tick(2 ** 41),
      words: Int32Array.of(4, -1, -(2 ** 31), 5),
      start: 0,
    },
  },
];

test('consecutive messages are decoded as they were encoded', (t) => {
  const writer = new Writer();
  for (const message of MESSAGES) messageField.write(writer, message);
  const reader = new Reader(writer.take());
  for (const message of MESSAGES) t.deepEqual(messageField.read(reader), message);
  t.true(reader.atEnd);
});

test('a message of any kind is decoded as it was encoded', async (t) => {
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(anyOf(unionFromTable(MESSAGE_TABLE)), (message) => {
      const writer = new Writer();
      messageField.write(writer, message);
      t.deepEqual(messageField.read(new Reader(writer.take())), message);
      kinds.add(message.kind);
    }),
    { seed: 1, numRuns: 1_000 },
  );
  t.is(kinds.size, Object.keys(MESSAGE_TABLE).length);
});

test('a heartbeat list in a longer buffer is encoded without the rest of it', (t) => {
  const writer = new Writer();
  const memberRows = createMemberRows(Int32Array.of(5), Int32Array.of(1));
  const members = { memberRows, createdAt: tick(9), words: Int32Array.of(0, 0, 7, 8, 0), start: 2 };
  messageField.write(writer, { kind: 'gossip', members });
  t.deepEqual(messageField.read(new Reader(writer.take())), {
    kind: 'gossip',
    members: { ...members, words: Int32Array.of(7, 8), start: 0 },
  });
});

test('every log entry is decoded as it was encoded', async (t) => {
  await fc.assert(
    fc.property(anyEntry, (entry) => {
      const writer = new Writer();
      logEntryField.write(writer, entry);
      t.deepEqual(logEntryField.read(new Reader(writer.take())), entry);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('arbitrary bytes are decoded as a message or refused, without allocating more than they can hold', async (t) => {
  const writer = new Writer();
  for (const message of MESSAGES) messageField.write(writer, message);
  const sound = writer.take();
  const anyBytes = fc.oneof(
    fc.uint8Array({ maxLength: 200 }),
    fc.tuple(fc.nat(sound.length - 1), fc.nat(255)).map(([at, byte]) => {
      const spoilt = Uint8Array.from(sound);
      spoilt[at] = byte;
      return spoilt;
    }),
  );
  await fc.assert(
    fc.property(anyBytes, (bytes) => {
      const reader = new Reader(Buffer.from(bytes));
      try {
        while (!reader.atEnd) messageField.read(reader);
      } catch (error) {
        if (!(error instanceof CorruptDataError)) throw error;
      }
    }),
    { seed: 2, numRuns: 2_000 },
  );
  t.pass();
});
