/** Records the history of a real cluster without options through kills, a freeze and a join, and lets `check` judge it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

/** Operations that get a definite response. */
const OPERATION_COUNT = 20_000;
const CLIENT_COUNT = 9;
const KEY_COUNT = 4;
const NODE_COUNT = 5;

test.serial('a cluster without options is linearizable through kills, a freeze and a join', async (t) => {
  t.is(await recordAndCheck(t, ''), 0);
});

test.serial('the same load at the level quorum is not', async (t) => {
  t.is(await recordAndCheck(t, 'level=quorum'), 1);
});

/** Returns the exit status of `check`. */
async function recordAndCheck(t: ExecutionContext, query: string) {
  const folder = temporaryFolder(t);
  const port = await freePorts(NODE_COUNT + 2);
  const cluster = new Running(['cluster', '--port', String(port), '--data', join(folder, 'cluster')]);
  t.teardown(() => cluster.stop());
  await cluster.says('ready; Ctrl-C');
  const load = new RegisterLoad(port, query);
  const clients = Array.from({ length: CLIENT_COUNT }, (_, client) => load.run(client));
  await injectFaults(t, port, load).finally(() => load.stop());
  await Promise.all(clients);
  await cluster.stop();
  writeFileSync(join(folder, 'history.ndjson'), load.lines.join(''));
  const { status, stdout } = await follow(['check', 'history.ndjson'], folder);
  t.log(`${load.doneCount} operations done, ${load.failedCount} failed or unknown\n${stdout.slice(0, 600)}`);
  return status;
}

async function injectFaults(t: ExecutionContext, port: number, load: RegisterLoad) {
  const reach = (share: number) =>
    until('the load', async () => load.doneCount >= share * OPERATION_COUNT || undefined);
  const control = async (path: string) =>
    t.is((await send('POST', `http://127.0.0.1:${port}/cluster/nodes${path}`)).status, 202, path);
  await reach(0.1);
  await control('/1/kill');
  await reach(0.25);
  await control('/2/pause');
  // Long enough for the others to consider it down.
  await sleep(9_000);
  await control('/2/continue');
  await reach(0.5);
  await control('');
  load.nodeCount += 1;
  await reach(0.6);
  await control('/3/kill');
  await reach(0.75);
  await Promise.all([control('/4/kill'), control('/5/kill')]);
  await until('the join', async () => {
    const { members, pending } = JSON.parse((await send('GET', `http://127.0.0.1:${port}/ring`)).body);
    return (pending === null && members.length === NODE_COUNT + 1) || undefined;
  });
  await reach(Math.max(1, load.doneCount / OPERATION_COUNT + 0.1));
}

/** Clients that write, delete, read and list a few keys, each at any node. A deletion is a write of null. */
class RegisterLoad {
  readonly lines: string[] = [];
  nodeCount = NODE_COUNT;
  doneCount = 0;
  failedCount = 0;
  readonly #port: number;
  readonly #query: string;
  #turn = 0;
  #isStopped = false;

  constructor(port: number, query: string) {
    this.#port = port;
    this.#query = query;
  }

  stop() {
    this.#isStopped = true;
  }

  async run(client: number) {
    // After an unknown outcome, a client continues as a new process.
    for (let process = client; !this.#isStopped;) {
      this.#turn += 1;
      const [key, draw] = [`k${Math.floor(Math.random() * KEY_COUNT)}`, Math.random()];
      const method = draw < 0.4 ? 'PUT' : draw < 0.45 ? 'DELETE' : 'GET';
      const path = draw < 0.9 ? `/kv/${key}?` : `/kv?prefix=${key}&values=true&`;
      const call = {
        process,
        f: method === 'GET' ? 'read' : 'write',
        key,
        value: method === 'PUT' ? this.#turn : null,
      };
      this.#record({ ...call, type: 'invoke' });
      const result = await this.#send(method, path, call);
      this.#record({ ...call, ...result });
      if (result.type === 'info') process += CLIENT_COUNT;
      if (result.type === 'ok') this.doneCount += 1;
      else {
        this.failedCount += 1;
        await sleep(100);
      }
    }
  }

  async #send(method: string, path: string, { key, value }: { key: string; value: number | null }) {
    const node = `http://127.0.0.1:${this.#port + 1 + Math.floor(Math.random() * this.nodeCount)}`;
    const { status, body } = await send(
      method,
      node + path + this.#query,
      method === 'PUT' ? `{"value":${value}}` : undefined,
    );
    const reply = JSON.parse(body || '{}');
    const entry = reply.results === undefined ? reply : (reply.results[key] ?? {});
    if ((status === 200 || status === 404) && entry.outcome === undefined)
      return { type: 'ok', value: method === 'GET' ? (entry.value ?? null) : value };
    return { type: method === 'GET' || reply.outcome === 'failed' ? 'fail' : 'info' };
  }

  #record(event: object) {
    this.lines.push(`${JSON.stringify(event)}\n`);
  }
}
