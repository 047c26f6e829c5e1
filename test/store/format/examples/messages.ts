import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { packSeat } from '../../../../src/store/node/core/membership/seat.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import {
  changingEpoch,
  epoch,
  expiredVersion,
  heartbeats,
  memberRecords,
  record,
  tombstone,
  version,
} from './values.ts';

const request = requestId(2 ** 40);
const incarnations = [
  { node: nodeId(1), incarnation: 4 },
  { node: nodeId(130), incarnation: 0 },
];
const offered = [
  { key: key('k'), version },
  { key: key('l'), version: expiredVersion },
];
const waves = {
  newestTick: tick(90),
  count: 2,
  wordsPerWave: 1,
  words: Int32Array.of(0, 0b111, 0b101),
  start: 1,
};
const cluster = 'shop';

const ABOUT_MEMBERS: readonly Message[] = [
  { kind: 'join', incarnation: 1, beat: 300 },
  { kind: 'join', incarnation: 1, beat: 1, seat: packSeat(1, 2), cluster },
  { kind: 'joined', members: heartbeats },
  { kind: 'gossip', members: heartbeats, cluster },
  { kind: 'waves', waves, cluster },
  { kind: 'refused', cluster },
  { kind: 'probe', sequence: 200, records: memberRecords },
  { kind: 'probed', sequence: 200, records: memberRecords, cluster },
  { kind: 'probe-for-me', sequence: 200, target: nodeId(9), records: memberRecords },
  { kind: 'not-probed', sequence: 200, records: memberRecords },
  { kind: 'rumours', records: memberRecords },
  { kind: 'exchange', records: memberRecords },
  { kind: 'exchange', records: memberRecords, since: 12, cluster },
  { kind: 'exchanged', records: memberRecords, upTo: 13 },
];

const ABOUT_OWNERS: readonly Message[] = [
  { kind: 'epoch', number: 3 },
  { kind: 'ring', epoch },
  { kind: 'ring', epoch: changingEpoch, inEpoch: 3 },
  { kind: 'ring-wanted' },
  { kind: 'wish', wish: { kind: 'join', node: nodeId(3), seat: packSeat(0, 1) } },
  { kind: 'wish', wish: { kind: 'join', node: nodeId(3), seat: packSeat(0, 1), replaces: [nodeId(2)] } },
  { kind: 'wish', wish: { kind: 'leave', node: nodeId(3), epoch: 9 } },
  { kind: 'wish', wish: { kind: 'leave', node: nodeId(3), epoch: 9, lost: true } },
  { kind: 'prepare-epoch', slot: 5, ballot: version },
  { kind: 'epoch-promised', slot: 5, ballot: version },
  { kind: 'epoch-promised', slot: 5, ballot: version, accepted: { ballot: version, epoch } },
  { kind: 'epoch-promised', slot: 5, ballot: version, higher: expiredVersion },
  { kind: 'accept-epoch', ballot: version, epoch },
  { kind: 'epoch-accepted', slot: 5, ballot: version },
  { kind: 'epoch-accepted', slot: 5, ballot: version, higher: version },
  { kind: 'report', epoch: 5 },
  { kind: 'reported', epoch: 5 },
];

const OF_REQUESTS: readonly Message[] = [
  { kind: 'replicate', request, verb: 'put', record, replicas: [nodeId(1), nodeId(2)], incarnations },
  { kind: 'replicate', request, verb: 'delete', record: tombstone, replicas: [], atomic: true },
  { kind: 'replicated', request, judgement: 'applied', version },
  { kind: 'replicated', request, judgement: 'superseded', version: undefined },
  { kind: 'unheard', request, incarnation: 3 },
  { kind: 'fetch', request, key: key('k'), inEpoch: 300 },
  { kind: 'fetch', request, key: key('k'), incarnations },
  { kind: 'fetched', request, record },
  { kind: 'fetched', request, record: undefined, promised: version },
  { kind: 'store', request: undefined, records: [record, tombstone], incarnations },
  { kind: 'store', request, records: [] },
  { kind: 'stored', request },
  { kind: 'stored', request, promised: version },
  { kind: 'prepare', request: undefined, key: key('k'), ballot: version },
  { kind: 'prepare', request, key: key('k'), ballot: version, incarnations },
  { kind: 'promised', request: undefined, ballot: version, record: undefined, higher: version },
  { kind: 'promised', request, ballot: version, record },
  { kind: 'accept', request: undefined, verb: 'read', record, replicas: [nodeId(1)] },
  { kind: 'accept', request, verb: 'cas', record, replicas: [nodeId(1)], incarnations },
  { kind: 'accepted', request: undefined, ballot: version, higher: expiredVersion },
  { kind: 'accepted', request, ballot: version },
  { kind: 'hint', request: undefined, owner: nodeId(3), record },
  { kind: 'hint', request, owner: nodeId(3), record },
  { kind: 'hinted', request, owner: nodeId(3) },
  { kind: 'scan', request, listing: { prefix: '', after: undefined, limit: 3 } },
  { kind: 'scan', request, listing: { prefix: 'a', after: key('ab'), limit: 300 } },
  { kind: 'scanned', request, keys: [{ key: key('k'), version, live: false }], done: true },
];

