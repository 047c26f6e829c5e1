import test from 'ava';
import { offences } from './offence.ts';
import { SIZE_RULES } from './sizes.ts';
import { parse } from './sources.ts';

const lines = (count: number): string => 'step();\n'.repeat(count);

const examples: readonly (readonly [title: string, text: string, finding: string])[] = [
  ['a long file', lines(401), 'is 401 lines long, over 400'],
  ['a long function', `const f = () => {\n${lines(69)}};`, 'is a function of 71 lines, over 70'],
  [
    'a file with many exports',
    'export const a = 1, b = 2, c = 3, d = 4, e = 5, f = 6, g = 7, h = 8, i = 9;',
    'exports 9 names, over 8',
  ],
];

for (const [title, text, finding] of examples) {
  test(`${title} is reported`, (t) => {
    t.deepEqual(offences(parse('src/store/node/large.ts', text), SIZE_RULES), [
      `src/store/node/large.ts:1 ${finding}`,
    ]);
  });
}

test('a file of 400 lines and a function of 70 are not reported', (t) => {
  const text = `const f = () => {\n${lines(68)}};\n${lines(330)}`;
  t.deepEqual(offences(parse('src/store/node/small.ts', text), SIZE_RULES), []);
});
