import { count } from './counter.mjs';
import { openConnection } from './request.mjs';

await count(async () => {
  const exchange = openConnection('app1', 6379, (bytes) => bytes.indexOf('\n') + 1 || Infinity);
  const add = async (amount) => Number(`${await exchange(`INCRBY n ${amount}\r\n`)}`.slice(1));
  return { increment: () => add(1), read: () => add(0) };
});
