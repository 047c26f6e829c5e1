import test from 'ava';
import { parse } from 'yaml';
import { readResponse } from '../../../../src/tester/services/responses/interpret.ts';
import { learnResponses } from '../../../../src/tester/services/responses/learn.ts';
import { WrittenValues } from '../../../../src/tester/services/responses/written-values.ts';

const VALUE = 'qzkaxdasathzqr';
const written = new WrittenValues();
written.add('k7', VALUE);
written.add('k8', 'bopbliazknvycm');

/** A text that begins with a status is of HTTP, one with `$` of a command, and any other of TCP. `%n` is a number that grows. */
function toResponse(text: string, number = 50) {
  const body = text.replace('%v', VALUE).replace('%n', `${number}`);
  if (body.startsWith('$')) return { status: 200, code: 0, body: body.slice(1) };
  return /^\d{3}\b/.test(body)
    ? { status: Number(body.slice(0, 3)), body: body.slice(4) }
    : { status: 200, code: '', body: body.replace('…', ''), mayBeCut: body.endsWith('…') };
}

function learn(ok: string, found: string, missing: string, refusal?: string) {
  const keys = [1, 2, 3].map((number) => {
    const exchange = (text: string) => ({ text, response: toResponse(text, number) });
    const write = (text: string, value: string) => ({
      ...exchange(text),
      value,
      operation: { kind: 'put', key: 'k1', value },
    });
    const writes = [...(refusal ? [write(refusal, 'dropped')] : []), write(ok, VALUE)];
    return { key: 'k1', before: [exchange(missing)], writes, after: [exchange(found)] };
  });
  return learnResponses(keys, undefined);
}

function check(t, operation, text: string, learned, rule: string) {
  const read = (stated = []) => readResponse({}, operation, toResponse(text), { learned, written, stated });
  const { guess, ...reading } = read();
  t.is(reading.rule, rule);
  for (const means of guess?.meanings ?? []) {
    const { status, ...item } = parse(`{ ${guess.pattern}, means: ${means} }`);
    const { basis, answer } = read([{ ...item, status: status && [status] }]);
    t.deepEqual([basis, answer?.kind], ['stated', { ok: 'ok', missing: 'failed' }[means]], guess.pattern);
  }
}

