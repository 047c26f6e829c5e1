import type { LogEntry } from '../core/log-entry.ts';
import { flag, uint } from './fields/basic.ts';
import { list, maybe } from './fields/compound.ts';
import { key, node, seat, tick } from './fields/ids.ts';
import { unionByIndex } from './fields/object.ts';
import { storedRecord, version } from './fields/record.ts';
import { epoch, ringChangeRequest, vote } from './fields/ring.ts';

/**
 * The on-disk codec for entries of the store's write-ahead log; see `LogEntry` for their meaning. Kinds are
 * encoded by index, so append new ones at the end. Any other change requires a new `FORMAT_VERSION` for the
 * data folder.
 */
export const logEntryField = unionByIndex<LogEntry>({
  // Records.
  put: { record: storedRecord },
  drop: { key },
  promise: { key, ballot: version },
  // Members, and hinted handoff.
  member: { member: node, present: flag, seat },
  hint: { owner: node, record: storedRecord, until: tick },
  'hint-over': { owner: node, key, version },
  met: { node },
  // Tombstone purging, and recovery from a damaged disk.
  purge: { slice: uint, floor: version, keys: list(key) },
  lost: { key: maybe(key) },
  relearned: { losses: uint },
  counter: { counter: uint },
  'peer-relearned': { node, incarnation: uint },
  // Consensus on the ring's owners.
  epoch: { epoch, anew: flag },
  vote: { vote },
  abstain: { upTo: uint },
  'ring-change-request': { request: ringChangeRequest, isOver: flag },
});
