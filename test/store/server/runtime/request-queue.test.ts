import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { ReadBudget } from '../../../../src/store/server/runtime/read-budget.ts';
import { RequestQueue } from '../../../../src/store/server/runtime/request-queue.ts';

test('a closed queue replies to later requests at once that they did not happen', async (t) => {
  const queue = new RequestQueue(() => undefined, 10_000, new ReadBudget(1, 1));
  await queue.close(10_000);
  const outcomes: unknown[] = [];
  const read = { kind: 'read', key: key('k') } as const;
  queue.submit(read, 60_000, (outcome) => outcomes.push(outcome));
  queue.list({ prefix: '', after: undefined, limit: 1 }, 60_000, (page) => outcomes.push(page));
  const timers = process.getActiveResourcesInfo();
  queue.submit(read, 60_000, (outcome) => outcomes.push(outcome));
  t.deepEqual(process.getActiveResourcesInfo(), timers);
  t.deepEqual(outcomes, new Array(3).fill({ kind: 'failed', reason: 'unavailable' }));
});
