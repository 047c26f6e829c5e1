/** What the commands of services do with their files, for an observer that asks for it. */

export type FileVerb =
  | 'open'
  | 'read'
  | 'stat'
  | 'list'
  | 'create'
  | 'truncate'
  | 'resize'
  | 'write'
  | 'append'
  | 'mkdir'
  | 'remove'
  | 'rename'
  | 'link'
  /** It may block, and is the only one that is reported before it is made. */
  | 'lock'
  | 'unlock'
  | 'share-range'
  | 'take-range'
  | 'unlock-range';

/** A system call. The paths of the project count from `workingFolder`; all others are absolute. */
export interface FileCall {
  readonly verb: FileVerb;
  readonly process: number;
  readonly workingFolder: string;
  readonly path: string;
  /** The new name, for `rename` and `link`. */
  readonly target: string | undefined;
  /** The position in the file and its size before the call, or the range of a lock. */
  readonly offset: number;
  readonly size: number;
  readonly result: number;
  readonly error: string | undefined;
}

/** A call, or a transaction of SQLite, as it is shown among the statements of a run. */
export interface FileStatement
  extends Pick<FileCall, 'verb' | 'path'>,
    Partial<Pick<FileCall, 'target' | 'error'>> {
  readonly protocol: 'files' | 'sqlite';
  readonly summary: string;
  /** Whether it is a write that has changed nothing. */
  readonly isIdle?: boolean;
}

export interface FileWatch {
  /** Paths with `*` for any part of a name. Without them, all files are watched, and nothing in the run changes. */
  readonly patterns?: { readonly files: readonly string[]; readonly databases: readonly string[] };
  /** A statement takes a tick, and can be held like one on a connection. Only a watch with patterns may return one. */
  onCall(call: FileCall): FileStatement | undefined;
}
