import { type Engine, STORAGES } from '../../../../src/cluster/server/storage/engine.ts';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { InMemoryEngine } from './in-memory-engine.ts';

/** All engines by name, with a function that opens or reopens one in a folder. */
export const ENGINES: ReadonlyMap<string, (folder: string) => Promise<Engine>> = new Map([
  ['memory', openInMemory],
  ...STORAGES.map((name) => [name, (folder: string) => openEngine(name, folder)] as const),
]);

const engines = new Map<string, InMemoryEngine>();

/** Data in memory lasts as long as the process, so reopening returns the same object. */
async function openInMemory(folder: string): Promise<Engine> {
  const engine = engines.get(folder) ?? new InMemoryEngine();
  engines.set(folder, engine);
  return engine;
}

/** @returns the state that entries result in, in a comparable form; engines may return compacted entries */
export function foldEntries(entries: readonly LogEntry[]): readonly string[] {
  const state = new DurableState();
  for (const entry of entries) state.apply(entry);
  return state
    .toEntries()
    .map((entry) => JSON.stringify(sortKeys(entry)))
    .sort();
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([name, inner]) => [name, sortKeys(inner)]));
}
