import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FileSystemError } from './file-error.ts';
import { MAX_FILE_BYTES } from './stored-file.ts';

interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
}

interface CodeLocation {
  readonly program?: string | undefined;
  readonly packages?: readonly string[] | undefined;
}

/**
 * A cached, read-only view of the real folder with a service's code and data. Simulated hosts start with its
 * files. Each file is read at most once, so all runs see the same content. Symbolic links, which could point
 * outside the folder, are skipped, as are sockets and devices.
 */
export class ServiceFolder {
  readonly path: string;
  /** The absolute path of the service's entry file. */
  readonly program: string;
  /** Package folders outside this folder. They are exposed too, since packages may read their own files. */
  readonly packages: readonly ServiceFolder[];
  readonly #createdAt = Date.now();
  readonly #folders = new Map<string, readonly FolderEntry[]>();
  readonly #files = new Map<string, Buffer>();

  constructor(path: string, { program = path, packages = [] }: CodeLocation = {}) {
    this.path = path;
    this.program = program;
    this.packages = packages.map((folder) => new ServiceFolder(folder));
  }

  /**
   * Lists a subfolder, sorted by name so that the order is the same on every machine.
   * @param folder a relative path, such as `views/mail`
   */
  list(folder: string): readonly FolderEntry[] {
    const cached = this.#folders.get(folder);
    if (cached !== undefined) return cached;
    const path = join(this.path, folder);
    if (!existsSync(path))
      throw new Error(`${path} is not on this machine: simulate a service that reads files where they lie`);
    const entries = readdirSync(path, { withFileTypes: true })
      .filter((entry) => entry.isFile() || entry.isDirectory())
      .map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    this.#folders.set(folder, entries);
    return entries;
  }

  /**
   * Reads a file. The buffer is cached, so callers must not modify it.
   * @throws Error if the file changed on disk between the start of the run and its first read
   */
  read(file: string): Buffer {
    const cached = this.#files.get(file);
    if (cached !== undefined) return cached;
    const path = join(this.path, file);
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined || !stats.isFile() || stats.ctimeMs > this.#createdAt)
      throw new Error(`${path} has changed since the run began: start it again`);
    if (stats.size > MAX_FILE_BYTES) throw new FileSystemError('EFBIG');
    const bytes = readFileSync(path);
    this.#files.set(file, bytes);
    return bytes;
  }
}
