import { key, nodeId } from '../../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { Version } from '../../../../src/base/model/version.ts';
import { createMemberRows } from '../../../../src/store/node/core/membership/heartbeat-list.ts';
import { packSeat } from '../../../../src/store/node/core/membership/seat.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';

export const version: Version = { counter: 2 ** 41 + 3, writer: nodeId(7), incarnation: 2 };

export const expiredVersion: Version = { counter: 300, writer: nodeId(200), incarnation: 1, expired: true };

export const record: StoredRecord = {
  key: key('é\u{1F600}'),
  version,
  value: 'v'.repeat(50),
  expires: tick(2 ** 42),
};

export const tombstone: StoredRecord = {
  key: key('k'),
  version: expiredVersion,
  value: null,
  lineage: { recent: [{ id: 'a', version }], forgotten: version },
};

export const epoch: Epoch = {
  cluster: 'shop/-12',
  number: 4,
  owners: [
    { id: nodeId(1), seat: packSeat(0, 1), since: 1 },
    { id: nodeId(2), seat: packSeat(3, 5), since: 2, stays: 3 },
  ],
};

export const changingEpoch: Epoch = {
  ...epoch,
  target: [{ id: nodeId(1), seat: packSeat(0, 1), since: 1 }],
  paused: true,
};

/** Heartbeats of nodes 1 and 9, sent 5 and 2 ticks ago, and none of node 12. */
export const heartbeats = {
  memberRows: createMemberRows(
    Int32Array.of(1, 9, 12),
    Int32Array.of(1, 2, 1),
    Int32Array.of(packSeat(0, 1), packSeat(2, 3), packSeat(0, 1)),
  ),
  createdAt: tick(2 ** 33),
  words: Int32Array.of(0, 4, 7, -1, 2 ** 33 - 5, 2 ** 33 - 2, 0),
  start: 1,
};

/** Two SWIM records of six words each. */
export const memberRecords = Int32Array.of(...[1, 2, 0, 1, 0, 0], ...[300, 1, 4, 1025, 1, 7]);
