import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../../tidy/repository.ts';
import { application, temporaryFolder, testcases } from '../application.ts';

const PAGE = readFileSync(join(repositoryRoot, 'docs/guide/grading.md'), 'utf8');
/** The scripts on the page, each with the output that the page shows. */
const EXAMPLES = [...PAGE.matchAll(/^```sh\n(.*?)^```\n\n```\n(.*?)^```$/gms)];

test('the commands in docs/guide/grading.md print what the page shows', (t) => {
  const folder = temporaryFolder(t);
  const programs = join(folder, 'bin');
  const { PATH = '' } = process.env;
  const env = { PATH: `${programs}:${PATH}` };
  mkdirSync(programs);
  writeFileSync(join(programs, 'npx'), `#!/bin/sh\nshift\nexec '${application}' "$@"\n`);
  chmodSync(join(programs, 'npx'), 0o755);
  symlinkSync(testcases, join(folder, 'testcases'));
  t.is(EXAMPLES.length, 3);
  for (const [, script = '', shown = ''] of EXAMPLES) {
    t.is(spawnSync('/bin/sh', ['-c', script], { cwd: folder, env, encoding: 'utf8' }).stdout, shown);
  }
});
