import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { isInRange, OPTIONAL_PACKAGES } from '../../../src/base/os/optional-packages.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const readJson = (path) => JSON.parse(readFileSync(join(repositoryRoot, path), 'utf8'));

test('a range ends with the last version of its newest series', (t) => {
  const versions = '0.22.9 0.223.0 0.223.1 0.224.0 0.303.12 0.304.0 5.9.0 6.6.9 6.7.0 6.10.0 7.0.0 60.7.0';
  const select = (oldest, newest) => versions.split(' ').filter((one) => isInRange(one, { oldest, newest }));
  t.deepEqual(select('6.7.0', '6'), ['6.7.0', '6.10.0']);
  t.deepEqual(select('5.0.0', '6'), ['5.9.0', '6.6.9', '6.7.0', '6.10.0']);
  t.deepEqual(select('0.223.1', '0.303'), ['0.223.1', '0.224.0', '0.303.12']);
});

test('each optional package is an optional peer, and the tests run with its newest series', (t) => {
  t.deepEqual(Object.keys(OPTIONAL_PACKAGES), Object.keys(readJson('package.json').peerDependenciesMeta));
  const { packages } = readJson('package-lock.json');
  for (const [name, { newest }] of Object.entries(OPTIONAL_PACKAGES))
    t.true(packages[`node_modules/${name}`].version.startsWith(`${newest}.`), name);
});
