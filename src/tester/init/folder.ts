import { readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { compareText } from '../../base/lib/order.ts';
import { MAX_CHARACTERS, readText } from '../../base/os/read-text.ts';

/** Folders that hold no source of the project itself. */
const FOREIGN_FOLDER =
  /^(\..*|node_modules|vendor|venv|dist|build|out|tests?|spec|docs?|public|static|examples?)$/;

/** A folder of the project that is being read. */
export class Folder {
  readonly #root: string;
  /** Relative to the project's folder, as a scenario there names it. */
  readonly path: string;

  constructor(root: string, path = '.') {
    this.#root = root;
    this.path = relative(root, resolve(root, path)) || '.';
  }

  get project(): Folder {
    return new Folder(this.#root);
  }

  /** Returns the folder at a path that is relative to this one. */
  open(path: string): Folder {
    return new Folder(this.#root, this.locate(path));
  }

  /** Returns the real path of a file. */
  locate(name: string): string {
    return resolve(this.#root, this.path, name);
  }

  /** Returns the path of a file, relative to the project's folder. */
  name(name: string): string {
    return this.open(name).path;
  }

  hasFile(name: string): boolean {
    return this.#stat(name)?.isFile() ?? false;
  }

  hasFolder(name: string): boolean {
    return this.#stat(name)?.isDirectory() ?? false;
  }

  isExecutable(name: string): boolean {
    return this.hasFile(name) && ((this.#stat(name)?.mode ?? 0) & 0o111) !== 0;
  }

  /** Returns the first of these files that exists. */
  find(...names: readonly string[]): string | undefined {
    return names.find((name) => this.hasFile(name));
  }

  /** Returns the text of a file, which is empty if there is no such file. */
  read(name: string): string {
    return this.hasFile(name) ? readText(this.locate(name), 'configuration') : '';
  }

  /** Returns the text of a file that is only searched for hints. One that is huge or unreadable gives none. */
  peek(name: string): string {
    const isSmall = this.hasFile(name) && (this.#stat(name)?.size ?? 0) <= MAX_CHARACTERS;
    return (isSmall && attempt(() => readFileSync(this.locate(name), 'utf8'))) || '';
  }

  list(): readonly string[] {
    return attempt(() => readdirSync(this.locate('.')).sort(compareText)) ?? [];
  }

  /** Lists the project's own files here and up to `depth` folders below, the higher ones first. */
  listSources(depth: number): readonly string[] {
    const folders = depth === 0 ? [] : this.listSourceFolders();
    const below = folders.flatMap((name) =>
      this.open(name)
        .listSources(depth - 1)
        .map((file) => join(name, file)),
    );
    return [...this.list().filter((name) => this.hasFile(name)), ...below];
  }

  listSourceFolders(): readonly string[] {
    return this.list().filter((name) => !FOREIGN_FOLDER.test(name) && this.hasFolder(name));
  }

  #stat(name: string): Stats | undefined {
    // Any word of a command may be tried as a path, and a database's volume often belongs to another user.
    return attempt(() => statSync(this.locate(name)));
  }
}
