import test from 'ava';
import type { ProgramPlan } from '../../../src/systems/native/program-plan.ts';
import { CommandRunner } from '../../../src/systems/native/program-runner.ts';

test('a program gets a fixed environment and what its scenario names, whatever the shell has', (t) => {
  const started: ProgramPlan[] = [];
  const program = { write: () => {}, run: () => ({ lines: [], wakeAt: undefined }), kill: () => {} };
  const runner = new CommandRunner('node x.mjs', '.', (plan) => {
    started.push(plan);
    return program;
  });
  t.teardown(() => runner.end());
  process.env['SECRET_OF_THE_SHELL'] = 'yes';
  t.teardown(() => delete process.env['SECRET_OF_THE_SHELL']);
  runner.start({ node: 'n0', keepsFolder: false, seed: 7, env: { LEVEL: 'debug' } });
  const { PATH = '', HOME = '/' } = process.env;
  t.deepEqual(started[0]?.environment, {
    PATH,
    HOME,
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONHASHSEED: '7',
    PYTHONDONTWRITEBYTECODE: '1',
    LEVEL: 'debug',
  });
});
