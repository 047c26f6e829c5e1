import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import { cancelChange } from '../../../../src/store/node/ownership/next-epoch.ts';
import type { Settings } from '../../../../src/store/node/settings.ts';
import { type Effect, kinds, sends } from '../recorded-effects.ts';
import { AgreedNode } from './agreed-node.ts';
import { epochOf, owners } from './epochs.ts';

const FETCH = { kind: 'fetch', request: requestId(1), key: key('k') } as const;
const fetchIn = (inEpoch: number): Message => ({ ...FETCH, inEpoch });
const version = { counter: 1, writer: nodeId(2), incarnation: 1 };
const PUT: LogEntry = { kind: 'put', record: { key: key('k'), version, value: 'v' } };
const logOf = (epoch: Epoch): readonly LogEntry[] => [{ kind: 'epoch', epoch, anew: false }, PUT];

/** The messages that were sent to one node. */
const messagesTo = (node: number, effects: readonly Effect[]) =>
  sends(effects)
    .filter(({ to }) => to === node)
    .map(({ message }) => message);

test('an epoch takes effect when it is durable, and not before', (t) => {
  const one = new AgreedNode();
  one.start();
  t.is(one.node.epoch, undefined);
  one.syncDisk();
  t.is(one.node.epoch?.number, 1);
  const { cluster = '' } = one.node.epoch ?? {};
  one.receive(2, { kind: 'ring', epoch: { ...epochOf(2, [1, 2, 3], [1, 2]), cluster } });
  t.is(one.node.epoch?.number, 1);
  one.syncDisk();
  t.is(one.node.epoch?.number, 2);
});

test('a message for an earlier epoch is refused, and its sender gets the present ring', (t) => {
  const epoch = epochOf(3, [1, 2, 3]);
  const one = new AgreedNode(logOf(epoch));
  t.deepEqual(messagesTo(2, one.receive(2, fetchIn(2))), [{ kind: 'ring', epoch }]);
});

test('a message for a later epoch waits until the node has adopted that epoch, and is answered in it', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  t.deepEqual(messagesTo(2, one.receive(2, fetchIn(4))), [{ kind: 'ring-wanted' }]);
  const [answer, ...more] = messagesTo(2, one.adopt(epochOf(4, [1, 2, 3], [1, 2, 3, 4])));
  t.like(answer, { kind: 'fetched', inEpoch: 4 });
  t.deepEqual(more, []);
});

test('a node answers nothing while a new epoch is not durable yet', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  one.receive(2, { kind: 'ring', epoch: epochOf(4, [1, 2, 3], [1, 2]) });
  t.deepEqual(kinds(one.receive(2, fetchIn(3))), []);
  t.deepEqual(kinds(one.receive(2, fetchIn(4))), []);
  t.is(messagesTo(2, one.syncDisk()).filter(({ kind }) => kind === 'fetched').length, 1);
});

test('a node that is removed from the ring does not apply writes that it sent to itself meanwhile', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  one.receive(2, { kind: 'ring', epoch: epochOf(4, [2, 3]) });
  one.request({ kind: 'put', key: key('late'), value: 'v' });
  one.syncDisk();
  one.syncDisk();
  t.deepEqual(one.heldKeys, []);
});

test('a node adopts neither an earlier epoch nor one of another cluster', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  one.adopt(epochOf(2, [1, 2]));
  one.adopt({ ...epochOf(9, [1, 2]), cluster: 'theirs' });
  t.is(one.node.epoch?.number, 3);
});

test('a founder that has lost log entries does not create the first epoch', (t) => {
  const one = new AgreedNode([{ kind: 'lost', key: undefined }]);
  one.start();
  one.syncDisk();
  t.is(one.node.epoch, undefined);
});

const EPOCH_CHANGES: Readonly<Record<string, readonly [Epoch, Epoch, boolean]>> = {
  'an owner that missed changes of other nodes keeps its data': [
    epochOf(1, [1, 2, 3]),
    epochOf(9, [1, 3, 4]),
    true,
  ],
  'an owner that is about to leave keeps its data': [epochOf(1, [1, 2]), epochOf(2, [1, 2], [2]), true],
  'a node that has left the ring discards its data': [epochOf(2, [1, 2], [2]), epochOf(3, [2]), false],
  'a node that was removed and added again discards its data': [
    epochOf(1, [1, 2]),
    { ...epochOf(6, [2]), target: owners([1, 2], 6) },
    false,
  ],
  'a node whose joining was undone and repeated discards its data': [
    { ...epochOf(2, [2]), target: [...owners([1], 2), ...owners([2])] },
    { ...epochOf(4, [2]), target: [...owners([1], 4), ...owners([2])] },
    false,
  ],
  'a node keeps the data that it received while it was joining': [
    { ...epochOf(2, [2]), target: [...owners([1], 2), ...owners([2])] },
    { cluster: '', number: 3, owners: [...owners([1], 2), ...owners([2])] },
    true,
  ],
};

