import { spawnSync } from 'node:child_process';
import test from 'ava';
import { writeProject } from '../tester/init/project.ts';
import { application } from './application.ts';
import { OVERSIZED_INPUTS } from './oversized-inputs.ts';

for (const [name, [command, createFiles]] of Object.entries(OVERSIZED_INPUTS))
  test(`input past a limit is refused within a heap of 512 MB: ${name}`, (t) => {
    const { status, stderr } = spawnSync(application, command.split(' '), {
      cwd: writeProject(t, createFiles()),
      env: { ...process.env, NODE_OPTIONS: '--max-old-space-size=512' },
      encoding: 'utf8',
      timeout: 120_000,
    });
    t.is(status, 3, stderr);
    t.regex(stderr, /(?:more|longer) than \d|too large/);
  });
