/** The scenario of `states.c`. Its ticks count from 50 ms after its start, and its cases report from 150 on. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { createFiles } from '../files/run-command.ts';
import { loadVariants } from './runs.ts';

export function compileStates(t: ExecutionContext): string {
  const folder = createFiles(t, {});
  const source = join(repositoryRoot, 'test/tester/services/native/snapshot/states.c');
  execFileSync('cc', ['-D_GNU_SOURCE', '-w', '-pthread', '-o', join(folder, 'states'), source, '-lm']);
  return folder;
}

export function planStates(obstacle = '', env: object = {}): { services: { app: object }; end: number } {
  return {
    services: { app: { command: `./states ${obstacle}`, ready: { output: 'ready' }, env } },
    end: 600,
  };
}

export function loadStates(t: ExecutionContext, obstacle = ''): ReturnType<typeof loadVariants> {
  return loadVariants(compileStates(t), planStates(obstacle));
}