for (const [title, [before, epoch, keeps]] of Object.entries(EPOCH_CHANGES)) {
  test(title, (t) => {
    const one = new AgreedNode(logOf(before));
    one.adopt(epoch);
    t.deepEqual(one.heldKeys, keeps ? [key('k')] : []);
  });
}

test('discarded records and promises do not return after a restart', (t) => {
  const promised: LogEntry = { kind: 'promise', key: key('k'), ballot: { ...version, counter: 7 } };
  const one = new AgreedNode([...logOf(epochOf(2, [1, 2], [2])), promised]);
  const log = one
    .adopt(epochOf(3, [2]))
    .flatMap((effect) => (effect.kind === 'append' ? [effect.entry] : []));
  const later = new AgreedNode([...logOf(epochOf(2, [1, 2], [2])), promised, ...log]);
  t.deepEqual(later.heldKeys, []);
});

test('a vote on the epoch after the next one waits until the next one is adopted', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  const prepare = { kind: 'prepare-epoch', ballot: version } as const;
  t.deepEqual(messagesTo(2, one.receive(2, { ...prepare, slot: 5 })), [{ kind: 'ring-wanted' }]);
  t.like(messagesTo(2, one.receive(2, { ...prepare, slot: 3 }))[0], { kind: 'ring' });
  one.receive(2, { ...prepare, slot: 4 });
  t.like(messagesTo(2, one.syncDisk())[0], { kind: 'epoch-promised', slot: 4 });
});

test('a node that owns nothing asks the first owner that is up to let it join', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [2, 3])));
  one.admit(3);
  const wishes = sends(one.elapse(createTimerId('ring'))).filter(({ message }) => message.kind === 'wish');
  t.deepEqual(
    wishes.map(({ to, message }) => [Number(to), message.kind === 'wish' && message.wish.kind]),
    [[3, 'join']],
  );
});

test('a node asks an owner that it does not know for its members, and asks nobody else twice', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [2, 3])));
  one.admit(2, 4);
  const asked = Array.from({ length: 40 }, () => sends(one.elapse(createTimerId('ring')))).flatMap((said) =>
    said.flatMap(({ to, message }) => (message.kind === 'join' ? [Number(to)] : [])),
  );
  t.deepEqual([...new Set(asked)], [3]);
});

test('a node that was asked to leave requests it, and does not join again by itself', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  one.admit(2, 3);
  one.requestChange({ kind: 'leave', node: nodeId(1), epoch: 3 });
  t.true(kinds(one.elapse(createTimerId('ring'))).includes('prepare-epoch'), 'it is the ring leader itself');
  one.adopt(epochOf(4, [1, 2, 3], [2, 3]));
  one.adopt(epochOf(5, [2, 3]));
  t.true(one.node.hasLeft);
  t.deepEqual(
    kinds(one.elapse(createTimerId('ring'))).filter((kind) => kind === 'wish'),
    [],
  );
});

const LEAVING: LogEntry = {
  kind: 'ring-change-request',
  isOver: false,
  request: { kind: 'leave', node: nodeId(1), epoch: 3 },
};

test('a request to leave survives a restart, and ends when the node learns that it has left', (t) => {
  const one = new AgreedNode([...logOf(epochOf(3, [1, 2, 3])), LEAVING]);
  one.adopt(epochOf(5, [2, 3]));
  t.true(one.node.hasLeft);
});

test('a node that has left and restarts asks to join like any other', (t) => {
  const one = new AgreedNode([...logOf(epochOf(5, [2, 3])), LEAVING]);
  one.admit(2);
  t.like(
    messagesTo(2, one.elapse(createTimerId('ring'))).find(({ kind }) => kind === 'wish'),
    { wish: { kind: 'join' } },
  );
});

