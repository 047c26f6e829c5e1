import { isReserved, RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import { RESERVED_PREFIX_BYTE } from './reader.ts';
import { Writer } from './writer.ts';

/** Writes the prefix of the keys of transactions and locks as one byte. */
export class ShortKeyWriter extends Writer {
  override text(value: string): void {
    if (!isReserved(value)) return super.text(value);
    this.uint(1);
    this.byte(RESERVED_PREFIX_BYTE);
    super.text(value.slice(RESERVED_PREFIX.length));
  }
}
