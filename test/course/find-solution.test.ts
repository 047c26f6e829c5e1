import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { findSolution, isSolution } from '../../src/course/solution/find-solution.ts';
import { temporaryFolder } from '../cli/application.ts';

function writeFiles(t: ExecutionContext, ...paths: readonly string[]): string {
  const folder = temporaryFolder(t);
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), '');
  }
  return folder;
}

test('both assignments are found below a folder, and backups are not', (t) => {
  const files = ['mp1/MP1Node.cpp', 'mp1/old/MP1Node.cpp', 'mp2/MP1Node.cpp', 'mp2/MP2Node.cpp'];
  const root = writeFiles(t, ...files.map((file) => `work/${file}`), '__MACOSX/mp1/MP1Node.cpp');
  const [membership, store] = [join(root, 'work/mp1'), join(root, 'work/mp2')];
  t.deepEqual(findSolution(root), { membership, store });
  t.deepEqual(findSolution(join(store, 'MP2Node.cpp')), { membership: undefined, store });
});

test('the folder of a class is not taken for one of its solutions', (t) => {
  const root = writeFiles(t, 'ann/MP1Node.cpp', 'bob/mp1/MP1Node.cpp', 'cleo/notes.txt');
  t.throws(() => findSolution(root), { message: /several solutions, in .*ann and .*bob\/mp1; .*\/\*$/ });
  t.false(isSolution(join(root, 'cleo')));
});
