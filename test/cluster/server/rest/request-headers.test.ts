import test from 'ava';
import { CONTROLLER_ROUTES } from '../../../../src/cluster/controller/routes.ts';
import { NODE_ROUTES } from '../../../../src/cluster/server/rest/node-routes.ts';
import { checkHeaders, getHeaderRules } from '../../../../src/cluster/server/rest/request-headers.ts';

const ROUTES = { ...CONTROLLER_ROUTES, ...NODE_ROUTES };

function accepts(name: string, headers: Record<string, string>): boolean {
  try {
    checkHeaders(headers, getHeaderRules(name.split(' ')[0] ?? '', ROUTES[name] ?? {}), name);
    return true;
  } catch {
    return false;
  }
}

const listAccepting = (headers: Record<string, string>) =>
  Object.keys(ROUTES)
    .filter((name) => accepts(name, headers))
    .sort();

test('only the routes that use a condition accept it', (t) => {
  const writes = ['DELETE /kv/{key}', 'DELETE /txn/kv/{key}', 'PUT /kv/{key}', 'PUT /txn/kv/{key}'];
  t.deepEqual(listAccepting({ 'if-match': '"a"' }), writes);
  t.deepEqual(listAccepting({ 'if-none-match': '*' }), [
    'GET /kv/{key}',
    'GET /txn/kv/{key}',
    'PUT /kv/{key}',
    'PUT /txn/kv/{key}',
  ]);
  t.deepEqual(listAccepting({ 'last-event-id': 'a' }), ['GET /txn/watch', 'GET /watch']);
  for (const name of ['if-unmodified-since', 'record-expires', 'record-version'])
    t.deepEqual(listAccepting({ [name]: '1' }), []);
});

test('every read, and no write, accepts what a browser or a caching proxy adds by itself', (t) => {
  const reads = Object.keys(ROUTES).filter((name) => name.startsWith('GET '));
  const date = 'Sun, 10 Jan 2027 01:00:00 GMT';
  const added = { 'if-none-match': 'W/"a-gzip", "b"', 'if-modified-since': date, 'if-range': date };
  for (const [name, value] of Object.entries(added))
    t.deepEqual(listAccepting({ [name]: value }), reads.sort());
  const harmless = {
    'cache-control': 'max-age=0',
    range: 'bytes=0-',
    via: '1.1 proxy',
    'orrery-observer': '1',
  };
  t.deepEqual(listAccepting(harmless), Object.keys(ROUTES).sort());
});

test('a value that a route does not understand is refused', (t) => {
  const cases = [
    ['PUT /kv/{key}', 'if-match', ['*', '"a"', 'W/"a" ,"b"'], ['', 'a', '"a', '*, "a"']],
    ['PUT /txn/kv/{key}', 'if-match', ['a-1', '"a-1"', 'W/"a-1"'], ['', '*', '"a", "b"']],
    ['PUT /kv/{key}', 'if-none-match', ['*'], ['"a"']],
    ['POST /locks/{name}', 'idempotency-repeated', ['true', 'FALSE', '1', '0'], ['', 'yes', 'true, false']],
    ['POST /txn', 'idempotency-key', ['12345678'], ['1234567', '12345678, 12345678']],
  ] as const;
  for (const [route, name, good, bad] of cases)
    t.deepEqual<unknown, unknown>(
      [...good, ...bad].filter((value) => accepts(route, { [name]: value })),
      good,
    );
});

test('every route accepts a declared first attempt, and every read a retry', (t) => {
  const [all, key] = [Object.keys(ROUTES).sort(), { 'idempotency-key': '12345678' }];
  t.deepEqual(listAccepting({ ...key, 'idempotency-repeated': 'false' }), all);
  for (const headers of [key, { ...key, 'idempotency-repeated': 'true' }]) {
    t.true(all.every((name) => !name.startsWith('GET ') || accepts(name, headers)));
    t.false(['DELETE /kv', 'PUT /locks/{name}'].some((name) => accepts(name, headers)));
  }
});

test('a misspelt condition or idempotency header is refused', (t) => {
  for (const name of ['if-matches', 'idempotency-repeat']) t.deepEqual(listAccepting({ [name]: '1' }), []);
});
