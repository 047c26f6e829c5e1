import { setTimeout as wait } from 'node:timers/promises';
import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import type { Operation } from '../../../../src/base/model/operation.ts';
import { computeEtag } from '../../../../src/cluster/server/rest/etag.ts';
import { KvRoutes } from '../../../../src/cluster/server/rest/kv.ts';
import { ReadBudget } from '../../../../src/cluster/server/runtime/read-budget.ts';
import { RequestQueue } from '../../../../src/cluster/server/runtime/request-queue.ts';
import type { ReplyHandler } from '../../../../src/cluster/server/runtime/runtime.ts';

const TIMEOUT_MS = 1_000;
const READ_MS = 200;

/** Delays reads, and replies to writes at once. */
class SlowReadQueue extends RequestQueue {
  readonly timeouts: number[] = [];

  override submit({ kind }: Operation, timeoutMs: number, reply: ReplyHandler): void {
    this.timeouts.push(timeoutMs);
    if (kind === 'read') void wait(READ_MS).then(() => reply({ kind: 'ok', value: '1' }, undefined));
    else reply({ kind: 'ok', value: '2' }, undefined);
  }
}

test('a conditional write has one timeout for its read and its write', async (t) => {
  const requestQueue = new SlowReadQueue(() => undefined, TIMEOUT_MS, new ReadBudget(1, 1));
  const kv = new KvRoutes({
    requestQueue,
    keySpaces: { explainMissingKey: () => undefined },
    getNodeId: () => nodeId(1),
    maxValueBytes: 1_000,
  });
  const headers = { 'if-match': computeEtag('1') };
  const status = await new Promise((resolve) => {
    const response = { destroyed: false, writableEnded: false, writeHead: resolve, end: () => {} };
    void kv.handle(
      { method: 'PUT', headers, warn: () => {}, readText: () => '{"value":2}', fail: resolve },
      response,
      'k',
      `timeout_ms=${TIMEOUT_MS}`,
    );
  });
  const [whole = 0, rest = 0] = requestQueue.timeouts;
  t.deepEqual([status, whole], [200, TIMEOUT_MS]);
  // Timers may elapse a millisecond early.
  t.true(rest <= TIMEOUT_MS - READ_MS + 2, `${rest} ms were left`);
});
