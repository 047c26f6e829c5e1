import type { RecoveredLog } from '../../../src/store/node/log-entry.ts';

/** The log of a node at its first start. */
export const EMPTY_LOG: RecoveredLog = { entries: [], nextIndex: 0 };
