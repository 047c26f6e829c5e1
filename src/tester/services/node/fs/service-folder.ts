import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
}

interface CodeLocation {
  /** The absolute path of the service's entry file. Absent for the folder of a package. */
  readonly entryFile?: string | undefined;
  readonly packages?: readonly string[] | undefined;
}

/**
 * A cached, read-only view of the real folder with a service's code and data. Simulated hosts start with its
 * files. Each file is read at most once, so all runs see the same content. Symbolic links, which could point
 * outside the folder, are skipped, as are sockets and devices.
 */
export class ServiceFolder {
  readonly path: string;
  /** What the service sees as `process.argv[1]`. */
  readonly entryFile: string;
  /** Package folders outside this folder. They are exposed too, since packages may read their own files. */
  readonly packages: readonly ServiceFolder[];
  readonly #createdAt = Date.now();
  readonly #listingCache = new Map<string, readonly FolderEntry[]>();
  readonly #fileCache = new Map<string, Buffer>();

  constructor(path: string, { entryFile = path, packages = [] }: CodeLocation = {}) {
    this.path = path;
    this.entryFile = entryFile;
    this.packages = packages.map((folder) => new ServiceFolder(folder));
  }

  /** Lists a subfolder, such as `views/mail`. Sorted, so that the order is the same on every machine. */
  list(folder: string): readonly FolderEntry[] {
    const cached = this.#listingCache.get(folder);
    if (cached !== undefined) return cached;
    const path = join(this.path, folder);
    // A sweep can send a service's code to another machine, but not its folder.
    if (!existsSync(path))
      throw new Error(
        `${path} is not on this machine; a service that reads its own files must be simulated where they are`,
      );
    const entries = readdirSync(path, { withFileTypes: true })
      .filter((entry) => entry.isFile() || entry.isDirectory())
      .map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    this.#listingCache.set(folder, entries);
    return entries;
  }

  /**
   * Reads a file. The buffer is cached, so callers must not modify it.
   * @param checkSize throws if the file is too large to be read
   * @throws Error if the file changed on disk between the start of the run and its first read
   */
  read(file: string, checkSize: (byteCount: number) => void): Buffer {
    const cached = this.#fileCache.get(file);
    if (cached !== undefined) return cached;
    const path = join(this.path, file);
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined || !stats.isFile() || stats.ctimeMs > this.#createdAt)
      throw new Error(`${path} has changed since the run began; start the run again`);
    checkSize(stats.size);
    const bytes = readFileSync(path);
    this.#fileCache.set(file, bytes);
    return bytes;
  }
}
