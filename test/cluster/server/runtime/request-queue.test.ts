import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { ReadBudget } from '../../../../src/cluster/server/runtime/read-budget.ts';
import { RequestQueue } from '../../../../src/cluster/server/runtime/request-queue.ts';
import type { Runtime } from '../../../../src/cluster/server/runtime/runtime.ts';
import type { Tracing } from '../../../../src/cluster/server/tracing/tracing.ts';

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

test('a reply runs in the context of its request, although all deadlines share one timer', async (t) => {
  const context = new AsyncLocalStorage<number>();
  const silentRuntime = { canReachReplicas: () => true, request: () => {} } as unknown as Runtime;
  const bind: Tracing['bind'] = (callback) => AsyncResource.bind(callback);
  const queue = new RequestQueue(() => silentRuntime, 10_000, new ReadBudget(1, 1), bind);
  t.teardown(() => queue.close(0));
  const readContextOfReply = () =>
    new Promise((resolve) =>
      queue.submit({ kind: 'read', key: key('k') }, 1, () => resolve(context.getStore())),
    );
  t.deepEqual(await Promise.all([1, 2].map((id) => context.run(id, readContextOfReply))), [1, 2]);
});

test('only so many reads of large values run at once as fit the read budget, and small ones pass them', (t) => {
  const started: string[] = [];
  const runtime = {
    core: { getValueLength: (name: string) => (name === 'large' ? 1e6 : 100), getTransferTicks: () => 0 },
    canReachReplicas: () => true,
    request: (operation: { key: string }) => started.push(operation.key),
  } as unknown as Runtime;
  const queue = new RequestQueue(() => runtime, 10_000, new ReadBudget(2e6, 1));
  t.teardown(() => queue.close(0));
  for (const name of ['large', 'large', 'large', 'small'])
    queue.submit({ kind: 'read', key: key(name) }, undefined, () => {});
  t.deepEqual(started, ['large', 'large', 'small']);
});
