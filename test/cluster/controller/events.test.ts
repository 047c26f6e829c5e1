import { once } from 'node:events';
import { get } from 'node:http';
import test from 'ava';
import { until } from '../../until.ts';
import { send } from '../server/clients.ts';
import { TestCluster } from '../server/running.ts';

/** Far longer than anything takes, even on a busy machine. */
const LONG_MS = 600_000;
let cluster: TestCluster;

test.before(async () => {
  cluster = await TestCluster.start(3);
});

test.after.always(async () => {
  await cluster?.stop();
});

test.serial('the controller sends the state and the data of the cluster over Socket.IO', async (t) => {
  // As a browser that polls: opens a session and a namespace, then fetches events.
  const base = `${cluster.controller}/socket.io/?EIO=4&transport=polling`;
  const { sid } = JSON.parse((await send('GET', base)).body.slice(1)) as { sid: string };
  await send('POST', `${base}&sid=${sid}`, '40');
  let received = '';
  await until('both events', async () => {
    received += (await send('GET', `${base}&sid=${sid}`)).body;
    return received.includes('"data_update"') ? true : undefined;
  });
  t.regex(received, /42\["cluster_update",\{"status":"ready","replica_count":3,.*"ring":\{"epoch":\d+/);
  t.regex(received, /42\["data_update",\{"nodes":\[\{"node_id":1,"address":"[\d.:]+","keys":\d+\}/);
});

test.serial('the controller ignores every offer of an upgrade but the WebSocket of Socket.IO', async (t) => {
  const offer = (upgrade: string) => ({ connection: 'Upgrade', upgrade });
  for (const upgrade of ['h2c', 'websocket'])
    t.is((await send('PUT', `${cluster.controller}/kv/a`, '{"value":1}', offer(upgrade))).status, 200);
  const base = `${cluster.controller}/socket.io/?EIO=4&transport=`;
  t.is((await send('GET', `${base}polling`, undefined, offer('h2c'))).status, 200);
  const key = Buffer.alloc(16).toString('base64');
  const headers = { ...offer('websocket'), 'sec-websocket-version': '13', 'sec-websocket-key': key };
  const [{ statusCode }, socket] = await once(get(`${base}websocket`, { headers }), 'upgrade');
  socket.destroy();
  t.is(statusCode, 101);
});

test.serial('a paused node continues in the same process, and subscribers are notified', async (t) => {
  t.timeout(LONG_MS);
  let received = '';
  const listening = get(`${cluster.controller}/cluster/events`, (response) => {
    response.on('data', (part) => {
      received += String(part);
    });
  });
  const waitFor = (text: string) => until(text, async () => (received.includes(text) ? true : undefined));
  const signal = async (what: string) =>
    (await send('POST', `${cluster.controller}/cluster/nodes/2/${what}`)).status;
  await waitFor('event: node_update\ndata: {"nodes":[{"node_id":1,');
  t.deepEqual([await signal('continue'), await signal('pause'), await signal('pause')], [409, 202, 409]);
  await waitFor('"status":"paused","starts":1');
  t.is((await send('PUT', `http://${cluster.node(1)}/kv/meanwhile`, '{"value":1}')).status, 200);
  t.is(await signal('continue'), 202);
  await cluster.waitUntilHealthy([]);
  t.is((await cluster.report())[1]?.starts, 1);
  const { body } = await send('GET', `${cluster.controller}/cluster/records/meanwhile`);
  t.regex(
    body,
    /^\{"replica_node_ids":\[\d,\d,\d\],"records":\[\{"node_id":\d,"version":"\d+@1\.\d+","value":"1"/,
  );
  listening.destroy();
});

test.serial('a paused node that is continued from outside is online again', async (t) => {
  await send('POST', `${cluster.controller}/cluster/nodes/3/pause`);
  t.is((await cluster.report())[2]?.status, 'paused');
  await cluster.kill([3], 'SIGCONT');
  await cluster.waitUntilHealthy([]);
});
