import type { Key, NodeId, RequestId } from '../../core/ids.ts';
import type { Seat } from '../../core/membership/seat.ts';
import type { Tick } from '../../core/time.ts';
import { absorb, hashText } from '../../lib/hash.ts';
import { narrow, text, uint } from './basic.ts';
import { orNull } from './compound.ts';
import type { Field } from './field.ts';

const isNode = (value: number): value is NodeId => value >= 1 && value <= 0x7fff_ffff;
/** A seat is `zone * 1024 + weight`, with a weight of at least 1; see `core/membership/seat.ts`. */
const isSeat = (value: number): value is Seat => value % 1024 >= 1 && value < 0x4000_0000;
const isNotNegative = <T extends number>(value: number): value is T => value >= 0;

export const node = narrow(uint, isNode, 'a node');
export const seat = narrow(uint, isSeat, 'a seat');
export const tick: Field<Tick> = narrow(uint, isNotNegative<Tick>, 'a tick');

export const request: Field<RequestId> = narrow(uint, isNotNegative<RequestId>, 'a request');
/** A request number, or none for messages of repairs. */
export const maybeRequest: Field<RequestId | undefined> = {
  ...orNull(request),
  digest: (h, value) => absorb(h, value ?? -1),
};

/** The number of a client request; negative for a request that the sender made itself. */
export const signedRequest: Field<RequestId> = {
  ...request,
  write: (writer, value) => {
    writer.byte(value < 0 ? 1 : 0);
    writer.uint(Math.abs(value));
  },
  read: (reader) => (reader.byte() === 1 ? 0 - reader.uint() : reader.uint()) as RequestId,
};

/** A key, hashed separately and then added as one word. */
export const key: Field<Key> = {
  ...narrow(text, (value): value is Key => typeof value === 'string', 'a key'),
  digest: (h, value) => absorb(h, hashText(value, 0)),
};
/** A key whose characters are added to the hash one by one, as older digests require. */
export const keyByCharacters: Field<Key> = { ...key, digest: text.digest };
