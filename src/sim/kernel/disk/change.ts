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
    };

/** Whether a change alters this file or folder. A change of a name alters the file and its folders. */
export function alters(change: Change, inode: InodeId): boolean {
  return (
    change.inode === inode ||
    ('folder' in change && change.folder === inode) ||
    ('toFolder' in change && change.toFolder === inode)
  );
}
