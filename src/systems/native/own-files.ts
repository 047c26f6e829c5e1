import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { unlessSystemError } from '../../base/os/system-error.ts';

/** These hold the simulator's files, and what lives in memory. */
const OTHER_FOLDERS = ['etc', 'inodes', 'run', 'dev'];

/**
 * Returns a text for each file that the programs of a host have filled, which changes when the file does. Links stand
 * for the files of the project, and are not followed.
 */
export function listOwnFiles(hostFolder: string, folder = ''): readonly string[] {
  return (unlessSystemError(() => readdirSync(join(hostFolder, folder))) ?? []).flatMap((name) => {
    const path = join(folder, name);
    const status = lstatSync(join(hostFolder, path));
    if (status.isDirectory()) return OTHER_FOLDERS.includes(path) ? [] : listOwnFiles(hostFolder, path);
    return status.isFile() && status.size > 0 ? [`${path} ${status.size} ${status.mtimeMs}`] : [];
  });
}
