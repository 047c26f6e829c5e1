import test from 'ava';
import { countRefusals } from '../../../../src/tester/grade/search/count-refusals.ts';

test('a refused write counts for a file with values or a new one, and not for a file of messages', (t) => {
  const events = [{ kind: 'requested', operation: { kind: 'put', key: 'k1', value: 'abcdefghijklmn' } }];
  const write = (file, path, bytes) => ({ kind: 'write', host: 1, file, path, bytes });
  const count = (data) =>
    [1, 2, 3].map((file) =>
      countRefusals([{ host: 1, file }], [write(1, 'wal', data), write(2, 'out', 'started')], events),
    );
  t.deepEqual(count('setabcdefghijklmn'), [1, 0, 1]);
  t.deepEqual(count('encrypted'), [1, 1, 1]);
});
