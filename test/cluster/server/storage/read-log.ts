import type { Engine, Recovery } from '../../../../src/cluster/server/storage/engine.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { applyLog } from '../../../store/node/durability/apply-log.ts';

/** Recovers an engine, and returns the entries that it has read. */
export async function readLog(engine: Engine): Promise<Recovery & { readonly entries: readonly LogEntry[] }> {
  const entries: LogEntry[] = [];
  const recovery = await engine.recover({
    apply: (entry) => void entries.push(entry),
    toSnapshot: () => applyLog(entries).toSnapshot(),
  });
  return { entries, ...recovery };
}
