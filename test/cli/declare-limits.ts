import { spawnSync } from 'node:child_process';
import test from 'ava';
import { application } from './application.ts';
import type { Inputs } from './oversized-inputs.ts';
import { writeProject } from './project.ts';

export function declareLimits(inputs: Inputs): void {
  for (const [name, [command, createFiles]] of Object.entries(inputs))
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
}
