import test from 'ava';
import { HistoryError } from '../../../src/check/history/history-error.ts';
import { judgeText } from './judge-text.ts';

const refusal = (history: string): string => {
  try {
    return judgeText(history).verdict.kind;
  } catch (error) {
    return error instanceof HistoryError ? `${error.line}: ${error.problem}` : String(error);
  }
};

test('an operation that ends before its start is rejected', (t) => {
  t.regex(
    refusal('client,op,key,value,start,end\na,put,x,1,100,90\n'),
    /^2: the end 90 is before the start 100; expected times of one clock$/,
  );
});

test('a return time of 0, the zero value of Go, means that there was no return', (t) => {
  const history = `[{"ClientId":0,"Input":{"op":"put","key":"x","value":"1"},"Call":10,"Output":null,"Return":0},
{"ClientId":1,"Input":{"op":"get","key":"x"},"Call":50,"Output":"1","Return":60}]`;
  t.is(judgeText(history).verdict.kind, 'holds');
});

for (const [unit, start, latency] of [
  ['latency_ms', (milliseconds: number) => 1_700_000_000_000 + milliseconds, 1],
  ['latency_us', (milliseconds: number) => 1_700_000_000_000 + milliseconds, 1000],
  ['duration', (milliseconds: number) => 1_700_000_000_000 + milliseconds, 1],
  ['duration', (milliseconds: number) => `2026-12-01T10:00:00.00${milliseconds}Z`, '1ms'],
  ['elapsed_ns', (milliseconds: number) => `170000000000000000${milliseconds}`, 1],
] as const)
  test(`the return of an operation follows from its start and ${unit}, such as ${start(1)} and ${latency}`, (t) => {
    const history = (write: number) => `timestamp,client,op,key,value,${unit}
${start(1)},a,put,x,1,${latency}
${start(write)},a,put,x,2,${latency}
${start(7)},b,get,x,1,${latency}
`;
    const { verdict, notes } = judgeText(history(4));
    t.is(verdict.kind, 'broken');
    t.regex(notes.join(), /is assumed to be its start/);
    t.is(judgeText(history(8)).verdict.kind, 'holds');
  });

test('a duration with an unknown unit is rejected', (t) => {
  t.regex(
    refusal('start,client,op,value,latency_ms\n5,a,write,1,5\n'),
    /^2: cannot add the duration to the start 5: a unit is unknown/,
  );
});

test('a Python dict is named in the error, and the list of records in a JSON document is found', (t) => {
  t.regex(
    refusal("{'type': 'invoke', 'process': 0, 'f': 'write', 'value': 1}\n"),
    /^1: a Python dict, which json/,
  );
  const document = `{"nodes":[{"id":1},{"id":2}],"operations":[
{"client":"a","op":"put","key":"x","value":"1","start":100,"end":110},
{"client":"b","op":"get","key":"x","value":"1","start":140,"end":150}]}`;
  t.is(judgeText(document).verdict.kind, 'holds');
});
