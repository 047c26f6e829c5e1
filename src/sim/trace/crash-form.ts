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

/** With a file's path, this names the point after a write that spans several blocks. Only such a write can be torn. */
export const TEARABLE_WRITE = 'write blocks of ';
