import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { createRecorder, formatTraceLine } from '../../../src/runner/run/trace.ts';
import type { RareEvent, TraceEvent } from '../../../src/sim/trace/event.ts';
import { RARE_EVENTS } from '../../../src/sim/trace/rare-event.ts';
import { logEntryField } from '../../../src/store/format/log-entry.ts';
import { messageField } from '../../../src/store/format/message.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { Reader } from '../../../src/store/server/codec/reader.ts';
import { Writer } from '../../../src/store/server/codec/writer.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { ENTRIES } from './examples/entries.ts';
import { EVENTS } from './examples/events.ts';
import { MESSAGES } from './examples/messages.ts';
import { NOTES } from './examples/notes.ts';

const at = { tick: tick(1), node: nodeId(2) };

/** The output of release 0.1.0 for each example. */
const RECORDED = JSON.parse(readFileSync(join(repositoryRoot, 'test/store/format/formats.json'), 'utf8')) as {
  readonly frames: readonly string[];
  readonly entries: readonly string[];
  readonly lines: readonly string[];
  readonly digests: readonly string[];
};

interface Codec<T> {
  readonly write: (to: Writer, value: T) => void;
  readonly read: (from: Reader) => T;
}

function encode<T>(codec: Codec<T>, value: T): string {
  const writer = new Writer();
  codec.write(writer, value);
  return writer.take().toString('hex');
}

function decode<T>(codec: Codec<T>, bytes: string): T {
  return codec.read(new Reader(Buffer.from(bytes, 'hex')));
}

const received = (message: Message): TraceEvent => ({ kind: 'received', ...at, from: nodeId(3), message });

test('messages are encoded as in release 0.1.0', (t) => {
  t.deepEqual(
    MESSAGES.map((message) => encode(messageField, message)),
    RECORDED.frames,
  );
});

test('an encoded message of release 0.1.0 is decoded to the same message', (t) => {
  for (const frame of RECORDED.frames) t.is(encode(messageField, decode(messageField, frame)), frame);
});

test('log entries are encoded as in release 0.1.0', (t) => {
  t.deepEqual(
    ENTRIES.map((entry) => encode(logEntryField, entry)),
    RECORDED.entries,
  );
});

test('an encoded log of release 0.1.0 is decoded to the same entries', (t) => {
  t.deepEqual(
    RECORDED.entries.map((entry) => decode(logEntryField, entry)),
    ENTRIES,
  );
});

const EVENTS_OF_ALL_KINDS: readonly TraceEvent[] = [
  ...EVENTS,
  ...NOTES.map((note): TraceEvent => ({ kind: 'noted', ...at, note })),
  ...MESSAGES.map(received),
];

test('events are formatted in trace.ndjson as in release 0.1.0', (t) => {
  t.deepEqual(
    EVENTS_OF_ALL_KINDS.map((event) => formatTraceLine(event)),
    RECORDED.lines,
  );
});

test('digests are those of release 0.1.0, so that its flight records can be replayed', (t) => {
  t.deepEqual(EVENTS_OF_ALL_KINDS.map(computeDigest), RECORDED.digests);
});

/**
 * The digest of a run with only this event. A received message is recorded as sent, since the digest has its
 * content only then.
 */
function computeDigest(event: TraceEvent): string {
  const recorder = createRecorder();
  if (event.kind === 'received') recorder.recordSent(event.tick, event.from, event.node, event.message);
  else if (event.kind === 'noted') recorder.recordNote(event.tick, event.node, event.note);
  else if (isRare(event)) recorder.recordRare(event);
  return recorder.digest.toString();
}

function isRare(event: TraceEvent): event is RareEvent {
  return event.kind === 'noted' || event.kind in RARE_EVENTS;
}
