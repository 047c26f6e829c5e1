import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { RefusedError } from '../../../src/cluster/client/errors.ts';
import { listen } from '../server/clients.ts';

const WRITES: readonly ((client: Client) => Promise<{ readonly status: number }>)[] = [
  (client) => client.put('k', 1),
  (client) => client.create('k', 1),
  (client) => client.delete('k'),
  (client) => client.deletePrefix('k'),
  (client) => client.txn({ delete: ['k'] }),
  (client) => client.ask('POST', '/cluster/leave'),
];

test.serial(
  'a refused request throws with the outcome of its write, apart from 404, 409 and 412',
  async (t) => {
    let reply = { status: 0, body: {} as unknown };
    const address = await listen(t, ({ url }, response) =>
      url === '/ring/arcs'
        ? response.writeHead(404).end()
        : response
            .writeHead(reply.status, { 'content-type': 'application/json' })
            .end(JSON.stringify(reply.body)),
    );
    const client = new Client({ nodes: [address], timeoutMs: 60_000, strict: true });
    t.teardown(() => client.close());
    for (const [status, body, outcome] of [
      [401, { title: 'Not allowed', detail: 'send the token' }, 'failed'],
      [507, { title: 'No memory' }, 'failed'],
      [500, { title: 'Internal error' }, 'unknown'],
      [502, 'a page of a proxy', 'unknown'],
      [503, { outcome: 'unknown', forgotten: true }, 'unknown'],
    ] as const) {
      reply = { status, body };
      for (const write of WRITES)
        t.like(await t.throwsAsync(write(client), { instanceOf: RefusedError }), {
          status,
          outcome,
          body,
          address,
        });
      t.like(await t.throwsAsync(client.get('k'), { instanceOf: RefusedError }), {
        status,
        outcome: 'failed',
      });
    }
    for (const status of [404, 409, 412]) {
      reply = { status, body: {} };
      for (const write of WRITES) t.like(await write(client), { status });
    }
  },
);

test.serial(
  'a plain write is not sent again after the 503 of a proxy, which may have passed it on',
  async (t) => {
    let count = 0;
    const address = await listen(t, ({ method }, response) => {
      if (method === 'PUT') count += 1;
      response.writeHead(503).end('unavailable');
    });
    const client = new Client({ nodes: [address], timeoutMs: 60_000 });
    t.teardown(() => client.close());
    t.like(await t.throwsAsync(client.put('k', 1)), { status: 503, outcome: 'unknown' });
    t.is(count, 1);
  },
);
