/**
 * The real folder that holds what a host has of its own. The tracer shows it to the program in place of `/srv`,
 * `/tmp` and some other paths; see `tracer/fs/README.md`.
 */

import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  type Stats,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { isWithin } from '../../../base/os/is-within.ts';
import { getLauncher } from '../../../systems/process/launcher.ts';
import { ProgramError } from '../../../systems/process/program-error.ts';
import { PROJECT_MOUNT, type Project, toMountedPath } from './project.ts';

/** Starts the target of a link that stands for a real file or folder. Must match `tracer/fs/fs.h`. */
const PLACEHOLDER = '/./././.';
/** Must match `tracer/fs/inodes.c`. */
export const INODE_TABLE = '/etc/.inodes';
export const HOME = '/home/user';
const IN_MEMORY = ['/run', '/dev/shm'];
const OWN_FOLDERS = [HOME, '/tmp', '/var/tmp', ...IN_MEMORY];
/** Debian's packages create these for their servers. */
const SERVER_FOLDERS = ['/run/postgresql', '/run/mysqld', '/run/redis', '/run/lock'];
/** Where installers put languages and packages in a user's home, and look for them later. */
const TOOLCHAINS = '.asdf .cargo .gem .local .m2 .nvm .pyenv .rbenv .rustup .volta'.split(' ');

export interface HostIdentity {
  readonly hostName: string;
  /** The content of `/etc/hosts`. */
  readonly hostsFile: string;
  /** The contents of more files, by their paths in `/run`. */
  readonly runFiles?: Readonly<Record<string, string>> | undefined;
}

/** Used to give each folder a unique name. */
let folderCount = 0;

function nextFolderPath(): string {
  folderCount += 1;
  return join(realpathSync(getLauncher().folder), `host${folderCount}`);
}

export class HostFolder {
  readonly path = nextFolderPath();
  /** The file for the standard error of the host's programs. */
  readonly errorFile = `${this.path}.log`;

  /** Starts anew, with the project as it is. */
  reset({ root }: Project): void {
    this.#empty();
    mkdirSync(join(this.path, HOME), { recursive: true });
    this.#addPlaceholder(PROJECT_MOUNT, root);
    // In a worker thread, `homedir` ignores the thread's own environment.
    const home = process.env['HOME'] ?? homedir();
    for (const name of TOOLCHAINS) this.#addPlaceholder(join(HOME, name), join(home, name));
  }

  /** Starts anew, with the files of another host. */
  resetTo(original: HostFolder): void {
    this.#empty();
    execFileSync('cp', ['-a', `${original.path}/.`, this.path]);
    // The copies have other inodes.
    removeTree(join(this.path, INODE_TABLE));
  }

  /**
   * Adds what a program finds on any machine, unless it is there.
   * @param namedPaths real paths in the command or its environment, which the host's own folders must not hide
   */
  complete(
    { hostName, hostsFile, runFiles = {} }: HostIdentity,
    project: Project,
    namedPaths: readonly string[],
  ): void {
    for (const folder of [...OWN_FOLDERS, ...SERVER_FOLDERS, '/inodes'])
      mkdirSync(join(this.path, folder), { recursive: true });
    const files = {
      '/etc/hosts': hostsFile,
      '/etc/hostname': `${hostName}\n`,
      '/etc/passwd': `root:x:0:0:root:/root:/bin/sh\nuser:x:1000:1000:user:${HOME}:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/sh\n`,
      '/etc/group': 'root:x:0:\nuser:x:1000:\nnogroup:x:65534:\n',
      '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
      '/etc/resolv.conf': 'nameserver 127.0.0.1\n',
      ...runFiles,
    };
    for (const [path, text] of Object.entries(files)) {
      const file = join(this.path, path);
      // A running program may be watching it, and ext4 writes a file to the disk at once if its content is replaced.
      if (lstatSync(file, { throwIfNoEntry: false })?.isFile() && readFileSync(file, 'utf8') === text)
        continue;
      // A program may have put a link there, which writing would follow.
      const parent = dirname(join(this.path, path));
      if (!lstatSync(parent, { throwIfNoEntry: false })?.isDirectory()) removeTree(parent);
      mkdirSync(parent, { recursive: true });
      removeTree(file);
      writeFileSync(file, text);
    }
    for (const path of namedPaths) {
      const folder = OWN_FOLDERS.find((own) => path.startsWith(`${own}/`));
      if (folder === undefined || (isWithin(path, project.root) && project.root !== folder)) continue;
      this.#expose(folder, resolve(path));
    }
  }

