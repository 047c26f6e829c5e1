import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import test from 'ava';
import { createEnvironment } from '../../../../src/systems/process/environment.ts';
import type { ProgramPlan } from '../../../../src/tester/services/native/program-plan.ts';
import { CommandRunner } from '../../../../src/tester/services/native/program-runner.ts';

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
  const { PATH = '', HOME = '', ...others } = started[0]?.environment ?? {};
  t.is(PATH.replace(/:\/nonexistent\/*$/, ''), process.env['PATH'] ?? '');
  t.is(resolve(HOME), resolve(process.env['HOME'] ?? '/'));
  t.deepEqual(others, {
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    PYTHONHASHSEED: '7',
    PYTHONDONTWRITEBYTECODE: '1',
    LEVEL: 'debug',
  });
});

test("a program's environment has the same size for every user, and leads to that user's files", (t) => {
  const { PATH, HOME } = process.env;
  t.teardown(() => void Object.assign(process.env, { PATH, HOME }));
  const outputs = ['/usr', '/usr/share'].map((home) => {
    Object.assign(process.env, { HOME: home, PATH: `/usr/bin:/bin:${home}` });
    const env = createEnvironment(1);
    t.is(execFileSync('sh', ['-c', 'cd && pwd -P'], { env, encoding: 'utf8' }), `${home}\n`);
    t.throws(() => execFileSync('no-such-program', { env }), { code: 'ENOENT' });
    return execFileSync('env', { env, encoding: 'utf8' });
  });
  const [first, second] = outputs.map((output) => output.split('\n').map(({ length }) => length));
  t.deepEqual(first, second);
});