for (const [ok, text, rule, refusal] of [
  ['OK version %n', 'OK version %n', 'learned result'],
  ['OK version %n', 'OK version 0', 'unfamiliar'],
  ['OK', 'OK stored locally', 'unfamiliar'],
  ['OK', 'ERR no quorum at 10.0.0.2:80 after 1.5s, with 1 of 3 in term 7 (id 3fa9c1)', 'error by its words'],
  ['OK', `ERR ${'a long story '.repeat(30)}`, 'error by its words'],
  ['OK', 'connecting\nERROR (status -1)', 'error by its words'],
  ['OK', 'Failed to copy, saved on one host', 'unfamiliar'],
  ['Wrote all copies', 'Wrote 1 copy\nfailed: db2, db3', 'unfamiliar'],
  ['Inserted', 'Failed to reach db2, inserted here', 'unfamiliar'],
  ['$', '$error: db1 is down, trying the next', 'unfamiliar'],
  ['$OK', '$error: db1 is down', 'error by its words'],
  ['OK', 'error: none', 'unfamiliar'],
  ['fertig', 'error: db2 is down\nfertig', 'unfamiliar'],
  ['200 {"success":"true"}', '200 {"success":"false","error":"no quorum"}', 'error by a field'],
  ['OK', 'ask db2', 'learned error', 'ask db1'],
  ['acks=2', 'acks=1', 'unfamiliar'],
  ['acks:2/3', 'acks:1/3', 'unfamiliar'],
  ['OK\nSTORED', 'OK…', 'incomplete'],
  ['OK\nSTORED', 'OK', 'unfamiliar'],
  ['200 {"retcode":0}', '200 {"retcode":-1}', 'unfamiliar'],
  ['200 {"retcode":0}', '200 {"retcode":-1}', 'learned error', '200 {"retcode":-1}'],
  ['200 {"s":1}', '200 {"s":2}', 'learned error', '200 {"s":2}'],
  ['200 {"node":1}', '200 {"node":2}', 'unfamiliar', '200 {"node":2}'],
  ['200 {"n":1,"s":1}', '200 {"n":2,"s":1}', 'unfamiliar', '200 {"n":2,"s":0}'],
  ['200 {"fine":true}', '200 {"fine":false}', 'unfamiliar'],
  ['200 {"r":"saved"}', '200 {"r":"later"}', 'unfamiliar'],
  ['200 {"r":"saved on 3 nodes"}', '200 {"r":"saved on 1 nodes"}', 'unfamiliar'],
  ['200 {"id":%n}', '200 {"id":%n,"error":{}}', 'unfamiliar'],
  ['200 {"id":%n}', '200 {"error":"no quorum"}', 'error by a field'],
  ['200 {"id":%n}', '200 {"success":false}', 'error by a field'],
  ['200 {"ok":true}', '200 {"ok":true,"error":"db2 is down"}', 'unfamiliar'],
  ['200 {"status":"ok","errors":[]}', '200 {"status":"ok","errors":["replica down"]}', 'unfamiliar'],
  ['+OK', '-ERR disk', 'error by its sign'],
  ['200 OK', '503 OK', 'error by status'],
])
  test(`beside ${JSON.stringify([ok, refusal])}, a write's ${JSON.stringify(text.slice(0, 60))} is read as: ${rule}`, (t) =>
    check(t, { kind: 'put', key: 'k7', value: VALUE }, text, learn(ok, '%v', 'NONE', refusal), rule));

for (const [found, missing, text, rule] of [
  ['%v', 'NONE', '%v', 'learned result'],
  ['%v', 'NONE', VALUE.slice(0, 7), 'damaged value'],
  ['%v', 'NONE', `${VALUE.slice(0, 7)}…`, 'unfamiliar'],
  ['%v', 'NONE', `?${VALUE.slice(1)}`, 'damaged value'],
  ['%v', 'NONE', '%v (from a backup)', 'unfamiliar'],
  ['%v', 'NONE', '%v\ufffd', 'damaged value'],
  ['200 {"v":"%v"}', '404', '200 {"success":false,"msg":"not found"}', 'unfamiliar'],
  ['%v', 'NONE', 'reinitializing', 'unfamiliar'],
  ['%v', 'NONE', 'Failed: no quorum', 'error by its words'],
  ['%v', 'NONE', 'error: k7 is unknown', 'unfamiliar'],
  ['%v', 'NONE', 'ERR not found', 'unfamiliar'],
  ['%v', 'NONE', 'ERR only %v is known', 'unfamiliar'],
  ['200 %v', '404', '404 error', 'unfamiliar'],
  ['200 %v', '500 no rows', '500 no rows', 'missing or error'],
  ['200 %v', '500 no rows', '500 no disk', 'error by status'],
  ['200 %v', '503 try again', '503 try again', 'error by status'],
  ['%v', 'NONE', 'k8', 'piece of another request'],
  ['%v', 'NONE', 'SET k8 bopbliazk', 'piece of another request'],
  ['%v', 'NONE', 'waiting for k8', 'unfamiliar'],
  ['%v', 'NONE', 'GET k7', 'unfamiliar'],
  ['200 {"v":"%v"}', '404', '200 {"v":"%v","source":"replica"}', 'learned result'],
  ['200 {"v":"%v","code":0}', '404', '200 {"v":"%v","code":7}', 'unfamiliar'],
  ['%v', 'NONE', '', 'unfamiliar'],
  ['200 %v', '404', '200 Leader unknown', 'unfamiliar'],
  ['200 {"v":"%v"}', '404', '200 {"v":null}', 'unfamiliar'],
  ['200 {"v":"%v","term":1}', '404', '200 {"v":"%v","term":2}', 'learned result'],
  ['200 {"v":"%v","fresh":true}', '404', '200 {"v":"%v","fresh":false}', 'unfamiliar'],
  ['200 {"v":"%v"}', '200 {"retcode":2}', '200 {"retcode":3}', 'unfamiliar'],
  ['200 {"v":"%v"}', '404 {"error":"no such key"}', '404 {"error":"read quorum not reached"}', 'unfamiliar'],
])
  test(`beside ${found} and ${missing}, a read's ${JSON.stringify(text)} is read as: ${rule}`, (t) =>
    check(t, { kind: 'read', key: 'k7' }, text, learn('OK', found, missing), rule));

