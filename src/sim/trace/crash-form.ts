/** What a power failure keeps of the unsynced changes: nothing, the metadata, or also the blocks of the newest write. */
export const PLAIN_STATES = ['lost', 'metadata', 'newest'] as const;
/** `torn` keeps the metadata, and the writes to one file in their order, but not the last block of the newest write. */
export const DISK_STATES = [...PLAIN_STATES, 'torn'] as const;
export type DiskState = (typeof DISK_STATES)[number];

/**
 * A kill, or a power failure that leaves this state of the disk, or one that the seed draws. With `delayed`, a kill
 * comes before a write is synced, and the power fails only after the next process has relied on the unsynced data.
 */
export type CrashForm = 'kill' | DiskState | 'drawn' | 'delayed';

/** What a disk reports of a power failure. */
export interface PowerLoss {
  /** The forms that need no failure of their own at this moment, since they would leave the same disk. */
  readonly forms: readonly CrashForm[];
  /** Whether the last unsynced write of a killed process has survived. */
  readonly keepsInherited: boolean;
}

/** The call at a crash point. Its name is for people and saved scenarios. */
export interface PointCall {
  readonly name: string;
  /** `print` is a write that looks like a message for people. */
  readonly call: 'create' | 'link' | 'unlink' | 'rename' | 'write' | 'print' | 'truncate' | 'extend' | 'sync';
  /** For a rename, this is the new path. */
  readonly file: string;
  /** A write that spans several `blocks` can be torn. It has a second point for that. */
  readonly part?: 'head' | 'middle' | 'end' | 'blocks' | undefined;
  /** Whether the previous change has made or shortened the same file. */
  readonly isFirstWrite?: boolean;
}

/** With a file's path, this names the point after a write that spans several blocks. */
export const TEARABLE_WRITE = 'write blocks of ';
