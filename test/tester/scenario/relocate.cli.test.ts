import test from 'ava';
import { relocateScenarioPaths } from '../../../src/runner/open/relocate.ts';
import { buildScenario } from '../../../src/scenario/build.ts';
import { parseScenario } from '../../../src/tester/scenario/read.ts';

test('a scenario in another folder finds the files of its services, and keeps its servers', (t) => {
  const text = 'title: a\nservices:\n  shop: { file: shop.js }\n  redis: { use: redis }\nend: 9\n';
  const { hosts } = relocateScenarioPaths(
    buildScenario(parseScenario(text, 'a.yaml'), 1),
    'here/a.yaml',
    'b.yaml',
  );
  t.deepEqual(
    hosts.map(({ process }) => process),
    [
      { service: 'shop', file: 'here/shop.js' },
      { service: 'redis', use: 'redis', port: 6379 },
    ],
  );
});
