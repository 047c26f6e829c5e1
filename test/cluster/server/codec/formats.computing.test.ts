import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { Reader } from '../../../../src/cluster/server/codec/reader.ts';
import { Writer } from '../../../../src/cluster/server/codec/writer.ts';
import { logEntryField } from '../../../../src/store/format/log-entry.ts';
import { messageField } from '../../../../src/store/format/message.ts';
import { isResolved } from '../../../../src/store/node/ownership/ring-change-request.ts';
import { ENTRIES } from '../../../store/format/examples/entries.ts';
import { MESSAGES } from '../../../store/format/examples/messages.ts';
import { changingEpoch } from '../../../store/format/examples/values.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

/** The output of release 0.1.0 for each example. */
const RECORDED = JSON.parse(readFileSync(join(repositoryRoot, 'test/store/format/formats.json'), 'utf8')) as {
  readonly frames: readonly string[];
  readonly entries: readonly string[];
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

test('a request of 0.5.0 to cancel or pause a change is resolved as soon as it is decoded', (t) => {
  const requests = [
    decode(logEntryField, '0f020200').request,
    ...['00000f0209', '00000f030901'].map((frame) => decode(messageField, frame).wish),
  ];
  for (const request of requests) t.true(isResolved(request, changingEpoch));
});
