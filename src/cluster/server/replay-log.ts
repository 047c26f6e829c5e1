import { setImmediate as nextTurn } from 'node:timers/promises';
import { IndexedState } from '../../store/node/durability/indexed-state.ts';
import type { RecoveredLog } from '../../store/node/log-entry.ts';

const ENTRIES_PER_TURN = 5_000;

/** Builds the state and the indexes of a node in slices. At its boot, a million keys would block it for seconds. */
export async function replayLog({ entries }: RecoveredLog): Promise<IndexedState> {
  const state = new IndexedState();
  state.buildIndexes();
  for (let first = 0; first < entries.length; first += ENTRIES_PER_TURN) {
    for (const entry of entries.slice(first, first + ENTRIES_PER_TURN)) state.apply(entry);
    await nextTurn();
  }
  return state;
}
