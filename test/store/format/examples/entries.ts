import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { packSeat } from '../../../../src/store/node/core/membership/seat.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { changingEpoch, epoch, expiredVersion, record, tombstone, version } from './values.ts';

/** Log entries of every kind, with and without optional fields. */
export const ENTRIES: readonly LogEntry[] = [
  { kind: 'put', record },
  { kind: 'put', record: tombstone },
  { kind: 'drop', key: key('k') },
  { kind: 'promise', key: key('k'), ballot: version },
  { kind: 'member', member: nodeId(3), present: true, seat: packSeat(2, 3) },
  { kind: 'hint', owner: nodeId(3), record, until: tick(2 ** 40) },
  { kind: 'hint-over', owner: nodeId(3), key: key('k'), version: expiredVersion },
  { kind: 'met', node: nodeId(3) },
  { kind: 'purge', slice: 9, floor: version, keys: [key('k'), key('l')] },
  { kind: 'lost', key: undefined },
  { kind: 'lost', key: key('k') },
  { kind: 'relearned', losses: 2 },
  { kind: 'counter', counter: 2 ** 41 },
  { kind: 'peer-relearned', node: nodeId(3), incarnation: 2 },
  { kind: 'epoch', epoch, anew: false },
  { kind: 'epoch', epoch: changingEpoch, anew: true },
  { kind: 'vote', vote: { slot: 5, promised: version } },
  { kind: 'vote', vote: { slot: 5, promised: version, accepted: { ballot: version, epoch } } },
  { kind: 'abstain', upTo: 7 },
  {
    kind: 'ring-change-request',
    request: { kind: 'join', node: nodeId(3), seat: packSeat(0, 1), replaces: [nodeId(2)] },
    isOver: false,
  },
];
