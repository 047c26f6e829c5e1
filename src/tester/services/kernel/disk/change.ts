/** Identifies a file or folder on one disk, whatever its names. The holder of the bytes chooses it. */
export type InodeId = number | string;

/** A range of bytes in a file. */
export interface ByteRange {
  readonly offset: number;
  readonly length: number;
}

/** Changes the contents of a file, and extends the file if the range ends beyond it. */
export interface Write extends ByteRange {
  readonly kind: 'write';
  readonly inode: InodeId;
  /** The size of the file before the write. */
  readonly oldSize?: number;
  /** Whether it is the first write to some block below that size. */
  readonly fillsHole?: boolean;
  /** Whether a full disk has refused the rest of the call. */
  readonly isShort?: boolean;
  /** Whether it went through a mapping, and was found only later. */
  readonly isMapped?: boolean;
}

/** The size of a block, and of a page of the cache. */
export const BLOCK_BYTES = 4096;

export function roundUpToBlock(offset: number): number {
  return Math.ceil(offset / BLOCK_BYTES) * BLOCK_BYTES;
}

/** What a sync covers, if that is less than with fsync(2). */
export interface SyncScope {
  /** Only the pages that hold these bytes, as with msync(2) and O_SYNC. */
  readonly range?: ByteRange | undefined;
  /** Metadata only if the data cannot be read without it, as with fdatasync(2). */
  readonly isDataOnly?: boolean;
}

/**
 * What the disk model needs to know of a change to a file system. The holder of the bytes adds fields of its
 * own, such as names and data. All changes but writes are metadata.
 */
export type Change =
  | Write
  /** Sets the size explicitly, as truncate(2) does. */
  | { readonly kind: 'resize'; readonly inode: InodeId; readonly size: number }
  /** Sets mode, owner or times. */
  | { readonly kind: 'attributes'; readonly inode: InodeId }
  | { readonly kind: 'create' | 'link' | 'unlink'; readonly inode: InodeId; readonly folder: InodeId }
  | {
      readonly kind: 'rename';
      readonly inode: InodeId;
      readonly folder: InodeId;
      readonly toFolder: InodeId;
      /** Set if the new name led to another file. */
      readonly replaced?: unknown;
    };

/** Whether a change alters this file or folder. A change of a name alters the file and its folders. */
export function alters(change: Change, inode: InodeId): boolean {
  return (
    change.inode === inode ||
    ('folder' in change && change.folder === inode) ||
    ('toFolder' in change && change.toFolder === inode)
  );
}

export function isAppend({ offset, length, oldSize = 0 }: Write): boolean {
  return offset + length > oldSize;
}

export function spansBlocks({ offset, length }: ByteRange): boolean {
  return (offset % BLOCK_BYTES) + length > BLOCK_BYTES;
}

/** Whether a change alters the size or the blocks of its file. Source: Linux, `i_datasync_tid` in fs/ext4/fsync.c. */
export function altersLayout(change: Change): boolean {
  if (change.kind === 'write') return isAppend(change) || change.fillsHole === true;
  return change.kind === 'create' || change.kind === 'resize';
}

/** Returns the part of a write that shares its pages with a range. Its length may be 0. */
export function clipToPages(write: ByteRange, range: ByteRange): ByteRange {
  const offset = Math.max(write.offset, range.offset - (range.offset % BLOCK_BYTES));
  const end = Math.min(write.offset + write.length, roundUpToBlock(range.offset + range.length));
  return { offset, length: Math.max(0, end - offset) };
}

/** Sorts ranges, and joins those that touch. */
export function mergeRanges(ranges: readonly ByteRange[]): readonly ByteRange[] {
  const merged: { offset: number; length: number }[] = [];
  for (const { offset, length } of ranges.toSorted((a, b) => a.offset - b.offset)) {
    const last = merged.at(-1);
    if (last === undefined || last.offset + last.length < offset) merged.push({ offset, length });
    else last.length = Math.max(last.length, offset + length - last.offset);
  }
  return merged;
}
