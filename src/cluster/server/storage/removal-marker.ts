import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFileSync } from './replace-file.ts';
import { createCorruptError, toStorageError } from './storage-error.ts';

/**
 * Remembers that an operator has removed this node permanently. It is a file of its own, because earlier versions
 * refuse unknown fields in `node.json`.
 */
export class RemovalMarker {
  /** Undefined for a node without a data folder. */
  readonly path: string | undefined;
  #epoch: number | undefined;

  constructor(folder: string | undefined) {
    this.path = folder === undefined ? undefined : join(folder, 'removed');
    if (this.path === undefined || !existsSync(this.path)) return;
    const text = readFileSync(this.path, 'utf8');
    if (!/^\d{1,15}\s*$/.test(text)) throw createCorruptError(this.path, 'holds no number of an epoch');
    this.#epoch = Number(text);
  }

  /** The number of the epoch in which the removal was requested; undefined if there is no such request. */
  get epoch(): number | undefined {
    return this.#epoch;
  }

  /** @throws StorageError */
  save(epoch: number | undefined): void {
    const { path } = this;
    if (path !== undefined)
      try {
        if (epoch === undefined) rmSync(path, { force: true });
        else replaceFileSync(path, `${epoch}\n`);
      } catch (error) {
        throw toStorageError(error, path);
      }
    this.#epoch = epoch;
  }
}
