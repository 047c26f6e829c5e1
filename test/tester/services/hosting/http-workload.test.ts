import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { replaceWorkload } from '../../../../src/runner/shrink/workload.ts';
import { buildScenario } from '../../../../src/scenario/build.ts';
import type { ClientRequest } from '../../../../src/scenario/protocol.ts';
import type { HttpRoute } from '../../../../src/tester/plan/http-api.ts';
import { findRoute } from '../../../../src/tester/plan/http-api.ts';
import { parseScenario } from '../../../../src/tester/scenario/read.ts';
import { toStoreRequest } from '../../../../src/tester/services/node/http/store-routes.ts';
import { readResponse } from '../../../../src/tester/services/responses/interpret.ts';
import { runProject } from './run-project.ts';

const READ = "read: { path: '/kv/{key}', value: value }";
const PUT = "put: { path: '/kv/{key}', body: { value: '{value}' } }";
const parse = (workload: string) =>
  parseScenario(`services: { db: { file: db.js } }\nworkload: { ${workload} }`, 'x.yaml');
const getRoute = (http: string, operation: ClientRequest): HttpRoute =>
  must(findRoute(operation, parse(`http: { ${http} }`).workload?.http), 'route');

test('keys and values are encoded for their place in a request', (t) => {
  const operation = { kind: 'put', key: 'a/b {value}', value: '"é"\n&$&' } as const;
  const send = (fields: string) =>
    toStoreRequest(
      getRoute(`headers: { A: 1, B: 2 }, ${READ}, put: { path: '/{key}', ${fields} }`, operation),
      operation,
    );
  const json = send("headers: { b: 3 }, body: { '{key}': ['{value}', 2] }");
  t.is(json.path, '/a%2Fb%20%7Bvalue%7D');
  t.deepEqual(json.headers, { 'content-type': 'application/json', a: '1', b: '3' });
  t.deepEqual(JSON.parse(`${json.body}`), { [operation.key]: [operation.value, 2] });
  t.is(`${send("body: '{value}'").body}`, operation.value);
  t.is(
    JSON.parse(`${send(`headers: { Content-Type: application/json }, body: '"{value}"'`).body}`),
    operation.value,
  );
  const form = send("headers: { content-type: application/x-www-form-urlencoded }, body: 'v={value}'");
  t.is(new URLSearchParams(`${form.body}`).get('v'), operation.value);
});

function interpret(http: string, operation: ClientRequest, status: number, body: string): string | null {
  const { answer } = readResponse(getRoute(http, operation), operation, { status, body });
  return answer?.kind === 'ok' ? answer.value : (answer?.reason ?? 'error');
}

test('a read has a value, or none, only if its response fits the description', (t) => {
  for (const [fields, status, body, expected] of [
    ['value: d.0.v', 200, '{"d":[{"v":"a"}]}', 'a'],
    ["value: '{key}'", 200, '{"k.0":7}', '7'],
    ['value: .', 200, '"a"', 'a'],
    ["value: '{value}'", 200, 'a\n', 'a'],
    ["value: '*{key} = ({value})*'", 200, 'x, k.0 = (a), (b)', 'a'],
    ["value: '{key}={value}'", 200, 'kx0=a', 'error'],
    ['value: v', 404, '', 'not-found'],
    ['value: v', 200, '{"v":null}', 'error'],
    ['value: v', 200, '<html>', 'error'],
    ['value: v', 500, '{"v":"a"}', 'error'],
    ['value: v, missing: { json: { v: null } }', 200, '{"v":null}', 'not-found'],
    ['value: v, missing: { json: { v: null } }', 200, '{"error":"no leader"}', 'error'],
    ['value: v, missing: { json: { v: null } }', 503, '{"v":null}', 'error'],
    ['value: v, missing: { json: { v: null } }', 404, 'no such route', 'error'],
    ['value: v, missing: { lacks: v }', 200, '{}', 'not-found'],
    ['value: v, missing: { lacks: v }', 200, 'busy', 'error'],
    ["value: v, missing: [{ status: 204 }, { status: 500, body: 'no key*' }]", 500, 'no key k', 'not-found'],
    ["value: v, refused: { json: { error: '*leader' } }", 404, '{"error":"no leader"}', 'unavailable'],
  ] as const)
    t.is(
      interpret(`${PUT}, read: { path: '/{key}', ${fields} }`, { kind: 'read', key: 'k.0' }, status, body),
      expected,
      `${fields}: ${body}`,
    );
});

test('a read can pick its key from a response with all keys', (t) => {
  const http = `${PUT}, read: { path: /all, value: 'kv.{key}', missing: { lacks: 'kv.{key}' } }`;
  const read = (body: string) => interpret(http, { kind: 'read', key: 'k' }, 200, body);
  t.deepEqual(['{"kv":{"k":"a"}}', '{"kv":{}}'].map(read), ['a', 'not-found']);
});

test('a write has failed only if the description says so', (t) => {
  for (const [fields, status, body, expected] of [
    ['', 204, '', 'a'],
    ['', 202, '', 'error'],
    ['', 404, '', 'error'],
    ['', 409, 'no quorum', 'error'],
    ['ok: { status: 202 }', 202, '', 'a'],
    ['ok: { json: { ok: true } }', 200, '{"ok":false}', 'error'],
    ['refused: { json: { ok: false } }', 200, '{"ok":false}', 'unavailable'],
  ] as const)
    t.is(
      interpret(
        `${READ}, put: { path: '/{key}/{value}', ${fields} }`,
        { kind: 'put', key: 'k', value: 'a' },
        status,
        body,
      ),
      expected,
      `${fields}: ${status}`,
    );
});

