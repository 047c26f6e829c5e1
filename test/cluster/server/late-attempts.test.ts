/** Relays delay first attempts at random, so that the retries of the client library overtake them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import seedrandom from 'seedrandom';
import { Client } from '../../../src/cluster/client/client.ts';
import { computeEtag } from '../../../src/cluster/server/rest/etag.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { IS_SOAK } from '../../soak.ts';
import { listen, send } from './clients.ts';
import { openReplicas } from './lone-server.ts';

const OPERATION_COUNT = IS_SOAK ? 20_000 : 1_000;
const CLIENT_COUNT = 4;
const KEY_COUNT = 3;
/** The keys change this often, since no retry is applied to a key that has forgotten a write. */
const OPERATIONS_PER_KEY_SET = 400;
const DELAYED_SHARE = 0.15;

test.serial(
  'a write whose first attempt comes late happens at most once, and never after a refusal',
  async (t) => {
    const random = seedrandom('late attempts');
    const lateAttempts: Promise<unknown>[] = [];
    const openRelay = ({ address }) =>
      listen(t, async (request, response) => {
        // With the ring, the client would bypass the relays.
        if (request.url.startsWith('/ring')) return response.writeHead(404).end();
        const body = await text(request);
        const forward = () => send(request.method, `http://${address}${request.url}`, body, request.headers);
        if (request.headers['idempotency-repeated'] === 'false' && random() < DELAYED_SHARE) {
          lateAttempts.push(sleep(300 * random() ** 3).then(forward));
          return response.destroy();
        }
        const reply = await forward();
        response.writeHead(reply.status, reply.headers).end(reply.body);
      });
    const nodes = await Promise.all((await openReplicas(t, 3)).map(openRelay));
    const store = new Client({ nodes, timeoutMs: 30_000 });
    t.teardown(() => store.close());

    const events: Record<string, unknown>[] = [];
    let processCount = 0;
    const perform = async (call, request) => {
      const process = processCount++;
      events.push({ process, type: 'invoke', ...call });
      const { status, body } = await request().catch((error) =>
        error.outcome === undefined ? Promise.reject(error) : { status: error.outcome },
      );
      const isRead = call.f === 'read' && (status === 200 || status === 404);
      const value = isRead ? (body.value ?? null) : call.value;
      const type = isRead || status < 300 ? 'ok' : status === 'unknown' ? 'info' : 'fail';
      events.push({ process, type, ...call, value });
      return value;
    };
    const runClient = async () => {
      while (processCount < OPERATION_COUNT) {
        const key = `k${Math.floor(processCount / OPERATIONS_PER_KEY_SET)}-${Math.floor(random() * KEY_COUNT)}`;
        const seen = await perform({ f: 'read', key, value: null }, () => store.get(key));
        const [value, etag, choice] = [processCount, computeEtag(JSON.stringify(seen)), random()];
        if (seen === null || choice < 0.15)
          await perform({ f: 'cas', key, value: [null, value] }, () => store.create(key, value));
        else if (choice < 0.35)
          await perform({ f: 'delete', key, value: null }, () => store.delete(key, { level: 'cas' }));
        else await perform({ f: 'cas', key, value: [seen, value] }, () => store.put(key, value, { etag }));
      }
    };
    await Promise.all(Array.from({ length: CLIENT_COUNT }, runClient));
    await Promise.all(lateAttempts);

    const select = (f, type) => events.filter((event) => event.f === f && event.type === type);
    const readValues = new Set(select('read', 'ok').map(({ value }) => value));
    const counts = ['ok', 'fail', 'info'].map((type) => select('cas', type).length);
    t.log(
      `${lateAttempts.length} late attempts; compare-and-sets that succeeded, failed, are unknown: ${counts}`,
    );
    t.true(counts[0] > OPERATION_COUNT / 10 && counts[1] > 0 && lateAttempts.length > OPERATION_COUNT / 30);
    t.deepEqual(
      select('cas', 'fail').filter(({ value }) => readValues.has(value[1])),
      [],
    );
    const folder = temporaryFolder(t);
    writeFileSync(
      join(folder, 'history.ndjson'),
      events.map((event) => `${JSON.stringify(event)}\n`).join(''),
    );
    const { status, stdout } = await follow(['check', 'history.ndjson'], folder);
    t.is(status, 0, stdout);
  },
);
