import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { findTestcases } from '../../../src/runner/open/find.ts';

test('the testcases of a project do not include files of its installed packages', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-find-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  for (const name of ['node_modules', 'scenarios']) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'a.yaml'), '');
  }
  t.deepEqual(findTestcases([folder], ['.yaml']), [join(folder, 'scenarios/a.yaml')]);
});
