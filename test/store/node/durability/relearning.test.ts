import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { type Key, key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Version } from '../../../../src/base/model/version.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { LoneNode } from '../lone-node.ts';
import { sends } from '../recorded-effects.ts';

const PLUM = key('plum');
const RELEARN = createTimerId('relearn');

const createVersion = (counter: number): Version => ({ counter, writer: nodeId(9), incarnation: 1 });

/** Node 1 of three that own every key. Its disk has lost all entries of PLUM but one record. */
function createNodeWithLosses(): LoneNode {
  const entries: LogEntry[] = [2, 3].map((number) => {
    return { kind: 'member', member: nodeId(number), present: true, seat: DEFAULT_SEAT };
  });
  entries.push({ kind: 'put', record: { key: PLUM, version: createVersion(2), value: 'v2' } });
  entries.push({ kind: 'lost', key: PLUM });
  return new LoneNode(1, 1, DRILL, { entries, nextIndex: entries.length });
}

/**
 * The other owners report the record that the node holds, and a promise of this ballot; they have lost the
 * `lostKeys`.
 */
function reportRecords(node: LoneNode, ballot: number, lostKeys?: readonly Key[]): void {
  for (const from of [2, 3]) {
    node.receive(from, {
      kind: 'recalled',
      after: undefined,
      upTo: undefined,
      members: [1, 2, 3].map(nodeId),
      entries: [{ key: PLUM, version: createVersion(2) }],
      promises: [{ key: PLUM, version: createVersion(ballot) }],
      ...(lostKeys === undefined ? {} : { lostKeys }),
    });
  }
  node.syncDisk();
}

/** The reply to a proposer with this ballot. */
function prepareBallot(node: LoneNode, counter: number): Message | undefined {
  const sent = node.receive(2, {
    kind: 'prepare',
    request: requestId(1),
    key: PLUM,
    ballot: createVersion(counter),
  });
  return sends([...sent, ...node.syncDisk()])[0]?.message;
}

test('a replica takes over a lost promise from the other owners, and refuses lower ballots', (t) => {
  const node = createNodeWithLosses();
  t.is(prepareBallot(node, 5), undefined);
  reportRecords(node, 9);
  t.is(prepareBallot(node, 5), undefined);
  const asked = sends(node.elapse(RELEARN)).flatMap(({ message }) =>
    message.kind === 'prepare' ? [message.ballot] : [],
  );
  const ballot = must(asked[0], 'a ballot of its own');
  t.true(ballot.counter > 9);
  const record = { key: PLUM, version: createVersion(2), value: 'v2' };
  node.receive(2, { kind: 'promised', request: undefined, ballot, record });
  node.receive(3, { kind: 'promised', request: undefined, ballot, record });
  t.is(prepareBallot(node, 5), undefined);
  for (const from of [2, 3]) node.receive(from, { kind: 'accepted', request: undefined, ballot });
  t.like(prepareBallot(node, 5), { kind: 'promised', higher: createVersion(9) });
});

test('a replica answers as soon as it has relearned a key without a promise above its record', (t) => {
  const node = createNodeWithLosses();
  reportRecords(node, 2);
  const answer = prepareBallot(node, 5);
  t.true(answer?.kind === 'promised' && answer.higher === undefined);
});

test('an owner that has lost entries reports on all keys except those that it lost', (t) => {
  const node = createNodeWithLosses();
  reportRecords(node, 2, [PLUM]);
  t.is(prepareBallot(node, 5), undefined);
  reportRecords(node, 2, [key('fig')]);
  t.is(prepareBallot(node, 5)?.kind, 'promised');
});
