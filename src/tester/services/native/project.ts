/** Finds the part of the user's files of which each host of a server gets a private view. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isWithin } from '../../../base/os/is-within.ts';
import { ProgramError } from '../../../systems/process/program-error.ts';

/** Where a program sees its project. Must match `tracer/fs/mounts.c`. */
export const PROJECT_MOUNT = '/srv';
/** Where a program sees the machine's own `/srv`. Must match `tracer/fs/mounts.c`. */
const DISPLACED_MOUNT = '/.srv';

/** A folder with this file is a whole project, whatever lies above it. */
export const ROOT_MARK = '.orrery-root';

/** A folder with one of these belongs to a project. */
const PROJECT_MARKS = [
  '.git',
  'package.json',
  'node_modules',
  'go.mod',
  'pyproject.toml',
  'requirements.txt',
  'Gemfile',
  'composer.json',
  'pom.xml',
  'Cargo.toml',
];

export interface Project {
  /** The real path of its top folder, without links. */
  readonly root: string;
  /** The real path of the folder in which programs start. */
  readonly workingFolder: string;
}

/**
 * Returns the project around a folder: the highest folder above it that has a project's marks, so that packages
 * there are found, and that holds all files which the commands name by relative paths.
 * @throws ProgramError if the folder does not exist
 */
export function findProject(folder: string, words: readonly string[]): Project {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new ProgramError(`cwd: there is no folder ${folder}; give one relative to the scenario`);
  const workingFolder = realpathSync(folder);
  let root = workingFolder;
  if (existsSync(join(root, ROOT_MARK))) return { root, workingFolder };
  for (let above = root; !['/', '/tmp'].includes(above); above = dirname(above))
    if (PROJECT_MARKS.some((mark) => existsSync(join(above, mark)))) root = above;
  for (const word of listPossiblePaths(words).filter((path) => path.startsWith('..'))) {
    const path = resolve(workingFolder, word);
    while (existsSync(path) && !isWithin(path, root)) root = dirname(root);
  }
  return { root, workingFolder };
}

/** Returns what may be a path in some arguments or variables, such as `b` and `c` in `--a=b:c`. */
export function listPossiblePaths(words: readonly string[]): readonly string[] {
  return words.flatMap((word) => [word, ...word.split(/[=:\s]/)]).filter((path) => path !== '');
}

/** Returns the path under which a program sees a real file. */
export function toViewPath({ root }: Project, path: string): string {
  if (root !== '/' && isWithin(path, root)) return toMountedPath(root, path);
  const isDisplaced = isWithin(path, PROJECT_MOUNT) && existsSync(path);
  return isDisplaced ? join(DISPLACED_MOUNT, relative(PROJECT_MOUNT, path)) : path;
}

export function toMountedPath(root: string, path: string): string {
  return join(PROJECT_MOUNT, relative(root, path));
}

/** Returns a path of a host's view as people know it: one of the project counts from the working folder. */
export function toShownPath(path: string, workingFolder: string): string {
  return `${path}/`.startsWith(`${PROJECT_MOUNT}/`) ? relative(workingFolder, path) || '.' : path;
}
