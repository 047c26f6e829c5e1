import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { listCacheSettings } from './cache-settings.ts';
import { send } from './clients.ts';
import { openReplicas } from './lone-server.ts';

for (const [name, settings] of listCacheSettings())
  test.serial(
    `listings and prefix deletions find a key that their node has missed, with ${name}`,
    async (t) => {
      const servers = await openReplicas(t, 2, settings);
      const [behind, writer] = [servers[0], must(servers[1], 'the second node')];
      const call = async (method: string, path: string) =>
        JSON.parse((await send(method, `http://${behind.address}${path}`)).body);
      const keys = ['listed', 'read', 'deleted'];
      for (const key of keys) t.is((await send('GET', `http://${behind.address}/kv/${key}`)).status, 404);

      // The node misses the writes, the notices to its cache, and all repairs that it has not asked for.
      behind.node.mesh.filterMessage = (message) =>
        /"kind":"(replicate|revoke|store|offer)"/.test(JSON.stringify(message)) ? undefined : message;
      for (const key of keys)
        t.is((await send('PUT', `http://${writer.address}/kv/${key}?level=one`, '{"value":1}')).status, 200);
      let isRead = false;
      writer.node.mesh.filterMessage = (message) => {
        isRead ||= /"kind":"fetch"/.test(JSON.stringify(message));
        return message;
      };

      t.deepEqual(await call('GET', '/kv?prefix=listed'), { keys: ['listed'] });
      t.true(isRead, 'a read settles the key');
      t.deepEqual(await call('GET', '/kv?prefix=read&values=true'), {
        results: { read: { found: true, value: 1 } },
      });
      t.deepEqual(await call('DELETE', '/kv?prefix=deleted'), { status: 'success', deleted: 1 });
      t.is((await send('GET', `http://${writer.address}/kv/deleted?level=linearizable`)).status, 404);
    },
  );
