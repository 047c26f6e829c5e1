import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { needs, TRACER } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { createFiles, runIn } from './files/run-command.ts';

needs(TRACER).test('every Node compiles in the foreground, and does not see the option', async (t) => {
  const folder = createFiles(t, {
    'app.cjs': `console.log(%IsConcurrentRecompilationSupported(), process.execArgv.join(), process.env.NODE_OPTIONS);
if (!process.send) require('node:child_process').fork(__filename);`,
    'run.sh': `#!/bin/sh
node --allow-natives-syntax app.cjs
echo 'process.title = "x".repeat(9999); console.log(process.argv.length, process.env.TZ)' | node`,
  });
  const { lines } = await runIn(folder, { services: { app: { command: './run.sh' } } });
  t.deepEqual(
    lines.filter((line) => !line.startsWith('is refused')),
    ['false --allow-natives-syntax undefined', 'false --allow-natives-syntax undefined', '1 UTC'],
  );
});

needs(TRACER, 'java').test('the JVM compiles in the foreground', async (t) => {
  const command = "sh -c 'java -XX:+PrintCommandLineFlags -version'";
  const { lines } = await runIn(createFiles(t, {}), { services: { app: { command } } });
  t.regex(lines.join(), /-XX:-BackgroundCompilation/);
  t.notRegex(lines.join(), /Threshold/);
});

needs(TRACER, 'cc').test('a MongoDB with no shared libstdc++ warns without cpuid_fault', (t) => {
  const scenario = { services: { db: { command: './mongod 9' } }, clients: { user: { command: 'sleep 1' } } };
  const cwd = createFiles(t, { 'run.json': JSON.stringify(scenario) });
  copyFileSync('/bin/sleep', join(cwd, 'mongod'));
  spawnSync(
    'cc',
    ['-o', 'machine', join(repositoryRoot, 'test/systems/native/tracer/programs/without-cpuid-fault.c')],
    { cwd },
  );
  const { stdout, stderr } = spawnSync('./machine', [join(repositoryRoot, 'Application'), 'run.json'], {
    cwd,
  });
  const output = `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
  t.regex(output, /db1 draws random numbers from the processor, so a seed may not repeat.* cpuid_fault/);
  t.notRegex(output, /user1 draws/);
});
