import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';
import { application, temporaryFolder, testcases } from './application.ts';

test('the classic bundle has no decoder of traffic and no unused table of Unicode', (t) => {
  const bundle = readFileSync(join(repositoryRoot, 'dist/classic.cjs'), 'utf8');
  t.is(bundle.match(/PFMERGE|Emoji_Modifier/g), null);
});

test('a classic run does not load perf_hooks', (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(
    join(cwd, 'list.cjs'),
    "process.on('exit', () => require('fs').writeSync(2, process.moduleLoadList.join()));",
  );
  const args = ['--require', './list.cjs', application, join(testcases, 'create.conf')];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  t.is(status, 0);
  t.regex(stderr, /NativeModule vm/);
  t.notRegex(stderr, /NativeModule perf_hooks/);
});
