/** Usage: main.ts [LIST.json]. Puts each edit of a list into a copy of the sources, and runs the guarding tests until one fails. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { applyMutant } from '../../mutants/mutant.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { type Edit, listGuards, readEdits } from './guards.ts';

function mutate(edit: Edit): string {
  const source = applyMutant(edit, readFileSync(join(repositoryRoot, edit.file), 'utf8'));
  if (source === undefined)
    throw new Error(`${edit.name}: choose a text that occurs exactly once in ${edit.file}`);
  return source;
}

/** Node resolves links, so the sources must be real copies. */
function copyBuild(root: string): void {
  for (const name of readdirSync(repositoryRoot))
    if (['src', 'test', 'package.json'].includes(name))
      cpSync(join(repositoryRoot, name), join(root, name), { recursive: true });
    else symlinkSync(join(repositoryRoot, name), join(root, name));
}

/** Returns the first test that fails. The files of a group share a worker, and so load the sources once. */
function findFailure(root: string, groups: Iterable<readonly string[]>): string | undefined {
  const file = 'test/guards.test.ts';
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined, REWRITE: undefined };
  for (const group of groups) {
    writeFileSync(join(root, file), group.map((test) => `import '../${test}';`).join('\n'));
    const flags = ['--tap', '--serial', '--fail-fast', '--timeout=5m', file];
    const { status, stdout, stderr } = spawnSync('node_modules/.bin/ava', flags, {
      cwd: root,
      env,
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
    if (status === 0) continue;
    const [, title] = /^not ok \d+ - (.*)/m.exec(stdout) ?? [];
    if (title === undefined) throw new Error(`ava has ended without a result: ${stderr}`);
    // An edit that merely throws says nothing about the tests, so the reader must see that.
    return [title, ...(/\b(?:Reference|Syntax|Type)Error\b/.exec(stdout) ?? [])].join(': ');
  }
  return undefined;
}

const mutants = readEdits(process.argv[2]).map((edit) => ({
  ...edit,
  code: mutate(edit),
  guards: listGuards(edit.file),
}));
const root = mkdtempSync(join(tmpdir(), 'orrery-mutants-'));
try {
  copyBuild(root);
  const failure = findFailure(root, new Set(mutants.flatMap(({ guards }) => guards)));
  if (failure !== undefined) throw new Error(`a test fails without any edit: ${failure}`);
  let caughtCount = 0;
  for (const { name, file, code, guards } of mutants) {
    const path = join(root, file);
    const original = readFileSync(path);
    writeFileSync(path, code);
    const title = findFailure(root, guards);
    writeFileSync(path, original);
    caughtCount += Number(title !== undefined);
    console.log(title === undefined ? `SURVIVED  ${name}` : `caught    ${name}  (${title})`);
  }
  console.log(`${caughtCount} of ${mutants.length} caught`);
  process.exitCode = Number(caughtCount < mutants.length);
} finally {
  rmSync(root, { recursive: true });
}
