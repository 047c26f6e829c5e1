import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { encodePositionToken, parseWatchStart } from '../../../../src/store/server/rest/watch-position.ts';

const RING = { clusterId: 'orrery/1', members: [5, 7] };
const POSITION = [{ member: nodeId(5), incarnation: 2, upTo: 9 }];
const NOW = 1_000_000;

const encoded = (position: unknown) => Buffer.from(JSON.stringify(position)).toString('base64url');
/** The format that 0.1.0 requires: three integers for each member. */
const decoded = (text: string) =>
  JSON.parse(Buffer.from(text, 'base64url').toString()) as [number, number[][]];

test('a position is valid in its own cluster, and refused with 410 by another one', (t) => {
  const text = encodePositionToken(POSITION, RING.clusterId, NOW);
  t.deepEqual(parseWatchStart(text, RING, NOW), { after: POSITION });
  t.deepEqual(parseWatchStart(text, { ...RING, members: [8] }, NOW), { after: POSITION });
  const error = t.throws(() => parseWatchStart(text, { ...RING, clusterId: 'orrery/2' }, NOW));
  t.like(error, { status: 410, title: 'Wrong cluster' });
});

test('a position of 0.1.0 is valid if one of its members is in the ring, else refused with 410', (t) => {
  const text = encoded([NOW, [[5, 2, 9]]]);
  t.deepEqual(parseWatchStart(text, RING, NOW), { after: POSITION });
  t.like(
    t.throws(() => parseWatchStart(text, { ...RING, members: [8] }, NOW)),
    { status: 410 },
  );
});

test('a node of 0.1.0 ignores the cluster in a position as an unknown member', (t) => {
  const [at, [mark, ...members]] = decoded(encodePositionToken(POSITION, RING.clusterId, NOW));
  t.is(at, NOW);
  t.deepEqual(members, [[5, 2, 9]]);
  t.deepEqual(mark?.slice(0, 2), [1, 0]);
  t.true(Number.isSafeInteger(mark?.[2]) && Number(mark?.[2]) >= 0);
});
