import test from 'ava';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

test.serial('a write has Retry-After only if it has certainly failed', async (t) => {
  const { address, node } = await openLoneServer(t, { compat: true, operationTimeoutMs: 200 });
  const url = `http://${address}`;
  await until(
    'a key',
    async () => (await send('PUT', `${url}/kv/p`, '{"value":1}')).status === 200 || undefined,
  );
  // From now on the node starts writes, and never learns that they are durable.
  Object.assign(node.runtime ?? {}, { onAppendDurable: () => {} });
  const replies = await Promise.all([
    send('PUT', `${url}/kv/a?level=quorum`, '{"value":1}'),
    send('DELETE', `${url}/kv?prefix=p&level=quorum`),
    send('GET', `${url}/setKey?key=c&value=1`),
    // This one does not get as far as its commit.
    send('PUT', `${url}/txn/kv/b`, '{"value":1}'),
  ]);
  const unknown = [503, 'unknown', undefined];
  t.deepEqual(
    replies.map(({ status, body, headers }) => [status, JSON.parse(body).outcome, headers['retry-after']]),
    [unknown, unknown, unknown, [503, 'failed', '1']],
  );
});
