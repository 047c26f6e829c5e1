import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { needs, succeeds } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';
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

const DRAW = `#include <cstdio>
#include <random>
int main(int, char **words) {
  std::random_device device;
  printf("%s drew %u,%u;\\n", words[0], device(), device());
}`;

const BUILD = `cc -o machine "$0" && g++ -fPIC -c draw.cc && g++ -o shared draw.o
g++ -static-libstdc++ -o static draw.o && strip -o stripped static
g++ -o both draw.o $(g++ -print-file-name=libstdc++.a) -Wl,--no-as-needed
g++ -shared -static-libstdc++ -Wl,--exclude-libs,ALL -o draw.so draw.o && cc -o library ./draw.so`;

needs(TRACER, succeeds('g++ --version && test $(uname -m) = x86_64', 'g++ on x86-64')).test(
  'without cpuid_fault, std::random_device follows the seed, or the run warns',
  (t) => {
    const clients = {
      seeded: { command: "sh -c './shared && ./static && ./both && ./library'" },
      stripped: { command: "sh -c './stripped > /dev/null'" },
    };
    const scenario = { services: { db: { command: 'sleep 9' } }, clients };
    const cwd = createFiles(t, { 'run.json': JSON.stringify(scenario), 'draw.cc': DRAW });
    const machine = join(repositoryRoot, 'test/tester/services/native/tracer/programs/without-cpuid-fault.c');
    execFileSync('sh', ['-ec', BUILD, machine], { cwd });
    const draw = (seed: string): string[] => {
      const command = [join(repositoryRoot, 'Application'), 'run', 'run.json', '--trace', '--seed', seed];
      const { stdout, stderr } = spawnSync('./machine', command, { cwd });
      const output = `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
      t.regex(output, /stripped1 has a stripped copy of libstdc.., so a seed may not.* cpuid_fault/);
      t.notRegex(output, /(seeded|db)1 has a stripped/);
      const trace = readFileSync(join(cwd, 'out/run', seed, 'trace.ndjson'), 'utf8');
      return [...new Set(trace.match(/\w+ drew \d+,\d+;/g))];
    };
    const first = draw('1');
    t.is(first.length, 4);
    t.deepEqual(draw('1'), first);
    t.is(new Set([...first, ...draw('2')]).size, 8);
  },
);

needs(TRACER, 'python3').test(
  "a Python whose output is a file keeps only the user's PYTHONUNBUFFERED",
  async (t) => {
    const script = '/usr/bin/python3 lose.py >journal; echo "$(cat journal)" $(/usr/bin/python3 lose.py)';
    const folder = createFiles(t, {
      'lose.py': 'import os; print("kept"); os._exit(0)',
      'plain.sh': script,
      'own.sh': `export PYTHONUNBUFFERED=1; ${script}`,
    });
    const run = async (app) => (await runIn(folder, { services: { app } })).lines.map((line) => line.trim());
    t.deepEqual(await run({ command: 'sh plain.sh' }), ['kept']);
    t.deepEqual(await run({ command: 'sh plain.sh', env: { PYTHONUNBUFFERED: '1' } }), ['kept kept']);
    t.deepEqual(await run({ command: 'sh own.sh' }), ['kept kept']);
  },
);
