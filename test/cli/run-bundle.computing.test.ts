import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { transformSync } from 'esbuild';
import { serverEnvironment } from '../../src/tester/services/native/server-environment.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { temporaryFolder, testcases } from './application.ts';

// esbuild escapes other characters in strings, but leaves them in regular expressions.
for (const name of ['orrery.cjs', 'live.cjs'])
  test(`${name} is ASCII outside its comments, since it is read as Latin-1`, (t) => {
    const bundle = readFileSync(join(repositoryRoot, 'dist', name), 'utf8');
    const { code } = transformSync(bundle, { minifyWhitespace: true, legalComments: 'none' });
    t.deepEqual(code.match(/.{0,30}\P{ASCII}/gu), null);
  });

/** Runs `create.conf` from a copy that is no checkout, after a shell command whose `$$` is its process ID. */
function runInstalled(cwd: string, command: string): void {
  for (const file of ['package.json', 'dist/application.cjs', 'dist/classic.cjs'])
    cpSync(join(repositoryRoot, file), join(cwd, file));
  const script = `${command}; exec "$0" dist/application.cjs "$1"`;
  const args = ['-c', script, process.execPath, join(testcases, 'create.conf')];
  const { status, stderr } = spawnSync('/bin/sh', args, { cwd, env: { PATH: process.env['PATH'] } });
  if (status !== 0) throw new Error(`${stderr}`);
}

const CACHE = `dist/classic.${process.arch}.cache`;

test('a cache is not written into the unfinished file of a container with the same process ID', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'unfinished'), 'half');
  runInstalled(folder, `ln unfinished ${CACHE}.$$`);
  t.true(readFileSync(join(folder, 'unfinished'), 'utf8') === 'half');
  runInstalled(folder, 'true');
  t.true(existsSync(join(folder, CACHE)));
});

test('a simulated server writes no cache, since its runs would depend on it', (t) => {
  const folder = temporaryFolder(t);
  const variables = Object.entries(serverEnvironment(1, {}, '/usr/bin:/bin'));
  runInstalled(folder, `export ${variables.map(([name, value]) => `${name}='${value}'`).join(' ')}`);
  t.false(existsSync(join(folder, CACHE)));
});
