import { readdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import type { Project } from './project.ts';

/**
 * Returns the real folders of the packages that are linked into a project. The tracer exposes the target of a link
 * when a program reads it, but generated code names such a package by its real path, without reading the link.
 */
export function listLinkedPackages({ root, workingFolder }: Project): readonly string[] {
  const above =
    workingFolder === root ? [] : listLinkedPackages({ root, workingFolder: dirname(workingFolder) });
  return [...listRealPaths(join(workingFolder, 'node_modules')), ...above];
}

/** Returns where a folder of packages and the links in it lead. What is missing or unreadable is left out. */
function listRealPaths(folder: string): readonly string[] {
  const inner = (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isSymbolicLink()) return attempt(() => [realpathSync(path)]) ?? [];
    return entry.name.startsWith('@') ? listRealPaths(path) : [];
  });
  return [...(attempt(() => [realpathSync(folder)]) ?? []), ...inner];
}
