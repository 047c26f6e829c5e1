import { spawnSync } from 'node:child_process';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { createFiles } from './files/run-command.ts';

needs(TRACER).test('ORRERY_CPU_SECONDS sets how long a program may compute, and must be a number', (t) => {
  const scenario = { services: { app: { command: "sh -c 'while :; do :; done'" } }, end: 100 };
  const cwd = createFiles(t, { 'run.json': JSON.stringify(scenario) });
  const run = (seconds: string) =>
    spawnSync(process.execPath, [APPLICATION_FILE, 'run.json'], {
      cwd,
      env: { ...process.env, ORRERY_CPU_SECONDS: seconds },
      encoding: 'utf8',
    });
  const stopped = run('1');
  t.regex(stopped.stdout + stopped.stderr, /went on for 1 seconds/);
  const refused = run('1m');
  t.is(refused.status, 3);
  t.regex(refused.stderr, /ORRERY_CPU_SECONDS is 1m; set it to a whole number/);
});
