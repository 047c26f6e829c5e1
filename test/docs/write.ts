/** Puts the tables and outputs of the docs right, as the program has them now: `make docs`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../free-ports.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { followPage, needsPorts } from './follow-page.ts';
import { pages, readPage } from './pages.ts';
import { Reader } from './reader.ts';
import { withTables } from './tables.ts';

const [, , ...wanted] = process.argv;

for (const path of pages.filter((page) => wanted.length === 0 || wanted.includes(page))) {
  const before = readPage(path);
  const folder = mkdtempSync(join(tmpdir(), 'orrery-docs-'));
  const reader = new Reader(folder, needsPorts(before) ? await freePorts(10) : undefined);
  try {
    const after = await followPage(withTables(before), reader);
    if (after !== before) writeFileSync(join(repositoryRoot, path), after);
    console.log(`${path}: ${after === before ? 'is right' : 'was put right'}`);
  } catch (error) {
    console.error(`${path}: ${error instanceof Error ? error.message : error}`);
    process.exitCode = 1;
  } finally {
    await reader.leave();
    rmSync(folder, { recursive: true, force: true });
  }
}
