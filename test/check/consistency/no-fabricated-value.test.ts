import test from 'ava';
import { checkNoFabricatedValue } from '../../../src/check/consistency/no-fabricated-value.ts';
import { readHistory } from '../history/history-reader.ts';
import { formatRegisterHistory } from '../register-history.ts';

const values: readonly { title: string; lines: readonly string[]; kind: 'holds' | 'broken' }[] = [
  { title: 'the first value may be read', lines: ['a r ok 0'], kind: 'holds' },
  {
    title: 'a value that was written may be read, however stale',
    lines: ['a w1 ok', 'a w2 ok', 'b r ok 1'],
    kind: 'holds',
  },
  { title: 'a value of an unknown write may be read', lines: ['a w1 info', 'b r ok 1'], kind: 'holds' },
  { title: 'a value under way may be read', lines: ['a w1', 'b r ok 1', 'a ok'], kind: 'holds' },
  { title: 'a value that nobody wrote may not', lines: ['a w1 ok', 'b r ok 2'], kind: 'broken' },
  { title: 'a value of a failed write may not', lines: ['a w1 fail', 'b r ok 1'], kind: 'broken' },
  {
    title: 'a value that is written only afterwards may not',
    lines: ['b r ok 1', 'a w1 ok'],
    kind: 'broken',
  },
];
for (const { title, lines, kind } of values) {
  test(`no fabricated value: ${title}`, (t) => {
    t.is(checkNoFabricatedValue(readHistory(formatRegisterHistory(...lines)), 0).kind, kind);
  });
}

test('no fabricated value: a value written under another key may not be read', (t) => {
  const text = (key: string) => `{"type":"invoke","process":0,"operation":"put","key":"x","value":1}
{"type":"ok","process":0}
{"type":"invoke","process":0,"operation":"get","key":"${key}"}
{"type":"ok","process":0,"value":1}`;
  t.is(checkNoFabricatedValue(readHistory(text('x'))).kind, 'holds');
  t.is(checkNoFabricatedValue(readHistory(text('y'))).kind, 'broken');
});
