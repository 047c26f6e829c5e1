import type { ByteWriter } from '../../base/codec/field.ts';
import { utf8Length } from '../../base/lib/utf8-length.ts';
import { isReserved, RESERVED_PREFIX } from '../../base/model/reserved-keys.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import { messageField } from './message.ts';

/**
 * Returns the size of a packet in bytes, without the headers of any transport. For the store, that is the length of
 * the encoding that real nodes send. For a custom protocol, it is the length of the message's JSON in UTF-8.
 */
export function measureMessage(message: AnyMessage): number {
  if (message.kind === 'guest') return utf8Length(message.text);
  const counter = new ByteCounter();
  messageField.write(counter, message);
  return counter.bytes;
}

/** Counts what the server's `ShortKeyWriter` would write. */
class ByteCounter implements ByteWriter {
  bytes = 0;

  byte(): void {
    this.bytes += 1;
  }

  uint(value: number): void {
    this.bytes += 1;
    for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) this.bytes += 1;
  }

  int32(): void {
    this.bytes += 4;
  }

  text(value: string): void {
    const isShortened = isReserved(value);
    const length = utf8Length(isShortened ? value.slice(RESERVED_PREFIX.length) : value);
    this.uint(length);
    this.bytes += length + (isShortened ? 2 : 0);
  }
}
