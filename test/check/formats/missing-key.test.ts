import test from 'ava';
import { judgeText } from './judge-text.ts';

const toLines = (...records) => records.map((record) => JSON.stringify(record)).join('\n');
/** Each has an acknowledged write, and then a read with an error. */
const FORMATS = {
  operations: (error) =>
    toLines(
      { op: 'put', key: 'x', value: 1, start: 1, end: 2 },
      { op: 'get', key: 'x', error, start: 3, end: 4 },
    ),
  CSV: (error) => `op,key,value,start,end,status,error\nput,x,1,1,2,ok,\nget,x,,3,4,error,${error}\n`,
  events: (error) =>
    toLines(
      ...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 })),
      { process: 0, type: 'invoke', f: 'read' },
      { process: 0, type: 'info', f: 'read', error },
    ),
  EDN: (error) => `{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}
{:process 0 :type :invoke :f :read :value nil}\n{:process 0 :type :fail :f :read :value nil :error "${error}"}`,
};

for (const [name, format] of Object.entries(FORMATS))
  test(`in ${name}, a read has read nothing only if its whole error says that the key was not found`, (t) => {
    for (const error of ['not found', 'Key not found', 'NoSuchKey', 'ErrKeyNotFound', 'not-found'])
      t.is(judgeText(format(error)).verdict.kind, 'broken', error);
    for (const error of [
      'host not found',
      'leader not found',
      'not found: timeout',
      'key store not found',
      'timeout',
    ])
      t.is(judgeText(format(error)).verdict.kind, 'undecided', error);
  });

test('a write with such an error may still have taken effect', (t) => {
  const text = toLines(
    { op: 'put', key: 'x', value: 1, error: 'not found', start: 1, end: 2 },
    { op: 'get', key: 'x', value: 1, start: 3, end: 4 },
  );
  t.is(judgeText(text).verdict.kind, 'holds');
});

test('the error may name the key of its read', (t) => {
  for (const error of ['key user_1 not found', 'key "user_1" not found', 'key not found: user_1']) {
    const text = FORMATS.operations(error).replaceAll('"x"', '"user_1"');
    t.is(judgeText(text).verdict.kind, 'broken', error);
  }
});

test("a failed read of Jepsen's independent keys has read nothing too", (t) => {
  const text = FORMATS.EDN('not-found').replaceAll(/:value (\w+)/g, ':value [7 $1]');
  t.is(judgeText(text).verdict.kind, 'broken');
});

test('an error with fields has read nothing only if each of its texts says so', (t) => {
  const judge = (error) =>
    judgeText(FORMATS.operations('?').replace('"?"', JSON.stringify(error))).verdict.kind;
  t.is(judge({ code: 5, message: 'key not found' }), 'broken');
  t.is(judge({ name: 'NotFoundError', message: 'not found' }), 'broken');
  t.is(judge({ code: 'NOT_FOUND', message: 'no leader' }), 'undecided');
  t.is(judge({ status: 404, message: 'not found', key: 'x' }), 'broken');
  t.is(judge({ status: 500, message: 'not found' }), 'undecided');
  t.is(judge({ code: 5 }), 'undecided');
});
