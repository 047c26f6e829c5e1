import test from 'ava';
import type { Key, RequestId } from '../../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../../src/base/model/reserved-keys.ts';
import { ShortKeyWriter } from '../../../../src/cluster/server/codec/short-key-writer.ts';
import { messageField } from '../../../../src/store/format/message.ts';
import { measureMessage } from '../../../../src/store/format/message-size.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { MESSAGES } from '../../../store/format/examples/messages.ts';

test('the size of a message of the store is the length of what a real node sends', (t) => {
  const keys = ['é€😀', 'x'.repeat(127), 'x'.repeat(128), '€'.repeat(6_000), `${RESERVED_PREFIX}k`];
  const fetches = keys.map(
    (key, index): Message => ({ kind: 'fetch', request: (128 ** index) as RequestId, key: key as Key }),
  );
  for (const message of [...MESSAGES, ...fetches]) {
    const writer = new ShortKeyWriter();
    messageField.write(writer, message);
    t.is(measureMessage(message), writer.length, message.kind);
  }
});

test('the size of a message of a custom protocol is the length of its JSON in UTF-8', (t) => {
  t.is(measureMessage({ kind: 'guest', text: '{"a":"€"}' }), 11);
});
