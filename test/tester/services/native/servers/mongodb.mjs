// Speaks as much of MongoDB's OP_MSG and of BSON as a counter needs.
import { count } from './counter.mjs';
import { openConnection } from './request.mjs';

const OP_MSG = 2013;
const TYPES = { string: 2, object: 3, boolean: 8, number: 16 };
const int32 = (value) => Buffer.from(Int32Array.of(value).buffer);

function encode(value) {
  if (typeof value === 'number') return int32(value);
  if (typeof value === 'boolean') return Buffer.of(value);
  if (typeof value === 'string') return Buffer.concat([int32(value.length + 1), Buffer.from(`${value}\0`)]);
  const fields = Object.entries(value).flatMap(([name, field]) => [
    Buffer.from([TYPES[typeof field], ...Buffer.from(`${name}\0`)]),
    encode(field),
  ]);
  const body = Buffer.concat([...fields, Buffer.of(0)]);
  return Buffer.concat([int32(4 + body.length), body]);
}

await count(async () => {
  const exchange = openConnection('app1', 27017, (bytes) => bytes.readInt32LE());
  const add = async (amount) => {
    const update = { query: { _id: 1 }, update: { $inc: { total: amount } }, upsert: true, new: true };
    const body = encode({ findAndModify: 'counter', ...update, writeConcern: { j: true }, $db: 'shop' });
    const header = [21 + body.length, 1, 0, OP_MSG, 0].map(int32);
    const reply = await exchange(Buffer.concat([...header, Buffer.of(0), body]));
    const field = reply.indexOf('\x10total\0');
    if (field < 0 || reply.includes('writeConcernError')) throw new Error(`${reply}`);
    return reply.readInt32LE(field + 7);
  };
  return { increment: () => add(1), read: () => add(0) };
});
