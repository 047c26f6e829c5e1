// Speaks as much of MariaDB's client protocol as a user without a password needs.
import { count } from './counter.mjs';
import { openConnection } from './request.mjs';

const PROTOCOL_41_AND_SECURE_CONNECTION = 0x8200;
const [QUERY, OK, END, ERROR] = [3, 0, 0xfe, 0xff];

await count(async () => {
  const exchange = openConnection('app1', 3306, (bytes) => 4 + bytes.readUIntLE(0, 3));
  const receive = async (request) => {
    const body = (await exchange(request)).subarray(4);
    if (body[0] === ERROR) throw new Error(`${body.subarray(3)}`);
    return body;
  };
  const send = (sequence, body) => receive(Buffer.from([body.length, 0, 0, sequence, ...body]));
  /** Resolves to the one number that a statement selects, if it selects any. */
  const query = async (text) => {
    if ((await send(0, Buffer.from([QUERY, ...Buffer.from(text)])))[0] === OK) return undefined;
    while ((await receive())[0] !== END);
    const row = await receive();
    await receive();
    return Number(`${row.subarray(1)}`);
  };
  await receive();
  const login = Buffer.concat([Buffer.alloc(32), Buffer.from('root\0\0')]);
  login.writeUInt32LE(PROTOCOL_41_AND_SECURE_CONNECTION);
  await send(1, login);
  let sent = 0;
  return {
    create: async () => {
      await query('CREATE DATABASE shop');
      await query('CREATE TABLE shop.counter AS SELECT 0 AS n');
    },
    increment: () => query('UPDATE shop.counter SET n = n + 1').then(() => ++sent),
    read: () => query('SELECT n FROM shop.counter'),
  };
});
