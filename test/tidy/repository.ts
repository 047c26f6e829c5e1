import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compareText } from '../../src/base/lib/order.ts';

/** The nearest folder above this module that holds the Makefile, wherever the module was compiled to. */
export const repositoryRoot = findRoot(dirname(fileURLToPath(import.meta.url)));

function findRoot(folder: string): string {
  if (existsSync(join(folder, 'Makefile')) && existsSync(join(folder, 'package.json'))) return folder;
  const parent = dirname(folder);
  if (parent === folder) throw new Error('these tests run inside the repository');
  return findRoot(parent);
}

/** The files and folders that the build writes into `src`, as `.gitignore` lists them. They are not source. */
const GENERATED: readonly string[] =
  readFileSync(join(repositoryRoot, '.gitignore'), 'utf8').match(/(?<=^\/)src\/.+/gm) ?? [];

function isGenerated(path: string): boolean {
  return GENERATED.some((generated) => `${path}/`.startsWith(`${generated}/`));
}

/** Folders directly under `folder`, sorted, without generated ones. */
export function foldersIn(folder: string): readonly string[] {
  return readdirSync(join(repositoryRoot, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !isGenerated(`${folder}/${entry.name}`))
    .map((entry) => entry.name)
    .sort(compareText);
}

/** Every file under `folder`, as paths from the root with forward slashes, sorted, without generated ones. */
export function filesUnder(folder: string): readonly string[] {
  return readdirSync(join(repositoryRoot, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(repositoryRoot.length + 1)
        .replaceAll('\\', '/'),
    )
    .filter((path) => !isGenerated(path))
    .sort(compareText);
}
