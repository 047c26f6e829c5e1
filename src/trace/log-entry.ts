import type { LogEntry } from '../core/log-entry.ts';
import { flag, uint } from './fields/basic.ts';
import { list, maybe } from './fields/compound.ts';
import { key, node, seat, tick } from './fields/ids.ts';
import { unionByIndex } from './fields/object.ts';
import { storedRecord, version } from './fields/record.ts';
import { epoch, ringChangeRequest, vote } from './fields/ring.ts';

/**
 * One entry of the write-ahead log, as it is stored on disks. Kinds are encoded by their index, so add new ones at the
 * end. Any other change needs another `FORMAT_VERSION` of the data folder.
 */
export const logEntryField = unionByIndex<LogEntry>({
  put: { record: storedRecord },
  drop: { key },
  promise: { key, ballot: version },
  member: { member: node, present: flag, seat },
  hint: { owner: node, record: storedRecord, until: tick },
  'hint-over': { owner: node, key, version },
  met: { node },
  purge: { slice: uint, floor: version, keys: list(key) },
  lost: { key: maybe(key) },
  relearned: { losses: uint },
  counter: { counter: uint },
  'peer-relearned': { node, incarnation: uint },
  epoch: { epoch, anew: flag },
  vote: { vote },
  abstain: { upTo: uint },
  'ring-change-request': { request: ringChangeRequest, isOver: flag },
});
