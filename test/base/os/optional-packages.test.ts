import test from 'ava';
import { isInCaretRange } from '../../../src/base/os/optional-packages.ts';

test('a caret range has the later versions of its major version, or below 1.0 of its minor version', (t) => {
  const versions = [
    '0.22.9',
    '0.223.0',
    '0.223.1',
    '0.224.0',
    '5.9.0',
    '6.6.9',
    '6.7.0',
    '6.10.0',
    '7.0.0',
    '60.7.0',
  ];
  const select = (range: string): readonly string[] =>
    versions.filter((version) => isInCaretRange(version, range));
  t.deepEqual(select('^6.7.0'), ['6.7.0', '6.10.0']);
  t.deepEqual(select('^0.223.1'), ['0.223.1']);
});
