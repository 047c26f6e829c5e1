import { basename, extname, relative, resolve, sep } from 'node:path';

/** The conventional folder name for testcases, in a user's project and in this package. */
export const TESTCASES_FOLDER = 'testcases';

/** Returns the name used in `out/`: the path below `testcases/` or else the file name, without extension. */
export function testcaseName(file: string): string {
  const path = resolve(file);
  const parts = path.split(sep);
  // Search from -2 to skip the last segment, since the file itself could be named `testcases`.
  const folderIndex = parts.lastIndexOf(TESTCASES_FOLDER, -2);
  const name =
    folderIndex === -1 ? basename(path) : relative(parts.slice(0, folderIndex + 1).join(sep), path);
  const nameWithoutExtension = name.slice(0, name.length - extname(name).length);
  return nameWithoutExtension.split(sep).join('/');
}
