import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { EventSource } from 'undici';
import { Client } from '../../../../src/cluster/client/client.ts';
import type { Change } from '../../../../src/cluster/client/events.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

/** Relays TCP, so that a connection can be broken while both ends keep running. */
async function openRelay(t: ExecutionContext, to: string) {
  const [host, port] = to.split(':');
  const sockets = new Set<Socket>();
  const cut = () => {
    for (const socket of sockets) socket.destroy();
    sockets.clear();
  };
  const relay = createServer((near) => {
    const far = connect(Number(port), host);
    near.pipe(far).pipe(near);
    for (const socket of [near, far]) {
      sockets.add(socket);
      socket.on('error', () => {});
      socket.on('close', () => {
        near.destroy();
        far.destroy();
      });
    }
  }).listen(0, '127.0.0.1');
  t.teardown(() => {
    relay.close();
    cut();
  });
  await once(relay, 'listening');
  return { address: `127.0.0.1:${(relay.address() as AddressInfo).port}`, cut };
}

test.serial('an EventSource that began with after=now gets the changes during a disconnection', async (t) => {
  const { address } = await openLoneServer(t);
  const relay = await openRelay(t, address);
  const put = (value: string) => send('PUT', `http://${address}/kv/k`, JSON.stringify({ value }));
  await put('before');
  const received: string[] = [];
  const source = new EventSource(`http://${relay.address}/watch?key=k&after=now`);
  t.teardown(() => source.close());
  source.addEventListener('reached', () => received.push('reached'));
  source.addEventListener('changed', (event) => {
    const { data } = event as MessageEvent;
    received.push((JSON.parse(String(data)) as { readonly value: string }).value);
  });
  const waitFor = (what: string) => until(what, async () => (received.includes(what) ? true : undefined));
  await waitFor('reached');
  relay.cut();
  await put('while away');
  await waitFor('while away');
  t.false(received.includes('before'));
});

test.serial('a watch gets 410 from a cluster that was founded anew', async (t) => {
  const [{ address }, anew] = await Promise.all([openLoneServer(t), openLoneServer(t)]);
  await send('PUT', `http://${address}/kv/k`, '{"value":1}');
  const client = new Client({ nodes: [address] });
  t.teardown(() => client.close());
  const changes = client.watch({ key: 'k' });
  await changes.next();
  const next = changes.next();
  await send('PUT', `http://${address}/kv/k`, '{"value":2}');
  const { position } = (await next).value as Change;
  t.is(typeof position, 'string');
  const { status, body } = await send('GET', `http://${anew.address}/watch?key=k&after=${position}`);
  t.is(status, 410);
  t.regex(body, /another cluster, such as the one before a restore/);
});

test.serial('a watch of a key reports no other keys that begin with it', async (t) => {
  const { address } = await openLoneServer(t);
  const client = new Client({ nodes: [address] });
  t.teardown(() => client.close());
  for (const key of ['k2', 'k']) await send('PUT', `http://${address}/kv/${key}`, '{"value":1}');
  const changes = client.watch({ key: 'k' });
  t.like((await changes.next()).value, { key: 'k' });
  await send('PUT', `http://${address}/kv/k2`, '{"value":2}');
  await send('PUT', `http://${address}/kv/k`, '{"value":2}');
  t.like((await changes.next()).value, { key: 'k', value: 2 });
});
