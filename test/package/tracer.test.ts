import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { machine } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { anyProgram, needs } from '../needs.ts';
import { TRACER } from '../tester/tracer.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { InstalledPackage } from './installed.ts';

let installed: InstalledPackage;
let packedTracers: string[];
const locate = (path: string): string => join(installed.folder, 'node_modules/orrery-sim', path);

test.before(() => {
  installed = new InstalledPackage();
  installed.write(
    'orrery.yaml',
    'services: { app: { command: sleep 1 } }\nclients: { user: { command: "true" } }',
  );
  packedTracers = readdirSync(locate('dist/tracers')).sort();
  rmSync(locate('dist/tracers'), { recursive: true });
});

test.after.always(() => installed?.remove());

function runScenario(variables: NodeJS.ProcessEnv = {}) {
  const env = { PATH: process.env['PATH'], ORRERY_CACHE: 'a cache', ...variables };
  return spawnSync(process.execPath, [installed.command, 'orrery.yaml'], {
    cwd: installed.folder,
    env,
    encoding: 'utf8',
  });
}

needs(TRACER, 'x86_64-linux-gnu-gcc', 'aarch64-linux-gnu-gcc').serial(
  'the package has a tracer for each processor that has a compiler',
  (t) => {
    t.deepEqual(packedTracers, ['aarch64', 'x86_64']);
    const notices = readFileSync(locate('dist/third-party.txt'), 'utf8');
    for (const processor of packedTracers) t.true(notices.includes(`dist/tracers/${processor}/pace`));
  },
);

needs(TRACER).serial('the notices name the C library of the tracer', (t) => {
  const library = anyProgram('musl-gcc').isMet ? /^# musl libc/m : /^# GNU C Library/m;
  t.regex(readFileSync(locate('dist/third-party.txt'), 'utf8'), library);
});

needs(TRACER).serial('packing warns only if the tracer is missing', (t) => {
  const script = join(repositoryRoot, 'src/api/pack/check-tracer.mjs');
  const check = (cwd: string): string =>
    spawnSync(process.execPath, [script], { cwd, encoding: 'utf8' }).stderr;
  t.regex(check(locate('.')), /^warning: this package has no tracer/);
  t.is(check(repositoryRoot), '');
});

needs(TRACER).serial('without a tracer and a compiler, the error says what to install', (t) => {
  const { status, stderr } = runScenario({ PATH: installed.folder });
  t.is(status, 3);
  t.regex(stderr, /no C compiler.*apt install gcc/s);
});

needs(TRACER).serial('a failed build of the tracer quotes the compiler', (t) => {
  const bin = join(installed.folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'cc'), '#!/bin/sh\necho cannot find -lc >&2\n[ "$1" = --version ]', {
    mode: 0o755,
  });
  const { status, stderr } = runScenario({ PATH: `${bin}:${process.env['PATH']}` });
  t.is(status, 3);
  t.regex(stderr, /could not be built.*cannot find -lc/s);
});

needs(TRACER).serial('ORRERY_TRACER names the tracer, and a wrong path is an error', (t) => {
  t.like(runScenario({ ORRERY_TRACER: join(repositoryRoot, `dist/tracers/${machine()}/pace`) }), {
    status: 0,
    stderr: '',
  });
  const { status, stderr } = runScenario({ ORRERY_TRACER: 'none' });
  t.is(status, 3);
  t.regex(stderr, /ORRERY_TRACER: none is no executable file/);
});

needs(TRACER, 'cc').serial('a missing tracer is built at first use, and kept', (t) => {
  // The build has already compiled these sources with optimization, which takes most of the time.
  const { status, stderr } = runScenario({ TRACER_CFLAGS: '-O0' });
  t.is(status, 0, stderr);
  t.regex(stderr, /^Building the tracer/);
  t.like(runScenario(), { status: 0, stderr: '' });
});
