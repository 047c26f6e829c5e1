import test from 'ava';
import { setField } from '../../../../src/tester/cli/flow/set-field.ts';

const CASES: readonly (readonly [title: string, before: string, after: string | undefined])[] = [
  ['replaces a value', 'a:\n  b: old # Mine\nz: 1\n', 'a:\n  b: "new" # Mine\nz: 1\n'],
  ['replaces a block', 'a:\n  b:\n    c: 1\nz: 1\n', 'a:\n  b:\n    "new"\nz: 1\n'],
  ['leaves an equal value', 'a: { b: new }', 'a: { b: new }'],
  ['adds to a block', 'a:\n    c: 1\n', 'a:\n    b: "new"\n    c: 1\n'],
  ['adds to JSON', '{"a": {"c": 1}}', '{"a": { "b": "new","c": 1}}'],
  ['adds to an empty mapping', 'a: {}', 'a: { "b": "new"}'],
  ['refuses a missing mapping', 'z: 1', undefined],
  ['refuses a mapping that others share', 'a: &base { c: 1 }\nz: *base', undefined],
];

for (const [title, before, after] of CASES)
  test(`setField ${title}`, (t) => {
    t.is(setField(before, ['a'], 'b', 'new'), after);
  });
