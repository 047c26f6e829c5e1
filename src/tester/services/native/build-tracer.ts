/** Builds the tracer from the sources in the package. It goes into the cache, since the package may be read-only. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { machine } from 'node:os';
import { join } from 'node:path';
import { findCacheFolder } from '../../../base/os/cache-folder.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import { isExecutable } from '../../../systems/process/find-program.ts';

export type TracerLookup =
  | { readonly kind: 'found'; readonly path: string }
  /** `reason` continues "the tracer, which", and says what to do. */
  | { readonly kind: 'missing'; readonly reason: string };

const SCRIPT = join(INSTALL_ROOT, 'src/tester/services/native/build.sh');
const SOURCES = join(INSTALL_ROOT, 'src/tester/services/native/tracer');
const INSTALL_COMMAND = 'on Debian or Ubuntu: apt install gcc libc6-dev';
const QUOTED_LINES = 10;

/** Processes may do this at the same time: the file gets its name when it is whole. */
export function buildTracer(): TracerLookup {
  if (!existsSync(SCRIPT) || !existsSync(SOURCES))
    return reportMissing('so are its sources; install Orrery again');
  const path = join(findCacheFolder('tracers'), hashSources());
  if (isExecutable(path)) return { kind: 'found', path };
  if (spawnSync('cc', ['--version']).status !== 0)
    return reportMissing(`there is no C compiler (cc) to build it; install one (${INSTALL_COMMAND})`);
  process.stderr.write(`Building the tracer, once, into ${findCacheFolder('tracers')}\n`);
  // With -w, warnings do not push an error out of the quoted lines.
  const { stderr, error } = spawnSync('/bin/sh', [SCRIPT, path, '-s', '-w'], { encoding: 'utf8' });
  if (isExecutable(path)) return { kind: 'found', path };
  const output = error?.message ?? stderr.trim().split('\n').slice(-QUOTED_LINES).join('\n');
  return reportMissing(
    `could not be built; that takes a static C library and Linux's headers (${INSTALL_COMMAND}), ` +
      `and a folder in which programs can be written and run (set ORRERY_CACHE)\n${output}`,
  );
}

function reportMissing(rest: string): TracerLookup {
  return { kind: 'missing', reason: `is missing from this installation, and ${rest}` };
}

function hashSources(): string {
  const hash = createHash('sha256').update(machine()).update(readFileSync(SCRIPT));
  for (const name of readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).sort())
    if (/\.(c|h|lds)$/.test(name)) hash.update(`${name}\0`).update(readFileSync(join(SOURCES, name)));
  return hash.digest('hex');
}
