import { flag, uint } from '../../base/codec/basic.ts';
import { list, maybe } from '../../base/codec/compound.ts';
import { unionByIndex } from '../../base/codec/object.ts';
import { key, node, tick } from '../../sim/trace/fields/ids.ts';
import { storedRecord, version } from '../../sim/trace/fields/record.ts';
import type { LogEntry } from '../node/log-entry.ts';
import { epoch, ringChangeRequest, vote } from './ring.ts';
import { seat } from './seat.ts';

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
  member: { member: node, present: flag, seat }, // A seat is a zone and a weight.
  hint: { owner: node, record: storedRecord, until: tick },
  'hint-over': { owner: node, key, version }, // Removes a hint.
  met: { node }, // A node was seen for the first time.
  // Tombstone purging, and recovery from a damaged disk.
  purge: { slice: uint, floor: version, keys: list(key) }, // A hash bucket and its highest purged version.
  lost: { key: maybe(key) }, // Stands for an unreadable entry.
  relearned: { losses: uint }, // This many lost entries have been recovered.
  counter: { counter: uint }, // New versions must be above this.
  'peer-relearned': { node, incarnation: uint }, // This node has helped a peer recover.
  // Consensus on the ring's owners.
  epoch: { epoch, anew: flag }, // With `anew`, the node discards its data.
  vote: { vote },
  abstain: { upTo: uint }, // The node must not vote on epochs up to this one.
  'ring-change-request': { request: ringChangeRequest, isOver: flag }, // `isOver` closes the request.
});
