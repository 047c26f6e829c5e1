import test from 'ava';
import { listLikelyPoints } from '../../../src/tester/race/strategies/hold-points.ts';

const toStatement = (text: string) => {
  const [verb, table] = text.split(' ');
  const tables = { reads: verb === 'read' ? [table] : [], writes: verb === 'write' ? [table] : [] };
  return { protocol: 'postgres', role: 'command', shape: text, summary: text, tables, reads: [], writes: [] };
};
const listPoints = (...texts: string[]) => listLikelyPoints(texts.map(toStatement), [0, 1, 2]);

test('a read gets a pause of its own only if the write of a later read comes first', (t) => {
  t.deepEqual(listPoints('read books', 'read loans', 'write loans', 'write books'), [1, 0]);
  t.deepEqual(listPoints('read books', 'read loans', 'write books', 'write loans'), [1]);
});
