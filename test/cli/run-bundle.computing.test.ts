import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { transformSync } from 'esbuild';
import { repositoryRoot } from '../tidy/repository.ts';

// esbuild escapes other characters in strings, but leaves them in regular expressions.
for (const name of ['orrery.cjs', 'live.cjs'])
  test(`${name} is ASCII outside its comments, since it is read as Latin-1`, (t) => {
    const bundle = readFileSync(join(repositoryRoot, 'dist', name), 'utf8');
    const { code } = transformSync(bundle, { minifyWhitespace: true, legalComments: 'none' });
    t.deepEqual(code.match(/.{0,30}\P{ASCII}/gu), null);
  });
