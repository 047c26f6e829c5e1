import test from 'ava';
import { evaluate } from '../../cli/evaluate-masked.ts';

test('findings whose keys differ only in a secret are grouped and accepted separately', (t) => {
  const code = `const keys = ['race POST /Ab3dE9xQ', 'race POST /Zk4mP0sT', 'race POST /Qq7old2x'];
[keys[0], maskText(maskKey(keys[1])), 'race POST /***'].map((line) => {
  const groups = new FindingGroups(new AcceptedKeys([line]));
  keys.forEach((key, harm) => groups.add({ key, harm, isMild: false, widerKeys: [], signatures: [] }, []));
  return groups.list().map(({ isAccepted }) => Number(isAccepted)).join('');
})`;
  t.deepEqual(evaluate(code, 'tester/race/search/finding-groups'), ['100', '010', '001']);
});
