import test from 'ava';
import { judgeText } from './judge-text.ts';

const CUT = 'the file ends within its last record, which is left out';
const put = (value: number, start: number): string =>
  `{"client":"a","op":"put","key":"x","value":${value},"start":${start},"end":${start + 1}}\n`;
const get = (value: number, start: number): string =>
  `{"client":"b","op":"get","key":"x","value":${value},"start":${start},"end":${start + 1}}\n`;
const REST = '{"client":"a","op":"put","key":"x","val';

const histories: Readonly<Record<string, string>> = {
  'JSON operations': put(1, 1) + get(1, 3) + REST,
  'JSON events':
    '{"type":"invoke","process":0,"f":"read"}\n{"type":"ok","process":0,"value":null}\n{"type":"inv',
  EDN: '{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :value nil, :process 0}\n{:type :inv',
  "Jepsen's history.txt": '0\t:invoke\t:read\tnil\n0\t:ok\t:read\tnil\n0\t:invo',
  'CSV operations': 'client,op,key,value,start,end\na,put,x,1,1,2\nb,get,x,1,3,4\na,put,x,2,12',
};

for (const [format, history] of Object.entries(histories))
  test(`${format}: a truncated last record is left out, with a note`, (t) => {
    const { verdict, notes } = judgeText(history);
    t.is(verdict.kind, 'holds');
    t.true(notes.includes(CUT), notes.join());
  });

test('a truncated record may explain an unexpected value, but not a stale read', (t) => {
  t.is(judgeText(put(1, 1) + put(2, 3) + get(1, 5) + REST).verdict.kind, 'broken');
  const { verdict } = judgeText(put(1, 1) + get(2, 3) + REST);
  t.regex(verdict.kind === 'undecided' ? verdict.why : '', /unless the record that is cut off explains it$/);
  t.is(judgeText(put(1, 1) + get(2, 3)).verdict.kind, 'broken');
});

test('an operation without a return at the end of CSV is no truncated record', (t) => {
  const { notes, operations } = judgeText('client,op,key,value,start,end\nb,get,x,,1,2\na,put,x,2,12,');
  t.deepEqual([notes.includes(CUT), operations], [false, 2]);
});