test('a description that cannot work is refused', (t) => {
  for (const [workload, message] of [
    [
      `http: { ${READ}, put: { path: '/{key}', body: {value} } }`,
      /has no \{value\}; allowed: a text in quotes with \{value\}/,
    ],
    [`http: { ${PUT}, read: { path: '/{id}', value: v } }`, /cannot have \{id\}; allowed: \{key\}/],
    [`http: { ${PUT}, read: { path: 'http://db/{key}', value: v } }`, /path without a host/],
    [`http: { ${PUT}, read: { path: '/{key}' } }`, /such as data.value/],
    [`http: { ${PUT}, read: { path: '/{key}', value: v, missing: {} } }`, /would match every response/],
    [`http: { ${PUT}, ${READ}, headers: { a: "b\\nc" } }`, /one line of ASCII/],
    [`http: { ${PUT}, ${READ} }, adapter: a.js`, /exclude each other/],
    [`http: { ${PUT}, ${READ} }, kind: cas`, /http with cas, or/],
    [`http: { ${PUT}, ${READ} }, kind: bank`, /allowed: an adapter/],
    [`http: { ${PUT}, ${READ} }, kind: churn`, /http with create, delete/],
  ] as const)
    t.throws(() => parse(workload), { message });
});

test('shrinking keeps the description, and writes it back', (t) => {
  const read = "read: { path: '/{key}', value: ., missing: [{ json: { a: null, b: '1' } }, { body: '' }] }";
  const scenario = buildScenario(parse(`http: { ${PUT}, ${read} }`), 1);
  t.deepEqual(buildScenario(parseScenario(formatScenario(scenario), 'x.yaml'), 1), scenario);
  t.is(replaceWorkload(scenario), undefined);
});

const FILES = {
  'leader.js': `
    const values = new Map();
    require('node:http').createServer(async (request, response) => {
      const { method, url } = request, body = Buffer.concat(await request.toArray());
      console.log(method);
      if (method === 'POST' && values.has(url)) return response.writeHead(409).end();
      if (!['PUT', 'POST'].includes(method) && !values.has(url)) return response.writeHead(404).end();
      if (method === 'DELETE') values.delete(url);
      else if (method !== 'GET') values.set(url, body);
      response.end(values.get(url));
    }).listen(81);`,
  'follower.js': `
    require('node:http').createServer(({ url }, response) => {
      response.writeHead(Number(process.env.STATUS), { location: process.env.TO.replace('/*', url) }).end('not\\nthe leader');
    }).listen(80);`,
};
const redirecting = (status: number, to: string, fields = `http: { ${READ}, ${PUT} }`): string => `
services:
  leader: { file: leader.js, port: 81 }
  follower: { file: follower.js, port: 80, env: { STATUS: ${status}, TO: '${to}' } }
workload: { target: follower, operations: 30, ${fields} }
expect: { register: linearizable }`;

test('a redirect to the leader keeps the method and the body', async (t) => {
  for (const scenario of [
    ...[301, 302, 307, 308].map((status) => redirecting(status, 'http://leader:81/*')),
    redirecting(307, 'http://leader1:81'),
    redirecting(302, 'http://localhost:81/*', ''),
  ]) {
    const { met, log } = await runProject(t, scenario, FILES);
    t.is(met, 'yes', scenario);
    t.true(log.includes('leader1 prints PUT'));
    t.false(log.some((line) => line.includes(' gets ')));
  }
});

test('a run with the wrong place of the value is undecided, although reads of missing keys succeed', async (t) => {
  const fields = `keys: 20, http: { ${PUT}, read: { path: '/kv/{key}', value: wrong } }`;
  const { met, seen } = await runProject(
    t,
    `${redirecting(307, 'http://leader:81/*', fields)}\nend: 2000`,
    FILES,
  );
  t.is(met, 'undecided');
  t.regex(seen, /no read of a written key succeeded; last: GET .* gets 200: \{"value":.*does not describe/);
});

test('conditional writes and deletions follow their routes', async (t) => {
  const update = PUT.replace('put: {', 'update: { method: PATCH,');
  const http = `${READ}, ${PUT}, ${PUT.replace('put', 'create')}, ${update}, delete: { path: '/kv/{key}' }`;
  const { met, log } = await runProject(
    t,
    redirecting(307, 'http://leader:81/*', `kind: crud, http: { ${http} }`),
    FILES,
  );
  t.is(met, 'yes');
  for (const method of ['POST', 'PATCH', 'DELETE']) t.true(log.includes(`leader1 prints ${method}`));
  t.false(log.some((line) => line.includes(' gets ')));
});

for (const [status, to, remark] of [
  [303, 'http://leader:81/*', /gets 303 to http:\/\/leader:81\/kv\/k\d: not the leader/],
  [302, 'http://leader:81/login', /gets 302 to/],
  [307, '/*', /to follower1:80 gets 307/],
  [307, 'http://leader:82/*', /to leader1:82 gets ECONNREFUSED/],
  [307, 'http://nobody/*', /to nobody:80 gets ENOTFOUND/],
] as const)
  test(`a write that gets ${status} to ${to} is not acknowledged`, async (t) => {
    const { met, seen } = await runProject(t, redirecting(status, to), FILES);
    t.is(met, 'undecided');
    t.regex(seen, remark);
  });
