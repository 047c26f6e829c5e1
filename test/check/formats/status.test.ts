import test from 'ava';
import { parseStatus } from '../../../src/check/formats/status.ts';
import { HistoryError } from '../../../src/check/history/history-error.ts';
import { judgeText } from './judge-text.ts';

/** A history with a stale read if `status` means success. */
const staleRead = (status: string, method = 'put'): string =>
  `client,op,key,value,start,end,status
a,${method},x,1,100,110,${status}
a,${method},x,2,120,130,${status}
b,get,x,1,140,150,${status}
`;

for (const status of ['ok', 'OK', 'Success', 'TRUE', '1', 'done', 'committed', 'yes', '200', '204', '200 OK'])
  test(`a stale read whose status is ${status} is found`, (t) => {
    t.is(judgeText(staleRead(status)).verdict.kind, 'broken');
  });

test('a status code of HTTP determines the outcome of an operation', (t) => {
  const outcomes = [200, 202, 302, 400, 404, 408, 409, '412 Precondition Failed', 500, 503].map((code) =>
    parseStatus(code, 1),
  );
  t.deepEqual(outcomes, ['ok', 'info', 'info', 'fail', 'not-found', 'info', 'fail', 'fail', 'info', 'info']);
});

test('the outcome of an operation with an error is unknown', (t) => {
  for (const error of [
    'TIMEOUT',
    'timed out',
    'connection reset by peer',
    'ERROR',
    false,
    'DEADLINE_EXCEEDED',
  ])
    t.is(parseStatus(error, 1), 'info', String(error));
});

test('a get with status 404 is a read of a missing key', (t) => {
  const history = `client,op,key,value,start,end,status
a,put,x,1,100,110,200
b,get,x,,140,150,404
`;
  t.is(judgeText(history).verdict.kind, 'broken');
});

test('an unknown status is rejected with its line', (t) => {
  const error = t.throws(() => judgeText(staleRead('purple')), { instanceOf: HistoryError });
  t.is(error.line, 2);
  t.regex(error.problem, /^unknown status "purple"; expected ok, fail, info/);
});

test('a value beside an error is no result', (t) => {
  const operations = `{"client":"a","op":"put","key":"x","value":"1","start":1,"end":2,"error":null}
{"client":"b","op":"get","key":"x","value":null,"error":"connection reset","start":3,"end":4}
{"client":"b","op":"put","key":"x","value":"2","error":"connection refused","start":5,"end":6}
{"client":"b","op":"get","key":"x","value":"1","err":"","start":7,"end":8}
`;
  t.is(judgeText(operations).verdict.kind, 'holds');
  const ended = (end: string): string => `{"type":"invoke","process":0,"f":"write","value":1}
{"type":"ok","process":0,"f":"write"}
{"type":"invoke","process":1,"f":"read"}
{"process":1,"f":"read",${end}}
`;
  t.is(judgeText(ended('"type":"ok","value":null,"error":"timeout"')).verdict.kind, 'undecided');
  t.is(judgeText(ended('"type":"response","value":2,"error":"timeout"')).verdict.kind, 'undecided');
  t.is(judgeText(ended('"type":"response","value":2,"status":503')).verdict.kind, 'undecided');
  t.is(judgeText(ended('"type":"response","value":2,"status":200')).verdict.kind, 'broken');
});
