import test from 'ava';
import { hashText } from '../../../../src/base/lib/hash.ts';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { encodePositionToken, parseWatchStart } from '../../../../src/cluster/server/rest/watch-position.ts';

const NOW = 1_000_000;
const RING = { clusterId: 'orrery/1', members: [5, 7], date: NOW, maxLagMs: 100 };
const POSITION = [{ member: nodeId(5), incarnation: 2, upTo: 9 }];
const TOKEN = encodePositionToken({ position: POSITION, completeAt: NOW }, RING.clusterId);
const START = { after: POSITION, completeAt: NOW };
const TOO_OLD = { status: 410, title: 'Too old' };
const THREE_HOURS = 3 * 3_600_000;

test('a position is valid in its own cluster, and refused with 410 by another one', (t) => {
  t.deepEqual(parseWatchStart(TOKEN, RING), START);
  t.deepEqual(parseWatchStart(TOKEN, { ...RING, members: [8], date: NOW + 100 }), START);
  const error = t.throws(() => parseWatchStart(TOKEN, { ...RING, clusterId: 'orrery/2' }));
  t.like(error, { status: 410, title: 'Wrong cluster' });
  t.like(
    t.throws(() => parseWatchStart(TOKEN, { ...RING, date: NOW + 101 })),
    TOO_OLD,
  );
});

test('without purges a position never expires, but one of 0.14.0 does after three hours', (t) => {
  const entries = [
    [1, 0, hashText(RING.clusterId, 0) >>> 0],
    [5, 2, 9],
  ];
  const oldToken = Buffer.from(JSON.stringify([NOW, entries])).toString('base64url');
  const ring = { ...RING, date: NOW + THREE_HOURS + 1, maxLagMs: Infinity };
  t.deepEqual(parseWatchStart(TOKEN, ring), START);
  t.deepEqual(parseWatchStart(oldToken, { ...ring, date: NOW + THREE_HOURS }), START);
  t.like(
    t.throws(() => parseWatchStart(oldToken, ring)),
    TOO_OLD,
  );
});
