import test from 'ava';
import { findRoute } from '../../../../src/tester/plan/http-api.ts';
import { readResponse } from '../../../../src/tester/services/responses/interpret.ts';
import { learnResponses } from '../../../../src/tester/services/responses/learn.ts';

const WORDS = ['apple', 'birch', 'cedar', 'daisy', 'elder', 'fern'];

/** A response is written as its status and body, with KEY, VALUE and a WORD that changes. */
const parse = (text: string, key = 'k7', value = 'fresh', word = 'gorse') => ({
  status: Number(text.slice(0, 3)),
  body: text.slice(4).replaceAll('KEY', key).replaceAll('VALUE', value).replaceAll('WORD', word),
});

/** Learns from a leader and, if its responses are given, a follower. Returns what a later response means. */
function learn({
  ok = ['200'],
  found = '200 VALUE',
  missing = '404',
  refused = '',
  unread = '',
  api = undefined,
}) {
  const keys = WORDS.map((word, index) => {
    const [key, value] = [`k${index}`, `${word}value`];
    const exchange = (text: string) => ({ text, response: parse(text, key, value, word) });
    const write = (text: string, value: string) => ({
      ...exchange(text),
      value,
      operation: { kind: 'put', key, value } as const,
    });
    return {
      key,
      before: [exchange(missing), exchange(unread || missing)],
      writes: [...(refused ? [write(refused, 'dropped')] : []), write(ok[index % ok.length], value)],
      after: [exchange(found), exchange(unread || found)],
    };
  });
  const learned = learnResponses(keys, api);
  const interpret = (operation, text: string) => {
    const { answer } = readResponse(findRoute(operation, api, learned), operation, parse(text), { learned });
    if (answer?.kind !== 'ok') return answer?.reason ?? 'unknown';
    return operation.kind === 'read' ? answer.value : 'ok';
  };
  return {
    read: (text: string) => interpret({ kind: 'read', key: 'k7' }, text),
    put: (text: string) => interpret({ kind: 'put', key: 'k7', value: 'fresh' }, text),
  };
}

const ROUTES = {
  read: { method: 'GET', path: '/{key}' },
  put: { method: 'PUT', path: '/{key}', body: '{value}' },
};

test('the place of a value is learned', (t) => {
  for (const body of [
    'VALUE\n',
    '"VALUE"',
    '{"KEY":"VALUE"}',
    '{"a":[{"v":"VALUE"}],"by":"WORD"}',
    '<v id="WORD">VALUE</v>',
    'KEY=VALUE (version 3)',
    '{"message":"got VALUE"}',
  ])
    t.is(learn({ found: `200 ${body}` }).read(`200 ${body}`), 'fresh', body);
});

test('the response for a missing key is learned, and an error is not taken for it', (t) => {
  for (const missing of [
    '200',
    '204',
    '200 null',
    '200 (nil)',
    '410',
    '500 key KEY not found',
    '200 {"found":false,"by":"WORD"}',
    '200 {"error":"ErrNoKey"}',
  ])
    t.is(learn({ missing }).read(missing), 'not-found', missing);
  t.is(learn({ missing: '500 error' }).read('500 error'), 'unknown');
  const { read } = learn({ found: '200 {"value":"VALUE"}', missing: '200 {"value":""}' });
  t.deepEqual(
    [
      '200 {"value":""}',
      '200 {"value":"a"}',
      '200 {"value":"","error":"no quorum"}',
      '404 not the leader',
    ].map(read),
    ['not-found', 'a', 'unknown', 'unknown'],
  );
});

test("a follower's refusal is no value, but a replica without the value lacks it", (t) => {
  t.is(learn({ unread: '200 ask db1' }).read('200 ask db3'), 'unknown');
  t.is(
    learn({ missing: '200 alpha: no such key', unread: '200 beta: no such key' }).read(
      '200 beta: no such key',
    ),
    'not-found',
  );
  t.is(learn({ unread: '200' }).read('200'), '');
});

test('an error is no acknowledgement, even if its writes were read back', (t) => {
  for (const error of [
    '408',
    '500',
    '200 {"error":"timeout"}',
    '200 {"ok":false}',
    '200 ERR timeout',
    '200 {"code":7}',
  ])
    t.is(learn({ ok: ['200 {"code":0}', error] }).put(error), 'unknown', error);
});

test('a refusal is never learned as a certain failure', (t) => {
  for (const refused of ['400 not the leader', '200 {"leader":"WORD"}', '200 0'])
    t.is(learn({ ok: ['200 1'], refused }).put(refused), 'unknown', refused);
});

test('a response that claims success is an acknowledgement, even if its writes were lost', (t) => {
  for (const refused of ['204', '200 OK, forwarded', '200 {"ok":true,"errors":["db2 is down"]}'])
    t.is(learn({ refused }).put(refused), 'ok', refused);
  t.is(learn({ ok: ['200 copied to 2'] }).put('200 kept locally'), 'ok');
});

test('202 is an acknowledgement only on default routes, and only if there is no other', (t) => {
  t.is(learn({ ok: ['202'] }).put('202'), 'ok');
  t.is(learn({ ok: ['202', '200'] }).put('202'), 'unknown');
  t.is(learn({ ok: ['202'], api: ROUTES }).put('202'), 'unknown');
});

test('what a route states wins over what was learned', (t) => {
  const api = {
    read: { ...ROUTES.read, missing: [{ status: [404] }] },
    put: { ...ROUTES.put, ok: [{ status: [201] }] },
  };
  const { read, put } = learn({ missing: '410', api });
  t.deepEqual([read('410'), put('200'), put('201 failed')], ['unknown', 'unknown', 'ok']);
});

test('a replica without data lacks the key, whatever else it says of itself', (t) => {
  for (const unread of [
    '404 {"error":"not found","readonly":true}',
    '200 {"value":null,"source":"replica"}',
    '200 {"found":false}',
  ])
    t.is(learn({ found: '200 {"value":"VALUE"}', unread }).read(unread), 'not-found', unread);
});

test('a value is not taken for a missing key behind brackets, or at the end of a wide response', (t) => {
  const api = { ...ROUTES, read: { ...ROUTES.read, value: 'items[0].value' } };
  const format = (value: string) => `200 {"${'a'.repeat(300)}":1,"items":[{"value":${value}}]}`;
  const { read } = learn({ found: format('"VALUE"'), missing: format('null'), api });
  t.deepEqual([read(format('"x"')), read(format('null'))], ['x', 'not-found']);
});

test('a nested flag tells a refusal from an acknowledgement', (t) => {
  t.is(learn({ ok: ['200 {"result":{"ok":true}}'] }).put('200 {"result":{"ok":false}}'), 'unknown');
  const refused = '200 {"data":{"set":{"ok":false}}}';
  t.is(learn({ ok: [refused.replace('false', 'true')], refused }).put(refused), 'unknown');
});
