import test from 'ava';
import { Queue } from '../../../src/base/lib/queue.ts';

test('items leave the queue in the order in which they were added', (t) => {
  const queue = new Queue<number>();
  const taken: (number | undefined)[] = [];
  for (let item = 0; item < 3_000; item += 1) {
    queue.push(item);
    if (item >= 10) taken.push(queue.shift());
  }
  t.is(queue.first, taken.length);
  while (queue.length > 0) taken.push(queue.shift());
  t.deepEqual(taken, [...taken.keys()]);
  t.deepEqual([queue.first, queue.shift()], [undefined, undefined]);
});