  /** Shows the entry of one of the host's own folders in which a real path lies, as `tracer/fs/outside.c` does. */
  #expose(folder: string, path: string): void {
    if (!path.startsWith(`${folder}/`)) return;
    const top = join(folder, relative(folder, path).split('/')[0] ?? '');
    if (!isWithin(this.path, top)) return this.#addPlaceholder(top, top);
    // The folders of the hosts stay hidden, so one that holds them shows only the next name.
    const own = join(this.path, top);
    if (lstatSync(own, { throwIfNoEntry: false }) === undefined) mkdirSync(own);
    if (lstatSync(own).isDirectory()) this.#expose(top, path);
  }

  /** Shows a real folder at a path of the view, in place of what is there. */
  mount(path: string, folder: string): void {
    removeTree(join(this.path, path));
    this.#addPlaceholder(path, folder);
  }

  /** Puts files into the view, at paths that lead from the working folder to somewhere in the project. */
  writeFiles(project: Project, files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      const path = toMountedPath(project.root, resolve(project.workingFolder, name));
      if (!path.startsWith(`${PROJECT_MOUNT}/`) || !this.#makeFolder(dirname(path)))
        throw new ProgramError(
          `files: ${name} is not in a folder of the project; give a relative path without links`,
        );
      // Removing comes first, since writing would follow a placeholder to the real file.
      removeTree(join(this.path, path));
      writeFileSync(join(this.path, path), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    }
  }

  /** Makes a folder of the view private, or creates it. Returns false if a file or link is in the way. */
  #makeFolder(path: string): boolean {
    if (path !== PROJECT_MOUNT && !this.#makeFolder(dirname(path))) return false;
    const folder = join(this.path, path);
    const status = lstatSync(folder, { throwIfNoEntry: false });
    if (status === undefined) mkdirSync(folder);
    else if (!status.isSymbolicLink()) return status.isDirectory();
    else if (isPlaceholder(folder) && statSync(folder).isDirectory()) this.#expand(path);
    else return false;
    return true;
  }

  /** Hides a real folder of the project. */
  hide(project: Project, folder: string): void {
    const path = toMountedPath(project.root, folder);
    this.#expand(dirname(path));
    rmSync(join(this.path, path), { force: true });
  }

  /** Shows a hidden folder again, unless something else has taken its place. */
  reveal(project: Project, folder: string): void {
    this.#addPlaceholder(toMountedPath(project.root, folder), folder);
  }

  /** Forgets what a power failure takes: the file systems in memory, and the links of the undo log. */
  clearMemory(): void {
    for (const folder of [...IN_MEMORY, '/inodes']) removeTree(join(this.path, folder));
  }

  remove(): void {
    removeTree(this.path);
    rmSync(this.errorFile, { force: true });
  }

  /** The folder itself stays, since a tracer with snapshots may write only below that. */
  #empty(): void {
    mkdirSync(this.path, { recursive: true });
    for (const name of readdirSync(this.path)) removeTree(join(this.path, name));
  }

  #addPlaceholder(path: string, original: string): void {
    const link = join(this.path, path);
    if (existsSync(original) && lstatSync(link, { throwIfNoEntry: false }) === undefined)
      symlinkSync(`${PLACEHOLDER}${realpathSync(original)}`, link);
  }

  /** Turns the placeholders down to a folder into folders of placeholders, as `tracer/fs/copy_up.c` does. */
  #expand(path: string): void {
    if (path !== PROJECT_MOUNT) this.#expand(dirname(path));
    const folder = join(this.path, path);
    if (!lstatSync(folder).isSymbolicLink()) return;
    const original = realpathSync(folder);
    rmSync(folder);
    mkdirSync(folder);
    // The view is writable even if the project is not.
    chmodSync(folder, (statSync(original).mode & 0o777) | 0o700);
    for (const entry of readdirSync(original, { withFileTypes: true })) {
      if (entry.isSymbolicLink())
        symlinkSync(readlinkSync(join(original, entry.name)), join(folder, entry.name));
      else this.#addPlaceholder(join(path, entry.name), join(original, entry.name));
    }
  }
}

/** Whether a file or folder stands for a real one that no program has changed; see `tracer/fs/copy_up.c`. */
export function isUnchanged(path: string | Buffer, status: Stats): boolean {
  if (status.isSymbolicLink()) return isPlaceholder(path);
  return (status.mode & (status.isDirectory() ? 0o4000 : 0o1000)) !== 0;
}

export function isPlaceholder(link: string | Buffer): boolean {
  return readlinkSync(link).startsWith(PLACEHOLDER);
}

/** Removes a file or folder, also if a program has taken away the rights for that. It follows no link. */
export function removeTree(path: string | Buffer): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    execFileSync('chmod', ['-R', 'u+rwX', path.toString()]);
    rmSync(path, { recursive: true, force: true });
  }
}
