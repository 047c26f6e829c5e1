import { spawnSync } from 'node:child_process';
import type { Folder } from './folder.ts';

/** By the project's folder. The path of a folder ends in a slash. */
const ignoredPaths = new Map<string, readonly string[]>();

/** Whether Git ignores a file of the project. It is false if there is no repository, or no Git. */
export function isIgnored(project: Folder, file: string): boolean {
  const cwd = project.locate('.');
  // A repository can name any program as its fsmonitor.
  const args = '-c core.fsmonitor= ls-files -z --others --ignored --exclude-standard --directory'.split(' ');
  const paths =
    ignoredPaths.get(cwd) ??
    spawnSync('git', args, { cwd, encoding: 'utf8', maxBuffer: Infinity }).stdout?.split('\0') ??
    [];
  ignoredPaths.set(cwd, paths);
  return paths.some((path) => (path.endsWith('/') ? file.startsWith(path) : file === path));
}
