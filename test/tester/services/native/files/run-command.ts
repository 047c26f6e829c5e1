import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { prepareTestcase } from '../../../../../src/tester/load.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { runScenario } from '../../node/run-programs.ts';

/** Creates a temporary folder with these files. One that starts with `#!` is executable. */
export function createFiles(t: ExecutionContext, files: Readonly<Record<string, string>>): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-project-')));
  t.teardown(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  return folder;
}

/** Compiles a C file beside this one into a folder. */
export function compileInto(folder: string, name: string, flags: readonly string[] = []): void {
  const source = join(repositoryRoot, 'test/tester/services/native/files', `${name}.c`);
  execFileSync('cc', ['-D_GNU_SOURCE', '-w', '-o', join(folder, name), source, ...flags]);
}

/** Runs a scenario as if its file were in `folder`. `lines` are what `app1` prints. */
export async function runIn(
  folder: string,
  fields: object,
  seed = 1,
  onEvent?: Parameters<typeof runScenario>[1],
) {
  const text = JSON.stringify({ title: 'files', end: 1000, ...fields });
  const { printed, digest } = await runScenario(
    prepareTestcase({ file: join(folder, 'run.json'), text }).build(seed),
    onEvent,
  );
  const lines = printed
    .filter((line) => /^app1: (?!exits with code 0)/.test(line))
    .map((line) => line.slice(6));
  return { printed, lines, digest };
}

/** Lists everything about the files in a folder that a program could change. */
export function describeFiles(folder: string): string {
  const script =
    "find . -printf '%p %y %m %U %n %s %T@ %C@ %l\\n' | sort; find . -type f -exec cksum {} + | sort";
  return execFileSync('sh', ['-c', script], { cwd: folder, encoding: 'utf8' });
}
