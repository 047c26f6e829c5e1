import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';
import { temporaryFolder } from './application.ts';

test('a soak goes on after a line that fails, and then fails with a table', (t) => {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'Makefile'), 'a:; false\nb:; test $(FIRST_SEED) = 7\n');
  const args = [join(repositoryRoot, 'test/run-soak.sh'), '7', 'a', 'b'];
  const { status, stdout } = spawnSync('sh', args, {
    cwd,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'] },
  });
  t.is(status, 1);
  t.regex(stdout, /FIRST_SEED=7\n +FAILED +\d+ s +a\n +passed +\d+ s +b\n$/);
});
