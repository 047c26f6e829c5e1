import {
  chmodSync,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
} from 'node:fs';
import { isPlaceholder } from '../host-folder.ts';

/** The simulator fills these folders of a host. */
const SIMULATOR_FOLDERS = ['/inodes', '/etc', '/run'];

/** Copies the files and links that a host has made or changed. It follows no link. */
export function copyOwnFiles(hostFolder: string, target: string, folder = ''): void {
  // The bytes of a name need not be UTF-8.
  const locate = (root: string, path: string): Buffer =>
    Buffer.concat([Buffer.from(root), Buffer.from(path, 'latin1')]);
  for (const name of readdirSync(locate(hostFolder, folder), 'latin1')) {
    const path = `${folder}/${name}`;
    const [from, to] = [locate(hostFolder, path), locate(target, path)];
    const status = lstatSync(from);
    if (status.isDirectory() && !SIMULATOR_FOLDERS.includes(path)) copyOwnFiles(hostFolder, target, path);
    if (!status.isFile() && !(status.isSymbolicLink() && !isPlaceholder(from))) continue;
    mkdirSync(locate(target, folder), { recursive: true, mode: 0o700 });
    if (status.isSymbolicLink()) symlinkSync(readlinkSync(from, 'buffer'), to);
    else {
      copyFileSync(from, to);
      chmodSync(to, (status.mode & 0o700) | 0o600);
    }
  }
}
