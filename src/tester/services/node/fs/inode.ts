import { constants } from 'node:fs';
import type { InodeId } from '../../kernel/disk/change.ts';
import { FileSystemError } from './file-error.ts';

/** The user and group of every service, which own all files. */
export const OWNER_ID = 1000;

/** What `chmod` and `utimes` set. Times are in milliseconds since 1970. */
export interface Attributes {
  mode: number;
  accessedAt: number;
  modifiedAt: number;
}

/** The base class of files and folders in the simulated file system. Reads leave `accessedAt`, as with `noatime`. */
export class Inode implements Attributes {
  /** The original path of what a host starts with, and otherwise the number of the change that created it. */
  readonly id: InodeId;
  readonly createdAt: number;
  /** The permission bits. */
  mode: number;
  accessedAt: number;
  modifiedAt: number;
  /** The time of the last change to contents, attributes or names. */
  changedAt: number;
  /** How many names it has. A deleted file that is still open has none. */
  nameCount = 0;

  constructor(id: InodeId, mode: number, now: number) {
    this.id = id;
    this.mode = mode;
    this.createdAt = now;
    this.accessedAt = now;
    this.modifiedAt = now;
    this.changedAt = now;
  }

  markModified(now: number): void {
    this.modifiedAt = now;
    this.changedAt = now;
  }

  /** Throws EACCES unless the owner has all of these rights, a mask of `R_OK`, `W_OK` and `X_OK`. */
  checkAccess(rights: number): void {
    const ownerRights = (this.mode & constants.S_IRWXU) >> 6;
    if ((rights & ~ownerRights) !== 0) throw new FileSystemError('EACCES');
  }
}