test('a finding of 0.6.0 keeps its one reading of an unfamiliar acknowledgement', (t) => {
  const { details: _, ...learned } = learn('200 OK', '200 %v', '404');
  const reading = readResponse({}, { kind: 'put', key: 'k7', value: VALUE }, toResponse('200 kept'), {
    learned,
  });
  t.like(reading, { basis: 'assumed', answer: { kind: 'ok' } });
});

test('a deletion that speaks of something missing is also judged as acknowledged', (t) => {
  const learned = { ...learn('OK', '%v', 'NONE'), delete: ['OK'] };
  const { guess } = readResponse(
    {},
    { kind: 'delete', key: 'k7' },
    toResponse('key deleted, 1 replica missing'),
    { learned },
  );
  t.is(guess.result.kind, 'ok');
});

test('a printed pattern keeps a number that was constant, and a wide one hides no damaged value', (t) => {
  const known = {
    learned: learn('{"retcode":0}', '%v', 'NONE'),
    written,
    stated: [{ to: 'read', body: '*', means: 'error' }],
  };
  const { guess } = readResponse(
    {},
    { kind: 'put', key: 'k7', value: VALUE },
    toResponse('{"retcode":7,"node":"db1"}'),
    known,
  );
  t.regex(guess.pattern, /retcode: 7/);
  t.is(
    readResponse({}, { kind: 'read', key: 'k7' }, toResponse(VALUE.slice(0, 7)), known).rule,
    'damaged value',
  );
});

test('errors that differ only in their term are listed once, and those with other codes are not', (t) => {
  const learned = learn('200 {"retcode":1,"term":1}', '200 %v', '404 {"retcode":2,"term":1}');
  const list = (retcode, term) => {
    const response = toResponse(`404 ${JSON.stringify({ retcode, term })}`);
    return readResponse({}, { kind: 'read', key: 'k7' }, response, { learned }).guess.widePattern;
  };
  t.deepEqual(
    [list(7, 3), list(7, 4), list(8, 4)],
    [7, 7, 8].map((code) => `to: read, status: 404, json: { retcode: ${code} }`),
  );
  t.regex(list(2, 3), /retcode: 2/);
  t.is(list(2, 3), list(2, 4));
});

test('a printed pattern keeps the result that follows a changed line', (t) => {
  const learned = learn('to node 1\nOK', '%v', 'NONE');
  const { guess } = readResponse({}, { kind: 'put', key: 'k7', value: VALUE }, toResponse('to node 2\nOK'), {
    learned,
  });
  t.is(guess.pattern, 'to: put, body: "to node 2*OK"');
});

test('the code of a refused write is no missing key, and another code is no drift', (t) => {
  const learned = learn('200 {"s":1}', '200 {"s":1,"v":"%v"}', '200 {"s":1,"v":""}', '200 {"s":2}');
  check(t, { kind: 'read', key: 'k7' }, '200 {"s":2,"v":""}', learned, 'learned error');
  const reading = readResponse({}, { kind: 'put', key: 'k7', value: VALUE }, toResponse('200 {"s":3}'), {
    learned,
  });
  t.like(reading, { basis: 'guessed', guess: { drifts: undefined } });
});
