import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../src/base/lib/assert.ts';
import { buildReleased, RELEASED_VERSION } from '../cli/build-released.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { type Figure, median } from './measure.ts';

/** Classic runs and a sweep of all swarms, beside the last release. Both builds run that release's files. */
export async function* benchReleased(): AsyncIterable<Figure> {
  const [ours, released] = listBuilds();
  const swarms = join(released, '../testcases/swarm');
  const conf = readFileSync(join(released, '../testcases/read.conf'), 'utf8');
  const sweep = ['sweep', ...readdirSync(swarms).map((name) => join(swarms, name))];
  for (const [what, words, nodes, rounds] of [
    ['read.conf', ['read.conf'], 10, 41],
    ['read.conf with 250 nodes', ['read.conf'], 250, 7],
    ['a sweep of all swarms, 10 seeds', [...sweep, '--seeds', '10', '--workers', '1'], 10, 3],
  ] as const) {
    const files = { 'read.conf': conf.replace('MAX_NNB: 10', `MAX_NNB: ${nodes}`) };
    const ratios = Array.from(
      { length: rounds },
      () => measureCpuSeconds(ours, words, files) / measureCpuSeconds(released, words, files),
    );
    yield { what: `${what}, against ${RELEASED_VERSION}`, value: median(ratios), unit: '×', bar: 1.05 };
  }
}

/** Returns the `Application` of this checkout, and that of the last release. */
export function listBuilds(): readonly [string, string] {
  return [join(repositoryRoot, 'Application'), join(buildReleased(), '../../Application')];
}

/** Runs a command in a new folder with these files. Returns its CPU time, with that of its workers. */
export function measureCpuSeconds(
  program: string,
  words: readonly string[],
  files: Readonly<Record<string, string>>,
): number {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const script = 'TIMEFORMAT="%3U %3S"; time "$@" > output 2>&1';
    const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', program, ...words], { cwd });
    assert(status === 0, 'the command has failed:', readFileSync(join(cwd, 'output'), 'utf8'));
    const [user = NaN, system = NaN] = String(stderr).split(' ').map(Number);
    return user + system;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
