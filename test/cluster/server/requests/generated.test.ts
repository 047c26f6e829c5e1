import { randomUUID } from 'node:crypto';
import test, { type ExecutionContext } from 'ava';
import { CONTROLLER_ROUTES } from '../../../../src/cluster/controller/routes.ts';
import { NODE_ROUTES } from '../../../../src/cluster/server/rest/node-routes.ts';
import { IS_SOAK } from '../../../soak.ts';
import { until } from '../../../until.ts';
import { TestCluster } from '../running.ts';
import { generateGrpcRequests } from './grpc-requests.ts';
import { describeLegacyRoutes, generateHttpRequests } from './http-requests.ts';
import { type GeneratedRequest, ODD_PATHS, TOKENS } from './mistakes.ts';
import { GrpcSender, type Response, sendHttp } from './send-generated.ts';

const NODE_COUNT = IS_SOAK ? 3 : 1;
const DAY_MS = 86_400_000;

let cluster: TestCluster;
let lockToken = 0;

test.before(async () => {
  const tokens = ['--token', TOKENS.full, '--read-token', TOKENS.readOnly];
  cluster = await TestCluster.start(NODE_COUNT, ['--replicas', String(NODE_COUNT), '--compat', ...tokens]);
});
test.after.always(() => cluster.stop());

const call = (origin: string, method: string, path: string, body?: object): Promise<Response> =>
  sendHttp(origin, { method, path, body: JSON.stringify(body), token: TOKENS.full });
const callNode = (method: string, path: string, body?: object): Promise<Response> =>
  call(`http://${cluster.node(1)}`, method, path, body);

/** Keys or locks, among which `a` exists and `new` does not. */
interface Space {
  readonly listing: string;
  readonly restore: () => Promise<unknown>;
}

const KEYS: Space = {
  listing: '/kv?values=true',
  restore: () =>
    Promise.all([callNode('PUT', `/kv/a?ttl_ms=${DAY_MS}`, { value: 1 }), callNode('DELETE', '/kv/new')]),
};
const TRANSACTION_KEYS: Space = {
  listing: '/txn/kv',
  restore: () => callNode('PUT', '/txn/kv/a', { value: 1 }),
};
const LOCKS: Space = {
  listing: '/locks',
  restore: async () => {
    for (const { name, token } of JSON.parse((await callNode('GET', '/locks')).body).locks)
      await callNode('DELETE', `/locks/${encodeURIComponent(name)}?token=${token}`);
    lockToken = JSON.parse((await callNode('POST', '/locks/a', { holder: 'me', ttl_ms: DAY_MS })).body).token;
  },
};

function getSpace(route: string): Space {
  if (/txn|Transact/.test(route)) return TRANSACTION_KEYS;
  return /locks|Atomic/.test(route) ? LOCKS : KEYS;
}

async function readSpace({ listing }: Space): Promise<string> {
  const { status, body } = await callNode('GET', listing);
  if (status !== 200) throw new Error(`GET ${listing} got ${status} ${body}`);
  return body;
}

/** Waits until the controller has restarted any node that has failed. */
async function countStarts(): Promise<number> {
  for (const node of cluster.nodes)
    await until(
      'a ready node',
      async () => (await call(`http://${node}`, 'GET', '/ready')).status === 200 || undefined,
    );
  const { nodes } = JSON.parse((await call(cluster.controller, 'GET', '/status')).body) as {
    nodes: { starts: number }[];
  };
  return nodes.reduce((sum, { starts }) => sum + starts, 0);
}

const isAnswered = (status: number): boolean => status >= 200 && status < 500;

function isExpected({ expected, part }: GeneratedRequest<unknown>, { status, body }: Response): boolean {
  // `True` declares a retry, which a key cannot settle after a plain PUT.
  if (part === 'header.Idempotency-Repeated' && status === 503) return JSON.parse(body).forgotten === true;
  if (expected === 'answered') return isAnswered(status);
  return expected === 'accepted' ? status >= 200 && status < 300 : status === expected;
}

/** Checks that each request gets its status, that a refused write changes nothing, and that no node exits. */
async function checkRequests<Content>(
  t: ExecutionContext,
  requests: readonly GeneratedRequest<Content>[],
  send: (content: Content) => Promise<Response>,
): Promise<void> {
  const starts = await countStarts();
  const failures: string[] = [];
  const contents = new Map<Space, string>();
  for (const space of [KEYS, TRANSACTION_KEYS, LOCKS]) await space.restore();
  for (const request of requests) {
    const { route, part, kind, isWrite, expected } = request;
    const space = getSpace(route);
    if (isWrite && !contents.has(space)) contents.set(space, await readSpace(space));
    const json = JSON.stringify(request.content)
      .replace(/(\\?")\$token\1|\$token/g, String(lockToken))
      .replace('$id', randomUUID());
    const { status, body } = await send(JSON.parse(json));
    const report = `${route}, ${part}, ${kind}: ${json.slice(0, 250)} got ${status} ${body.slice(0, 200)}`;
    if (!isAnswered(status) && (await countStarts()) > starts) {
      failures.push(`a node exited: ${report}`);
      break;
    }
    if (!isExpected(request, { status, body })) failures.push(`expected ${expected}: ${report}`);
    if (!isWrite) continue;
    if (status >= 400 && status < 500) {
      if ((await readSpace(space)) === contents.get(space)) continue;
      failures.push(`a refused write changed data: ${report}`);
    }
    await space.restore();
    contents.delete(space);
  }
  t.log(`${requests.length} requests`);
  t.deepEqual(failures, []);
  t.is(await countStarts(), starts);
  t.notRegex(cluster.output, /internal error/);
}

test.serial('a mistake in an HTTP request to a node fails only that request', async (t) => {
  const routes = { ...NODE_ROUTES, ...describeLegacyRoutes('/getKey', '/setKey', '/getData') };
  await checkRequests(t, generateHttpRequests(routes), (content) =>
    sendHttp(`http://${cluster.node(1)}`, content),
  );
});

test.serial('a mistake in a request to the controller fails only that request', async (t) => {
  const legacy = describeLegacyRoutes(
    '/getkey',
    '/setkey',
    '/api/slaves',
    '/api/slave/data',
    '/api/popSlave',
  );
  await checkRequests(t, generateHttpRequests({ ...CONTROLLER_ROUTES, ...legacy }), (content) =>
    sendHttp(cluster.controller, content),
  );
});

test.serial('a mistake in a gRPC call fails only that call', async (t) => {
  const sender = new GrpcSender(cluster.node(1));
  t.teardown(() => sender.close());
  await checkRequests(t, [...generateGrpcRequests()], (content) => sender.send(content));
});

test.serial('a path names the same key at the controller as at a node', async (t) => {
  for (const key of Object.values(ODD_PATHS).flat()) {
    const value = randomUUID();
    await callNode('PUT', `/kv/${encodeURIComponent(decodeURIComponent(key))}`, { value });
    for (const path of [`/kv/${key}`, `/cluster/records/${key}`])
      t.true((await call(cluster.controller, 'GET', path)).body.includes(value), path);
    t.is((await call(cluster.controller, 'DELETE', `/kv/${key}`)).status, 200, key);
    t.is((await callNode('GET', `/kv/${key}`)).status, 404, key);
  }
});
