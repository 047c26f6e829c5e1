import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { ComparisonRound } from '../../../../src/store/node/repair/comparison-round.ts';

test('each request of a round has its own number, and keeps it when it is repeated', (t) => {
  const round = new ComparisonRound(nodeId(2), tick(0));
  round.nextRequest(1, tick(0));
  round.nextRequest(2, tick(60));
  t.is(round.requestNumber, 1);
  round.addReply(Array.from({ length: 130 }, (_, nth) => 33 + nth));
  const first = round.nextRequest(2, tick(61));
  t.is(round.requestNumber, 2);
  round.addReply([]);
  const second = round.nextRequest(3, tick(62));
  t.is(round.requestNumber, 3);
  t.deepEqual(
    second.filter((place) => first.includes(place)),
    [],
  );
});
