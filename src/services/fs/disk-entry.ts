import { FileSystemError } from './file-error.ts';
import type { FileTree } from './file-tree.ts';
import { StoredFile } from './stored-file.ts';

/** A record in the host's simulated disk log. The file tree is rebuilt from these records after a crash. */
export type DiskEntry =
  /** A barrier with no effect of its own. Once it is durable, so are all earlier entries. */
  { readonly kind: 'synced' } | FileChange;

/** `time` is in milliseconds since 1970. */
type FileChange = { readonly path: string; readonly time: number } & (
  | { readonly kind: 'file' | 'folder' | 'removed' }
  | { readonly kind: 'moved'; readonly to: string }
  | { readonly kind: 'resized'; readonly size: number }
  /** `at` is the file offset, and `bytes` is base64. */
  | { readonly kind: 'written'; readonly at: number; readonly bytes: string }
);

/**
 * Replays a saved entry after a restart. A change is skipped if it depends on an entry that was lost.
 * @param entry undefined if the entry was lost
 */
export function restoreEntry(tree: FileTree, entry: DiskEntry | undefined): void {
  if (entry === undefined || entry.kind === 'synced') return;
  try {
    applyChange(tree, entry);
  } catch (error) {
    if (!(error instanceof FileSystemError)) throw error;
  }
}

function applyChange(tree: FileTree, change: FileChange): void {
  const { path, time } = change;
  switch (change.kind) {
    case 'file':
    case 'folder':
      tree.add(path, change.kind, time);
      return;
    case 'removed':
      return tree.remove(path, time);
    case 'moved':
      return tree.move(path, change.to, time);
    case 'resized':
    case 'written': {
      const file = tree.find(path);
      if (!(file instanceof StoredFile)) return;
      if (change.kind === 'resized') file.resize(change.size, time);
      else file.write(change.at, Buffer.from(change.bytes, 'base64'), time);
      // This data is already on disk, so mark it as saved.
      file.takeUnsaved();
      return;
    }
  }
}
