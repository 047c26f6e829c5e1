/**
 * Keeps prepared folders on disk between commands, one compressed archive for each key.
 *
 * Processes share the cache without locks. An archive gets its name by a rename, when it is whole; one that is
 * deleted stays readable for those who have opened it; and gzip's checksum shows one that is damaged. The cache only
 * saves time, so each of its failures counts as a miss.
 */
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../../base/lib/attempt.ts';
import { findCacheFolder } from '../../../base/os/cache-folder.ts';
import { removeTree } from '../native/host-folder.ts';

const MAX_BYTES = 256 << 20;
/** The names of archives, whole or not. Nothing else in the folder is ever deleted. */
const ARCHIVE_NAME = /^[0-9a-f]{64}\.tgz(\.[0-9a-f-]{36})?$/;

export class FolderCache {
  readonly #folder: string;
  readonly #maxBytes: number;

  constructor(folder = findCacheFolder('databases'), maxBytes = MAX_BYTES) {
    this.#folder = folder;
    this.#maxBytes = maxBytes;
  }

  /**
   * Creates the folder `target` with what was stored under `key`, a SHA-256 in hexadecimal.
   * @returns false, and leaves no folder, if there is no such entry
   */
  restore(key: string, target: string): boolean {
    const archive = join(this.#folder, `${key}.tgz`);
    try {
      statSync(archive);
      mkdirSync(target);
      runTar(['-xzpf', archive, '--no-same-owner', '-C', target]);
    } catch {
      removeTree(target);
      return false;
    }
    attempt(() => utimesSync(archive, new Date(), new Date()));
    return true;
  }

  store(key: string, source: string): void {
    const archive = join(this.#folder, `${key}.tgz`);
    const unfinished = `${archive}.${randomUUID()}`;
    attempt(() => {
      // The archives hold the user's data.
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
      pack(source, unfinished);
      renameSync(unfinished, archive);
    });
    attempt(() => rmSync(unfinished, { force: true }));
    attempt(() => this.#trim());
  }

  /** Deletes the archives that were used longest ago, until the rest fit. */
  #trim(): void {
    const archives = readdirSync(this.#folder)
      .filter((name) => ARCHIVE_NAME.test(name))
      .flatMap((name) => {
        const path = join(this.#folder, name);
        const status = statSync(path, { throwIfNoEntry: false });
        return status === undefined ? [] : [{ path, size: status.size, usedAt: status.mtimeMs }];
      });
    let keptBytes = 0;
    for (const { path, size } of archives.sort((a, b) => b.usedAt - a.usedAt)) {
      if (keptBytes + size <= this.#maxBytes) keptBytes += size;
      else rmSync(path, { force: true });
    }
  }
}

function pack(folder: string, archive: string): void {
  const args = ['-cf', archive, '-C', folder, '.'];
  try {
    // The default level takes twice as long, and saves an eighth of the size.
    runTar(['--use-compress-program=gzip -1', ...args]);
  } catch {
    // BusyBox lacks that option.
    runTar(['-z', ...args]);
  }
}

function runTar(args: readonly string[]): void {
  // Variables such as TAR_OPTIONS would change what it does.
  execFileSync('tar', args, { stdio: 'ignore', env: { PATH: '/usr/bin:/bin' } });
}