const OF_WATCHES: readonly Message[] = [
  { kind: 'follow', watch: request, selection: { prefix: '' }, incarnation: 0, after: 0, limit: 1 },
  {
    kind: 'follow',
    watch: request,
    selection: { prefix: 'k', isSingleKey: true },
    incarnation: 2,
    after: 2 ** 40,
    limit: 9,
  },
  { kind: 'followed', watch: request, incarnation: 2, after: 3, upTo: 4, changed: offered },
  { kind: 'peek', watch: request, poll: 3, keys: [key('k'), key('l')] },
  { kind: 'peeked', watch: request, poll: 3, records: [tombstone], absentKeys: [key('l')] },
];

const OF_REPAIR: readonly Message[] = [
  { kind: 'offer', entries: offered },
  { kind: 'offer', entries: [], promises: offered },
  { kind: 'recall', after: undefined, incarnation: 3 },
  { kind: 'recall', after: key('k'), incarnation: 3 },
  {
    kind: 'recalled',
    after: undefined,
    entries: offered,
    promises: offered,
    upTo: undefined,
    members: [nodeId(1)],
  },
  {
    kind: 'recalled',
    after: key('a'),
    entries: offered,
    promises: [],
    upTo: key('l'),
    lostKeys: [key('b')],
    members: [nodeId(1)],
  },
  { kind: 'offered', held: offered, wanted: [] },
  {
    kind: 'compare',
    round: 1,
    ring: -5,
    counter: 2 ** 40,
    nodes: [{ treeNode: 3, high: -1, low: 2 ** 31 - 1 }],
  },
  {
    kind: 'compared',
    round: 1,
    ring: -5,
    counter: 2 ** 40,
    settled: true,
    nodes: [{ treeNode: 3, high: -1, low: 2 ** 31 - 1 }],
    slices: [
      { slice: 9, entries: offered },
      { slice: 10, floor: version, entries: [] },
    ],
    omittedSlices: [3, 400],
  },
];

const OF_CACHES: readonly Message[] = [
  {
    kind: 'borrow',
    queryNumber: request,
    incarnation: 2,
    key: key('k'),
    isRead: true,
    known: version,
    incarnations,
  },
  { kind: 'borrow', queryNumber: prefetchNumber(), incarnation: 2, key: key('k') },
  { kind: 'lent', queryNumber: request, incarnation: 2, record, willNotify: true },
  {
    kind: 'lent',
    queryNumber: request,
    incarnation: 2,
    record: undefined,
    isUnchanged: true,
    willNotify: false,
  },
  { kind: 'revoke', key: key('k'), version },
  { kind: 'revoke', key: key('k'), version, record },
  { kind: 'revoked', key: key('k'), version },
  { kind: 'hot-keys-wanted' },
  { kind: 'hot-keys', keys: [key('k'), key('l')] },
];

/** A message that got its epoch before it was added to a bundle. */
const messageWithEpoch = { kind: 'fetch', request, key: key('k'), inEpoch: 4 } as const;

const BUNDLES: readonly Message[] = [
  {
    kind: 'bundle',
    messages: [
      { kind: 'fetch', request: requestId(1), key: key('k') },
      { kind: 'hinted', request, owner: nodeId(3) },
    ],
    inEpoch: 2,
  },
  { kind: 'bundle', messages: [messageWithEpoch], inEpoch: 4 },
];

/** Requests of a cache itself have negative numbers. */
function prefetchNumber(): typeof request {
  return -9 as typeof request;
}

/** Messages of every kind, with and without optional fields. */
export const MESSAGES: readonly Message[] = [
  ...ABOUT_MEMBERS,
  ...ABOUT_OWNERS,
  ...OF_REQUESTS,
  ...OF_WATCHES,
  ...OF_REPAIR,
  ...OF_CACHES,
  ...BUNDLES,
];
