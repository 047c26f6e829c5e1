import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';

/** The state that a log leads to. */
export function applyLog(log: readonly LogEntry[]): DurableState {
  const state = new DurableState();
  for (const entry of log) state.apply(entry);
  return state;
}
