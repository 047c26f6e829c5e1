/** The changes to a simulated file system, and how they are saved in the log of the host's disk. */
import type { InodeId, Write } from '../../kernel/disk/change.ts';
import type { Survivor } from '../../kernel/disk/survivors.ts';
import type { Attributes } from './inode.ts';

/** A name in a folder. */
export interface Place {
  readonly folder: InodeId;
  readonly name: string;
}

type MetadataEdit =
  | ({ readonly kind: 'create'; readonly type: 'file' | 'folder'; readonly mode: number } & Place)
  | ({ readonly kind: 'link' | 'unlink' } & Place)
  | ({
      readonly kind: 'rename';
      readonly toFolder: InodeId;
      readonly toName: string;
      readonly replaced?: true;
    } & Place)
  | { readonly kind: 'resize'; readonly size: number }
  | { readonly kind: 'attributes'; readonly attributes: Partial<Attributes> };

export type Edit = MetadataEdit | (Omit<Write, 'inode'> & { readonly bytes: Buffer });

interface Stamp {
  /** Orders the changes of a disk, across boots. */
  readonly number: number;
  /** In milliseconds since 1970. */
  readonly time: number;
  readonly inode: InodeId;
}

export type FileChange = Stamp & Edit;

/** A change as JSON. A write has the parts that reached the disk, with their bytes in base64. */
type LogEntry = Stamp &
  (MetadataEdit | { readonly kind: 'write'; readonly parts: readonly (readonly [number, string])[] });

export function toLogEntry({ change, ranges }: Survivor<FileChange>): LogEntry {
  if (change.kind !== 'write') return change;
  const { kind, number, time, inode, bytes } = change;
  const parts = (ranges ?? [change]).map(({ offset, length }) => {
    const start = offset - change.offset;
    return [offset, bytes.toString('base64', start, start + length)] as const;
  });
  return { kind, number, time, inode, parts };
}

/** Leaves out the writes that a later change in the list cuts off entirely. */
export function withoutTruncatedWrites(changes: readonly FileChange[]): readonly FileChange[] {
  const smallestSizes = new Map<InodeId, number>();
  const isNeeded = (change: FileChange): boolean => {
    const size = smallestSizes.get(change.inode) ?? Number.POSITIVE_INFINITY;
    if (change.kind === 'resize') smallestSizes.set(change.inode, Math.min(size, change.size));
    return change.kind !== 'write' || change.offset < size;
  };
  return changes.toReversed().filter(isNeeded).reverse();
}

/** Returns the changes in a disk's log, in the order in which they were made. Skips empty and corrupt entries. */
export function readChanges(log: readonly unknown[]): readonly FileChange[] {
  const entries = new Map<number, LogEntry>();
  // A change that became durable in the tick of a power failure may follow again, as a survivor.
  for (const entry of log as readonly (LogEntry | null | undefined)[])
    if (entry?.number !== undefined && !entries.has(entry.number)) entries.set(entry.number, entry);
  return [...entries.values()]
    .sort((a, b) => a.number - b.number)
    .flatMap((entry): readonly FileChange[] => {
      if (entry.kind !== 'write') return [entry];
      return entry.parts.map(([offset, text]) => {
        const bytes = Buffer.from(text, 'base64');
        return { ...entry, offset, length: bytes.length, bytes };
      });
    });
}
