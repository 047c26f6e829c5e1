import test from 'ava';
import { judgeText } from '../formats/judge-text.ts';

const asOperation = (
  cas: string,
): string => `{"client":"a","op":"write","key":"x","value":1,"start":1,"end":2}
{"client":"a",${cas},"key":"x","start":3,"end":4}
{"client":"b","op":"read","key":"x","result":2,"start":5,"end":6}
`;
const asEvent = (cas: string): string => `{"type":"invoke","process":0,"f":"write","key":"x","value":1}
{"type":"ok","process":0}
{"type":"invoke","process":0,${cas},"key":"x"}
{"type":"ok","process":0}
{"type":"invoke","process":1,"f":"read","key":"x"}
{"type":"ok","process":1,"value":2}
`;

for (const written of [
  '"op":"cas","value":[1,2]',
  '"op":"cas","value":{"old":1,"new":2}',
  '"op":"cas","expected":1,"value":2',
  '"op":"cas","from":1,"to":2',
  '"op":"compare-and-set","old":1,"new":2',
])
  for (const [kind, write] of Object.entries({ asOperation, asEvent }))
    test(`${written} is a compare-and-set of 1 to 2, ${kind}`, (t) => {
      t.is(judgeText(write(written)).verdict.kind, 'holds');
      t.is(judgeText(write(written.replace('1', '7'))).verdict.kind, 'broken');
    });

test('a compare-and-set in CSV has its pair in a cell', (t) => {
  const history = 'client,op,key,value,start,end\na,write,x,1,1,2\na,cas,x,"[1,2]",3,4\nb,read,x,2,5,6\n';
  t.is(judgeText(history).verdict.kind, 'holds');
});