test('an owner whose removal an operator cancelled does not request it again', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  one.admit(2, 3);
  one.requestChange({ kind: 'leave', node: nodeId(1), epoch: 3 });
  const pending = epochOf(4, [1, 2, 3], [2, 3]);
  const stays = cancelChange(pending);
  if (stays !== undefined) one.adopt(stays);
  t.is(one.node.epoch?.number, 5);
  t.false(kinds(one.elapse(createTimerId('ring'))).includes('prepare-epoch'), 'it is the ring leader itself');
  one.requestChange({ kind: 'leave', node: nodeId(1), epoch: 5 });
  t.true(kinds(one.elapse(createTimerId('ring'))).includes('prepare-epoch'), 'a later request counts');
});

test('a node whose joining was undone asks again after its time-out', (t) => {
  const one = new AgreedNode(logOf(epochOf(1, [2, 3])));
  one.admit(2, 3);
  t.true(kinds(one.elapse(createTimerId('ring'))).includes('wish'));
  one.adopt(epochOf(2, [2, 3], [1, 2, 3]));
  one.now = 100;
  one.adopt(epochOf(3, [2, 3]));
  const asks = () => kinds(one.elapse(createTimerId('ring'))).includes('wish');
  one.now = 1099;
  t.false(asks());
  one.admit(2, 3);
  one.now = 1100;
  t.true(asks());
});

const WRITE = { kind: 'put', key: key('k'), value: 'v' } as const;
const REFUSED = { kind: 'failed', reason: 'unavailable' };
const findReplies = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'reply' ? [effect.outcome] : []));

/** The only owner of a ring that is to have three replicas of each key. */
function createSingleOwner(settings: Partial<Settings> = {}): AgreedNode {
  const one = new AgreedNode([], [1], settings);
  one.start();
  one.syncDisk();
  return one;
}

test('an owner that is alone acknowledges a write alone', (t) => {
  const one = createSingleOwner();
  one.request(WRITE);
  t.like(findReplies(one.syncDisk()), [{ kind: 'ok' }]);
});

test('a write is refused from when a second node is introduced to the first until both can store it', (t) => {
  const one = createSingleOwner();
  one.admit(2);
  t.deepEqual(findReplies(one.request(WRITE)), [REFUSED]);
  one.adopt({ ...epochOf(2, [1], [1, 2]), cluster: one.node.epoch?.cluster ?? '' });
  const effects = [...one.request(WRITE), ...one.syncDisk()];
  t.deepEqual(findReplies(effects), []);
  t.deepEqual(
    messagesTo(2, effects).flatMap(({ kind }) => (kind === 'replicate' ? [kind] : [])),
    ['replicate'],
  );
});

test('a node that expects others refuses writes before it has heard of any', (t) => {
  const one = createSingleOwner({ expectedOwners: 2 });
  t.deepEqual(findReplies(one.request(WRITE)), [REFUSED]);
  one.adopt({ ...epochOf(2, [1], [1, 2]), cluster: one.node.epoch?.cluster ?? '' });
  t.deepEqual(findReplies(one.request(WRITE)), []);
});

test('a write at level one, and a read, do not wait for nodes that join', (t) => {
  const one = createSingleOwner();
  one.admit(2);
  one.request({ ...WRITE, level: 'one' });
  t.like(findReplies(one.syncDisk()), [{ kind: 'ok' }]);
  t.like(findReplies(one.request({ kind: 'read', key: key('k') })), [{ kind: 'ok', value: 'v' }]);
});

test('a node that joins a ring of one refuses writes until the ring is about to grow', (t) => {
  const one = new AgreedNode(logOf(epochOf(1, [2])));
  one.admit(2);
  t.deepEqual(findReplies(one.request(WRITE)), [REFUSED]);
  one.adopt(epochOf(2, [2], [1, 2]));
  t.deepEqual(findReplies(one.request(WRITE)), []);
});

test('if too many early messages wait, the latest are kept', (t) => {
  const one = new AgreedNode(logOf(epochOf(3, [1, 2, 3])));
  for (let nth = 0; nth < 1100; nth += 1) one.receive(2, { ...FETCH, request: requestId(nth), inEpoch: 4 });
  const answered = messagesTo(2, one.adopt(epochOf(4, [1, 2, 3]))).flatMap((message) =>
    message.kind === 'fetched' ? [Number(message.request)] : [],
  );
  t.deepEqual([answered[0], answered.length, answered.at(-1)], [76, 1024, 1099]);
});
