/**
 * How the messages and notes that predate the default layout are hashed. Do not change this file:
 * recorded digests (the hashes that identify runs) depend on it. New kinds need no entry.
 *
 * An entry is a seed for hashing all fields, a seed followed by the fields to hash, or a function. All numbers
 * here are arbitrary seeds. Some repeat, which at worst lets two different runs share a digest.
 */

import type { LegacyHashLayouts } from '../../base/codec/table.ts';
import { hashText, mixHash } from '../../base/lib/hash.ts';
import { hashRecord, hashVersion, keyVersion } from '../../sim/trace/fields/record.ts';
import type { AnyNote } from '../../sim/trace/kinds.ts';
import type { SingleMessage } from '../node/message.ts';
import type { Note } from '../node/note.ts';
import { heartbeatsField, wavesField } from './members.ts';

export const LEGACY_MESSAGE_HASHES: LegacyHashLayouts<SingleMessage> = {
  // Failure detectors.
  join: 1,
  joined: 20,
  // Gossip is by far the most frequent message, so it bypasses the generic loop over fields.
  gossip: ({ members, cluster }) => hashCluster(heartbeatsField.digest(2, members), cluster),
  waves: ({ waves, cluster }) => hashCluster(wavesField.digest(26, waves), cluster),
  refused: 60,
  probe: 61,
  probed: 62,
  'probe-for-me': [63, 'sequence', 'records', 'cluster'],
  'not-probed': 64,
  rumours: 65,
  exchange: [66, 'records', 'cluster'],
  exchanged: [67, 'records', 'cluster'],
  // Ring ownership.
  epoch: 61,
  ring: 62,
  'ring-wanted': 63,
  wish: 64,
  'prepare-epoch': 65,
  'epoch-promised': 66,
  'accept-epoch': 67,
  'epoch-accepted': 68,
  report: 69,
  reported: 70,
  // Client operations, hints and listings.
  replicate: [3, 'replicas', 'incarnations', 'request', 'verb', 'record'],
  replicated: 4,
  unheard: 71,
  fetch: 5,
  fetched: 6,
  store: 7,
  stored: 8,
  prepare: [21, 'key', 'ballot', 'incarnations'],
  promised: [22, 'ballot', 'record', 'higher'],
  accept: [23, 'request', 'record', 'incarnations'],
  accepted: [24, 'ballot', 'higher'],
  hint: 53,
  hinted: 54,
  scan: 41,
  scanned: [42, 'request', 'keys'],
  // Watches.
  follow: [71, 'selection', 'watch', 'incarnation', 'after', 'limit'],
  followed: 72,
  peek: 73,
  peeked: 74,
  // Background repair.
  offer: 9,
  recall: 50,
  recalled: [51, 'upTo', 'after', 'entries', 'promises', 'lostKeys'],
  offered: 10,
  compare: 11,
  compared: ({ round, ring, counter, settled, nodes, slices, omittedSlices }) => {
    // `settled` is packed into the low bit of the counter.
    const headerHash = mixHash(mixHash(mixHash(12, round), ring), counter * 2 + (settled ? 1 : 0));
    const withSlices = slices.reduce((hash, { slice, floor, entries }) => {
      const withFloor = mixHash(mixHash(hash, slice), floor === undefined ? 0 : hashVersion(floor));
      return entries.reduce(keyVersion.digest, withFloor);
    }, headerHash);
    return nodes.reduce(
      (hash, { treeNode, high, low }) => mixHash(mixHash(mixHash(hash, treeNode), high), low),
      omittedSlices.reduce(mixHash, withSlices),
    );
  },
  // Caches.
  borrow: [81, 'key', 'queryNumber', 'incarnation', 'isRead', 'known'],
  lent: ({ queryNumber, incarnation, record, isUnchanged, willNotify }) => {
    const hash = mixHash(mixHash(82, queryNumber), incarnation);
    const withRecord = mixHash(hash, record === undefined ? 0 : hashRecord(record));
    // The two flags are packed into bits 1 and 0.
    return mixHash(withRecord, (isUnchanged === true ? 2 : 0) + (willNotify ? 1 : 0));
  },
  revoke: 83,
  revoked: 84,
  'hot-keys-wanted': 85,
  'hot-keys': 86,
};

function hashCluster(hash: number, cluster: string | undefined): number {
  return cluster === undefined ? hash : hashText(cluster, hash);
}

type OperationNote = Extract<Note, { readonly kind: 'operation-judged' | 'operation-decided' }>;

/** Returns the hash function for one kind of operation note, which `seed` tells from the other. */
const hashOperationNote =
  (seed: number) =>
  ({ request, verb, key, value, success, version, cached }: OperationNote): number => {
    const contentHash = hashText(verb, hashText(key, hashText(value ?? '', value === null ? 1 : 0)));
    const hash = mixHash(mixHash(mixHash(seed, request), success ? 1 : 0), contentHash);
    const withVersion = mixHash(hash, version === undefined ? 0 : hashVersion(version));
    return cached === true ? mixHash(withVersion, 1) : withVersion;
  };

/** Custom hash layouts for notes, the events that nodes report about themselves. */
export const LEGACY_NOTE_HASHES: LegacyHashLayouts<AnyNote> = {
  'operation-judged': hashOperationNote(0x17),
  'operation-decided': hashOperationNote(0x18),
  'hint-dropped': ({ owner, key, reason }) =>
    mixHash(mixHash(0x43, owner), hashText(key, hashText(reason, 0))),
  // The 0 separates the current owners from the next ones.
  'epoch-adopted': ({ epoch, owners, target = [] }) =>
    [...owners, 0, ...target].reduce(mixHash, mixHash(0x45, epoch)),
  'owners-given-up': [0x46, 'arcs', 'owners'],
  'lease-waited-out': [0x48, 'holder', 'key'],
  'copy-kept': [0x4a, 'prefetched', 'key'],
  warned: [0x71, 'text'],
  untested: [0x78, 'text'],
};
