import { importOptional } from '../optional-package.ts';
import type { Engine, Recovery, StorageName } from './engine.ts';
import { LogFileEngine } from './log-files.ts';

/** Loads the class of each engine. Engines other than the default are imported lazily. */
export const ENGINES: Readonly<Record<StorageName, () => Promise<new (folder: string) => Engine>>> = {
  log: async () => LogFileEngine,
  lmdb: async () => (await importOptional(() => import('./lmdb.ts'), '--storage lmdb', ['lmdb'])).LmdbEngine,
  json: async () => (await import('./json-file.ts')).JsonFileEngine,
};

/** Opens the named storage engine in `folder`. Throws `StorageError` if the folder cannot be used. */
export async function openEngine(storage: StorageName, folder: string): Promise<Engine> {
  return new (await ENGINES[storage]())(folder);
}

/** An engine that persists nothing. The node holds its data in memory anyway, and restarts empty. */
export class MemoryEngine implements Engine {
  async recover(): Promise<Recovery> {
    return { nextIndex: 0, tornCount: 0, corruptCount: 0 };
  }

  async write(): Promise<void> {}

  async writeSnapshot(): Promise<void> {}

  async close(): Promise<void> {}
}
