import test from 'ava';
import { listCopiedFields } from '../../../../src/tester/race/flow/copied-fields.ts';

const CASES = [
  ['a rest', 'const { id, ...rest } = body;\nconst { a, b: c } = rest; use(rest?.d)', ['d', 'a', 'b']],
  ['defaults', 'const { a, b = 1 } = { ...defaults, ...body };', ['a', 'b']],
  ['own fields', 'const x = { ...body, owner: 1 };\nx.at = 0; x.save(x.owner, x.a === 1)', ['a']],
  ['the next handler', '  x = dict(body)\n  use(x["a"])\ndef other(x):\n  x["b"]', ['a']],
  ['the result of a call', 'const saved = await save({ ...body });\nuse(saved.id)', []],
  [
    'items',
    'const all = body.map((x) => ({ ...x, n: 1 }));\nall.reduce((sum, y) => y.n * y.a);\nfor (const z of all) use(z.b)',
    ['a', 'b'],
  ],
  ['no copy', 'const text = JSON.stringify(body);\nuse(text.length)', undefined],
] as const;

for (const [name, code, fields] of CASES)
  test(`only the fields that are read from a copy are guessed: ${name}`, (t) => {
    t.deepEqual<unknown, unknown>(listCopiedFields({ before: [], after: code.split('\n') }), fields);
  });
