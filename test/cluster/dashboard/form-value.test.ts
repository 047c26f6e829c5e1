import test from 'ava';
import * as fc from 'fast-check';
import { type FormValue, formatValueBody, toFormValue } from '../../../src/cluster/dashboard/form-value.ts';

const pieces = fc.constantFrom(
  '0',
  '12',
  'true',
  '"',
  '\\',
  '\n',
  '\r',
  '\t',
  '\0',
  '{}',
  ',',
  '\u200d',
  '\ud83d',
  '👩',
);
const texts = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: pieces }), fc.json());
const values = fc.oneof(
  texts,
  fc.json().map((json) => JSON.parse(json)),
);

/** A text field normalizes line ends. Source: HTML, "The textarea element". */
const put = ({ type, text }: FormValue) =>
  JSON.parse(formatValueBody({ type, text: text.replace(/\r\n?/g, '\n') })).value;

test('Get and then Put store the same value', async (t) => {
  await fc.assert(
    fc.asyncProperty(
      values,
      async (value) => JSON.stringify(put(toFormValue(value))) === JSON.stringify(value),
    ),
    { seed: 1, numRuns: 1000 },
  );
  t.deepEqual(toFormValue('milk\neggs 👩‍🚀'), { type: 'text', text: 'milk\neggs 👩‍🚀' });
});

test('an edit of a text, alone or inside JSON, changes only what was edited', async (t) => {
  const property = fc.asyncProperty(
    texts,
    texts,
    values,
    fc.boolean(),
    async (start, end, other, isNested) => {
      const wrap = (word: string) => (isNested ? { other, own: start + word + end } : start + word + end);
      const { type, text } = toFormValue(wrap('MARKER'));
      return ['', '1', 'true'].every(
        (word) =>
          JSON.stringify(put({ type, text: text.replace('MARKER', word) })) === JSON.stringify(wrap(word)),
      );
    },
  );
  await t.notThrowsAsync(() => fc.assert(property, { seed: 1, numRuns: 1000 }));
});

test('JSON is sent exactly as typed, and only if it parses', (t) => {
  t.is(formatValueBody({ type: 'json', text: '[9007199254740993]' }), '{"value":[9007199254740993]}');
  for (const text of ['', '{"a":1,}', '1,"b":2'])
    t.throws(() => formatValueBody({ type: 'json', text }), { instanceOf: SyntaxError });
});
