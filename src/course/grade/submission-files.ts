/** Lists and hashes the files of a submission, and keeps the copies that are unpacked or laid on a handout. */
import { createHash, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, parse, resolve } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { findCacheFolder } from '../../base/os/cache-folder.ts';
import { makeFolder } from '../../base/os/make-folder.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput, badUsage, undecided } from '../../base/os/user-error.ts';

/** Contents by relative path. */
export type Files = ReadonlyMap<string, Buffer>;

/** A larger file is hashed by its size and time. */
const MAX_HASHED_BYTES = 2 ** 28;
const MAX_NAME_LENGTH = 40;
/** These errors come from the names of the files, and all others from the machine. */
const BAD_NAME_CODES = ['EEXIST', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'];

/** Returns the relative paths of the files in and below a folder. Links to folders are not followed. */
export function listFiles(folder: string): readonly string[] {
  return (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? []).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return attempt(() => statSync(path).isFile()) ? [entry.name] : [];
    return entry.name === '.git' ? [] : listFiles(path).map((name) => join(entry.name, name));
  });
}

/** Calls `read`. A file that the system does not hand over is no fault of the student. */
export function readSubmitted<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw isSystemError(error) ? undecided(`${path}: ${describeSystemError(error)}`) : error;
  }
}

export function hash(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}

export function hashFolder(folder: string): string {
  return hashFiles(listFiles(folder), (name) => {
    const { size, mtimeMs } = statSync(join(folder, name));
    return size > MAX_HASHED_BYTES ? `${size} ${mtimeMs}` : readFileSync(join(folder, name));
  });
}

function hashFiles(names: readonly string[], read: (name: string) => string | Buffer | undefined): string {
  return hash(JSON.stringify(names.toSorted().map((name) => [name, hash(attempt(() => read(name)) ?? '')])));
}

/**
 * Returns a folder of the cache that has these files. It is named by their contents, so a command in a report still
 * shows the same code after the student has handed in another version.
 * @param origin the submission that the files come from
 */
export function keepFiles(origin: string, files: Files): string {
  const digest = hashFiles([...files.keys()], (name) => files.get(name));
  const label = parse(resolve(origin)).name.replace(/\W+/g, '-').slice(0, MAX_NAME_LENGTH);
  const folder = join(findCacheFolder('submissions'), `${label}-${digest.slice(0, 16)}`);
  // Someone may have edited the copy while looking for a bug.
  if (hashFolder(folder) === digest) return folder;
  const draft = `${folder}.${randomUUID()}`;
  try {
    for (const [name, content] of files) {
      makeFolder(dirname(join(draft, name)));
      writeFileSync(join(draft, name), content);
    }
    rmSync(folder, { recursive: true, force: true });
    renameSync(draft, folder);
    return folder;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    attempt(() => rmSync(draft, { recursive: true }));
    throw BAD_NAME_CODES.includes(error.code)
      ? badInput(`${origin} cannot be unpacked, since the names of its files clash or are too long`)
      : badUsage(`${folder}: ${describeSystemError(error)}; set ORRERY_CACHE to another folder`);
  }
}
