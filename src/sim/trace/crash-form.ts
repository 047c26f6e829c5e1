/** What a power failure keeps of the unsynced changes: nothing, the metadata, or also the blocks of the newest write. */
export const DISK_STATES = ['lost', 'metadata', 'newest'] as const;
export type DiskState = (typeof DISK_STATES)[number];

/**
 * A kill, or a power failure that leaves this state of the disk, or one that the seed draws. With `delayed`, a kill
 * comes before a write is synced, and the power fails only after the next process has relied on the unsynced data.
 */
export type CrashForm = 'kill' | DiskState | 'drawn' | 'delayed';
