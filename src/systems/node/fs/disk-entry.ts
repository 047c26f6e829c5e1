import { FileSystemError } from './file-error.ts';
import type { FileTree } from './file-tree.ts';
import { StoredFile } from './stored-file.ts';

/**
 * A record in the host's simulated disk log, saved as JSON. After a crash, these rebuild the file tree.
 * `synced` is a barrier with no effect of its own: once it is durable, so are all earlier entries.
 */
export type DiskEntry = { readonly kind: 'synced' } | FileChange;

/** `time` is in milliseconds since 1970. */
type FileChange = { readonly path: string; readonly time: number } & (
  | { readonly kind: /* created: */ 'file' | 'folder' }
  | { readonly kind: 'removed' }
  | { readonly kind: 'moved'; readonly to: string }
  | { readonly kind: 'resized'; readonly size: number }
  /** `at` is the file offset, and `bytes` is base64. */
  | { readonly kind: 'written'; readonly at: number; readonly bytes: string }
);

/** Replays a saved entry after a restart. Skips a lost one (undefined), and any that depends on it. */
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
      file.markFlushed();
      return;
    }
  }
}
