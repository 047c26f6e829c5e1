/** The files that the programs of a host have written. */

import {
  closeSync,
  futimesSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  type Stats,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { Dice, openStream, sampleBelow } from '../../../base/lib/random.ts';
import type { Ratio } from '../../../base/lib/ratio.ts';
import { unlessSystemError } from '../../../base/os/system-error.ts';
import { isRuntimeFile } from '../../../sim/trace/disk-event.ts';
import { INODE_TABLE, isUnchanged } from './host-folder.ts';

/** These hold the simulator's files, and what lives in memory. */
const OTHER_FOLDERS = ['etc', 'inodes', 'run', 'dev'];
const BLOCK_BYTES = 4096;
const EMPTY_BLOCK = Buffer.alloc(BLOCK_BYTES);
const ANY_EXECUTE = 0o111;
const OWNER_WRITE = 0o200;

/** Links stand for the files of the project, and are not followed. */
function walk(hostFolder: string, folder = ''): readonly (readonly [path: string, status: Stats])[] {
  return (unlessSystemError(() => readdirSync(join(hostFolder, folder))) ?? []).sort().flatMap((name) => {
    const path = join(folder, name);
    const status = lstatSync(join(hostFolder, path));
    if (isUnchanged(join(hostFolder, path), status)) return [];
    if (status.isDirectory()) return OTHER_FOLDERS.includes(path) ? [] : walk(hostFolder, path);
    return status.isFile() && status.size > 0 && !isRuntimeFile(path) ? [[path, status] as const] : [];
  });
}

/** Returns a text for each, which changes when the file does. */
export function listOwnFiles(hostFolder: string): readonly string[] {
  return walk(hostFolder).map(([path, { size, mtimeMs }]) => `${path} ${size} ${mtimeMs}`);
}

/** Unlike `listOwnFiles`, this also sees links, empty files, folders, permissions and `/etc`. */
export function describeFiles(path: string): string {
  const status = unlessSystemError(() => lstatSync(path));
  if (path.endsWith(INODE_TABLE) || (status && isUnchanged(path, status))) return path;
  if (status?.isSymbolicLink()) return `${path} ${readlinkSync(path)}`;
  if (!status?.isDirectory()) return `${path} ${status?.mode} ${status?.size} ${status?.mtimeMs}`;
  const names = (unlessSystemError(() => readdirSync(path)) ?? []).sort();
  return [`${path} ${status.mode}`, ...names.map((name) => describeFiles(join(path, name)))].join('\n');
}

export interface Rot {
  readonly share: Ratio;
  readonly seed: number;
}

/**
 * Flips a bit in this share of the blocks that hold data, rounded up, and returns their places for people.
 * @param spared the paths of the files that the scenario has put there. Programs are spared too.
 */
export function corruptOwnFiles(
  hostFolder: string,
  { share, seed }: Rot,
  spared: readonly string[],
): readonly string[] {
  const stream = openStream(seed, 'rot');
  const dice = new Dice(stream, 1);
  const candidates = walk(hostFolder).flatMap(([path, status]) => {
    if (spared.includes(`/${path}`) || !(status.mode & OWNER_WRITE)) return [];
    const bytes = readFileSync(join(hostFolder, path));
    if (status.mode & ANY_EXECUTE && /^(?:#!|.ELF)/.test(bytes.toString('latin1', 0, 4))) return [];
    return Array.from(
      { length: Math.ceil(bytes.length / BLOCK_BYTES) },
      (_, index) => index * BLOCK_BYTES,
    ).flatMap((start) => {
      const block = bytes.subarray(start, start + BLOCK_BYTES);
      if (block.equals(EMPTY_BLOCK.subarray(0, block.length))) return [];
      const offset = start + dice.below(block.findLastIndex(Boolean) + 1);
      return [{ path, status, offset, byte: bytes.readUInt8(offset) ^ (1 << dice.below(8)) }];
    });
  });
  const count = Math.ceil((candidates.length * share.numerator) / share.denominator);
  return sampleBelow(candidates.length, count, stream, 0).map((index) => {
    const { path, status, offset, byte } = must(candidates[index], 'a block');
    const file = openSync(join(hostFolder, path), 'r+');
    writeSync(file, Buffer.of(byte), 0, 1, offset);
    futimesSync(file, status.atime, status.mtime);
    closeSync(file);
    return `byte ${offset} of /${path}`;
  });
}
