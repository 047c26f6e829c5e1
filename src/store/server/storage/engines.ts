import { importOptional } from '../optional-package.ts';
import type { Engine, Recovery, StorageName } from './engine.ts';
import { LogFileEngine } from './log-files.ts';

/** A factory for each engine. Engines other than the default are imported lazily. */
const ENGINES: Readonly<Record<StorageName, (folder: string) => Promise<Engine>>> = {
  log: async (folder) => new LogFileEngine(folder),
  lmdb: async (folder) => {
    const { LmdbEngine } = await importOptional(() => import('./lmdb.ts'), '--storage lmdb', 'lmdb');
    return new LmdbEngine(folder);
  },
  json: async (folder) => {
    const { JsonFileEngine } = await import('./json-file.ts');
    return new JsonFileEngine(folder);
  },
};

/** Opens the named storage engine in `folder`. Throws `StorageError` if the folder cannot be used. */
export function openEngine(storage: StorageName, folder: string): Promise<Engine> {
  return ENGINES[storage](folder);
}

/** An engine that persists nothing. The node holds its data in memory anyway, and restarts empty. */
export class MemoryEngine implements Engine {
  async recover(): Promise<Recovery> {
    return { entries: [], nextIndex: 0, tornCount: 0, corruptCount: 0 };
  }

  async write(): Promise<void> {}

  async writeSnapshot(): Promise<void> {}

  async close(): Promise<void> {}
}
