import test from 'ava';
import { type Key, key } from '../../../../src/base/model/ids.ts';
import { UNAVAILABLE } from '../../../../src/base/model/operation.ts';
import { BatchReader } from '../../../../src/store/server/rest/batch-reader.ts';
import { QueryParameters } from '../../../../src/store/server/rest/parameters.ts';
import { ReadBudget } from '../../../../src/store/server/runtime/read-budget.ts';
import { RequestQueue } from '../../../../src/store/server/runtime/request-queue.ts';

const createKeys = (group: string, count: number): Key[] =>
  Array.from({ length: count }, (_, index) => key(`${group}/${index}`));

/** The queue answers at once, except for the group `silent`, whose keys fail only when the test calls `timeouts`. */
function createQueue(room: number) {
  const queue = new RequestQueue(() => undefined, 10, new ReadBudget(room, 1));
  const sent: Key[] = [];
  const timeouts: (() => void)[] = [];
  queue.getReplicaGroup = (name) => name.slice(0, name.indexOf('/'));
  queue.lacksReplicas = (read) => read.key.startsWith('suspected');
  queue.submitMany = (reads, _, onReply) => {
    for (const read of reads) {
      sent.push(read.key);
      if (read.key.startsWith('silent')) timeouts.push(() => onReply(read, UNAVAILABLE));
      else onReply(read, { kind: 'ok', value: '1' });
    }
  };
  const open = (connection = { destroyed: false }) =>
    new BatchReader(queue, new QueryParameters('', []), connection);
  return { budget: queue.readBudget, sent, timeouts, open };
}

async function countFound(reader: BatchReader, keys: Set<Key>): Promise<number> {
  for (let step = 0; step < 20; step += 1) await reader.readAny(keys);
  return [...reader.entries.values()].filter((entry) => entry.includes('"found":true')).length;
}

for (const count of [1, 2, 500])
  test(`healthy keys are read behind ${count} without a quorum, which fail after one timeout`, async (t) => {
    const { budget, timeouts, open } = createQueue(8);
    const [reader, keys] = [open(), new Set([...createKeys('silent', count), ...createKeys('up', 17)])];
    t.is(await countFound(reader, keys), 17);
    for (const timeOut of timeouts) timeOut();
    await reader.readAny(keys);
    t.is(reader.entries.size, count + 17);
    t.is(budget.spareBytes, 4);
  });

test('a key whose replicas are suspected is tried last', async (t) => {
  const { sent, open } = createQueue(8);
  t.is(await countFound(open(), new Set([key('suspected/0'), ...createKeys('up', 5)])), 6);
  t.is(sent.at(-1), key('suspected/0'));
});

test('a silent key holds only its own share', async (t) => {
  const { budget, open } = createQueue(200);
  await countFound(open(), new Set([...createKeys('up', 60), key('silent/0')]));
  t.is(budget.spareBytes, 99);
});

test('many requests for silent keys leave room for another', async (t) => {
  const { open } = createQueue(60);
  const keys = [...createKeys('up', 2), ...createKeys('silent', 60)];
  await Promise.all(Array.from({ length: 12 }, () => countFound(open(), new Set(keys))));
  t.is(await countFound(open(), new Set(createKeys('up', 17))), 17);
});

test('nothing is fetched for a client that left while it waited', async (t) => {
  const { budget, sent, open } = createQueue(1);
  const connection = { destroyed: false };
  await budget.reserve(1, 0, undefined);
  const reads = [open(connection).readFirst([key('up/0')]), open().readFirst([key('up/1')])];
  connection.destroyed = true;
  budget.release(1);
  await Promise.all(reads);
  t.deepEqual(sent, [key('up/1')]);
});
