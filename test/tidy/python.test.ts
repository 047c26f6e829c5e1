import { spawnSync } from 'node:child_process';
import { needs } from '../needs.ts';
import { repositoryRoot } from './repository.ts';

for (const [title, words] of [
  ['the Python files pass the linter', 'check src test testcases'],
  [
    'the Python files of an own node are formatted',
    'format --diff testcases/own-node test/systems/line-protocol',
  ],
] as const)
  needs('ruff').test(title, (t) => {
    const options = { cwd: repositoryRoot, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync('ruff', [...words.split(' '), '--no-cache'], options);
    t.is(status, 0, stdout + stderr);
  });
