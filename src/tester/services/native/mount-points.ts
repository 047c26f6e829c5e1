/**
 * Gives a host the absolute paths that its program would have in a container. Each lies at the same path in the host's
 * folder: a volume as a folder, and a mount as a link into the view of the project, so that both names show one file.
 */

import { existsSync, lstatSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isWithin } from '../../../base/os/is-within.ts';
import { ProgramError } from '../../../systems/process/program-error.ts';
import type { CommandPlan } from '../../plan/services.ts';
import { type HostFolder, removeTree } from './host-folder.ts';
import { type Project, toViewPath } from './project.ts';

/** Lists the paths that the tracer takes from the host's folder. Must match `tracer/fs/mounts.c`. */
const MOUNT_LIST = 'mount-list';
/** What the simulator keeps in a host's folder, or takes from the kernel. */
const RESERVED_TREE =
  /^\/(\.?srv|proc|sys|dev|run|inodes|mount-list|etc\/(hosts|hostname|passwd|group|resolv\.conf|nsswitch\.conf))(\/|$)/;
/** Folders without which no program runs. */
const SYSTEM_FOLDER =
  /^(\/|(\/usr(\/local)?)?(\/(s?bin|lib\w*|share))?|\/(etc|opt|root|home(\/user)?|tmp|var(\/tmp)?))$/;

export interface MountPoint {
  readonly path: string;
  /** A path of the view. A volume has none. */
  readonly source?: string;
}

/** Whether a path can be mounted beside some others. */
export function isMountable(path: string, others: readonly string[], projectRoot: string): boolean {
  if (!path.startsWith('/') || path.includes('\0')) return false;
  const real = resolveParents(path);
  if (RESERVED_TREE.test(real) || SYSTEM_FOLDER.test(real)) return false;
  return [projectRoot, ...others.map(resolveParents)].every(
    (other) => !isWithin(real, other) && !isWithin(other, real),
  );
}

/** Follows the machine's links above a path, such as `/var/run`. */
function resolveParents(path: string): string {
  const parent = dirname(resolve(path));
  return join(existsSync(parent) ? realpathSync(parent) : resolveParents(parent), basename(resolve(path)));
}

/** @throws ProgramError if a path cannot be mounted, or its source is missing */
export function listMountPoints(
  { mounts = {}, volumes = [], files = {} }: CommandPlan,
  project: Project,
  scenarioFolder: string,
): readonly MountPoint[] {
  const written = Object.keys(files).map((name) => resolve(project.workingFolder, name));
  // In its own container, a project is where it would be mounted.
  const links = Object.entries(mounts).flatMap(([path, name]) => {
    const source = resolve(realpathSync(scenarioFolder), name);
    if (!existsSync(source) && !written.includes(source))
      throw new ProgramError(
        `mounts: there is no ${source}; give a file or folder, relative to the scenario`,
      );
    return source === path ? [] : [{ path, source: toViewPath(project, source) }];
  });
  const points = [...links, ...volumes.map((path) => ({ path }))];
  const paths = points.map(({ path }) => path);
  const refused = paths.find((path, index) => !isMountable(path, paths.slice(0, index), project.root));
  if (refused !== undefined)
    throw new ProgramError(
      `cannot mount ${refused}; give an absolute path such as /app, apart from the system's folders, the project and other mounts`,
    );
  return points.map((point) => ({ ...point, path: resolveParents(point.path) }));
}

export function addMountPoints(folder: HostFolder, points: readonly MountPoint[]): void {
  if (points.length === 0) return;
  const makeFolder = (path: string): void => {
    if (path === '/') return;
    makeFolder(dirname(path));
    const own = join(folder.path, path);
    if (lstatSync(own, { throwIfNoEntry: false })?.isDirectory()) return;
    // A link would lead out of the host's folder.
    removeTree(own);
    mkdirSync(own);
  };
  for (const { path, source } of points) {
    makeFolder(source === undefined ? path : dirname(path));
    if (source === undefined) continue;
    removeTree(join(folder.path, path));
    symlinkSync(source, join(folder.path, path));
  }
  writeFileSync(join(folder.path, MOUNT_LIST), points.map(({ path }) => `${findTop(path)}\0`).join(''));
}

/** The folders above a path that the machine lacks are the host's too. */
function findTop(path: string): string {
  return existsSync(dirname(path)) ? path : findTop(dirname(path));
}
