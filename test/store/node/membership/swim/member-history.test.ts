import test from 'ava';
import { MemberHistory } from '../../../../../src/store/node/membership/swim/member-history.ts';

test('a node that knows the history up to a point gets the rest, each member once', (t) => {
  const history = new MemberHistory(1);
  for (const member of [4, 5, 4]) history.add(member, 9);
  const point = history.endPosition;
  t.deepEqual(history.changedSince(point), []);
  for (const member of [6, 5, 6]) history.add(member, 9);
  t.deepEqual(history.changedSince(point), [6, 5]);
});

test('the history has a limited length, and a node that asks for earlier changes gets all members', (t) => {
  const history = new MemberHistory(1);
  const start = history.endPosition;
  for (let nth = 0; nth < 10_000; nth += 1) history.add((nth % 10) + 1, 10);
  t.is(history.changedSince(start), undefined);
  t.deepEqual(history.changedSince(history.endPosition - 3), [8, 9, 10]);
});

test('a point of another incarnation is unknown', (t) => {
  const [earlier, later] = [new MemberHistory(1), new MemberHistory(2)];
  for (let nth = 0; nth < 5; nth += 1) earlier.add(nth + 1, 9);
  for (let nth = 0; nth < 9; nth += 1) later.add(nth + 1, 9);
  t.is(later.changedSince(earlier.endPosition), undefined);
  t.is(earlier.changedSince(later.endPosition), undefined);
});
