import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { transformSync } from 'esbuild';
import { MAIN } from '../../src/entries/bundles.mjs';
import { repositoryRoot } from '../tidy/repository.ts';
import { temporaryFolder } from './application.ts';
import { CACHE, runInstalled } from './run-installed.ts';

// esbuild escapes other characters in strings, but leaves them in regular expressions.
for (const name of ['orrery.cjs', 'live.cjs'].filter((bundle) => bundle in MAIN))
  test(`${name} is ASCII outside its comments, since it is read as Latin-1`, (t) => {
    const bundle = readFileSync(join(repositoryRoot, 'dist', name), 'utf8');
    const { code } = transformSync(bundle, { minifyWhitespace: true, legalComments: 'none' });
    t.deepEqual(code.match(/.{0,30}\P{ASCII}/gu), null);
  });

test('a cache is not written into the unfinished file of a container with the same process ID', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'unfinished'), 'half');
  runInstalled(folder, `ln unfinished ${CACHE}.$$`);
  t.true(readFileSync(join(folder, 'unfinished'), 'utf8') === 'half');
  runInstalled(folder, 'true');
  t.true(existsSync(join(folder, CACHE)));
});
