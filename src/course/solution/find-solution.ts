/** Finds the code of a solution in a folder as a student has it. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { badInput } from '../../base/os/user-error.ts';

/** The folders with the code of each assignment. At least one is set. */
export interface Solution {
  /** Has `MP1Node.cpp`, and no `MP2Node.cpp`. */
  readonly membership: string | undefined;
  /** Has both files. */
  readonly store: string | undefined;
}

const NODE_FILES = ['MP1Node.cpp', 'MP2Node.cpp'];
const FRAMEWORK_HEADERS = ['EmulNet.h', 'Log.h', 'Params.h'];
const MAX_DEPTH = 3;
const SKIPPED_FOLDER = /^(\.|__MACOSX$|node_modules$)/;

export function hasStore(folder: string): boolean {
  return existsSync(join(folder, 'MP2Node.cpp'));
}

/** Whether the path is a file of a solution's nodes, or a folder that has one in it or a little below it. */
export function isSolution(path: string): boolean {
  return listCodeFolders(path, MAX_DEPTH).length > 0;
}

/** @throws UserError unless `path` has exactly one solution */
export function findSolution(path: string): Solution {
  const folders = listCodeFolders(path, MAX_DEPTH);
  if (folders.length === 0)
    throw badInput(`${path} has no MP1Node.cpp; pass the folder or zip file with the solution's sources`);
  const [store, ...otherStores] = folders.filter(hasStore);
  const [membership, ...otherMemberships] = folders.filter((folder) => !hasStore(folder));
  if (otherStores.length + otherMemberships.length > 0)
    throw badInput(
      `${path} has several solutions, in ${joinWithAnd(folders)}; pass one of them, or for a class, ${join(path, '*')}`,
    );
  if (store !== undefined && !existsSync(join(store, 'MP1Node.cpp')))
    throw badInput(`${store} has MP2Node.cpp but no MP1Node.cpp; add it, and the framework's other files`);
  return { membership, store };
}

/** Returns the folders at or a little below `path` that have a file of this name. */
export function listFoldersWith(name: string, path: string, depth = MAX_DEPTH): readonly string[] {
  const below = listSubfolders(path, depth).flatMap((folder) => listFoldersWith(name, folder, depth - 1));
  return existsSync(join(path, name)) ? [path, ...below] : below;
}

/** Says which headers of the framework are neither in the folder nor a little below it, if any. */
export function describeMissingFramework(folder: string): string | undefined {
  const missing = FRAMEWORK_HEADERS.filter((name) => listFoldersWith(name, folder).length === 0);
  return missing.length === 0 ? undefined : `lacks the framework's ${joinWithAnd(missing)}`;
}

/** Below a folder with code, only the next assignment counts. All else there is a backup. */
function listCodeFolders(path: string, depth: number): readonly string[] {
  if (NODE_FILES.includes(basename(path)) && existsSync(path)) return [dirname(path)];
  if (hasStore(path)) return [path];
  const below = listSubfolders(path, depth).flatMap((folder) => listCodeFolders(folder, depth - 1));
  return existsSync(join(path, 'MP1Node.cpp')) ? [path, ...below.filter(hasStore)] : below;
}

function listSubfolders(path: string, depth: number): readonly string[] {
  return (depth > 0 ? (attempt(() => readdirSync(path)) ?? []) : [])
    .filter((name) => !SKIPPED_FOLDER.test(name) && attempt(() => statSync(join(path, name)).isDirectory()))
    .sort()
    .map((name) => join(path, name));
}
