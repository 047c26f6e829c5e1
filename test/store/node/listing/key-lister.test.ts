import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { KeyPage } from '../../../../src/base/model/listing.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { createIntroducer } from '../lone-node.ts';
import { type Effect, sends } from '../recorded-effects.ts';
import { recordAt } from '../replication/records.ts';

const REQUEST = requestId(3);
const LISTING = { prefix: 'k', after: undefined, limit: 10 };
const NOTHING: Message = { kind: 'scanned', request: REQUEST, keys: [], done: true };

const pages = (effects: readonly Effect[]): readonly KeyPage[] =>
  effects.flatMap((effect) => (effect.kind === 'reply-keys' ? [effect.page] : []));

test('a listing asks every member once, and replies when a quorum of each range has answered', (t) => {
  const node = createIntroducer(4);
  const asked = sends(node.askKeys(REQUEST, LISTING));
  t.deepEqual(
    asked.map(({ to, message }) => [Number(to), message.kind]),
    [2, 3, 4].map((id) => [id, 'scan']),
  );
  // Any three of four members hold two replicas of every key; the coordinator is one of them.
  t.deepEqual(pages(node.receive(2, NOTHING)), []);
  t.deepEqual(pages(node.receive(3, NOTHING)), [{ kind: 'ok', keys: [], next: undefined }]);
  t.deepEqual(node.receive(4, NOTHING), []);
});

test('a member that answers twice counts once', (t) => {
  const node = createIntroducer(4);
  node.askKeys(REQUEST, LISTING);
  t.deepEqual(pages([...node.receive(2, NOTHING), ...node.receive(2, NOTHING)]), []);
});

test('if some range lacks a quorum, the listing fails as unavailable at its time-out', (t) => {
  const node = createIntroducer(4);
  node.askKeys(REQUEST, LISTING);
  node.receive(2, NOTHING);
  t.deepEqual(pages(node.elapse(createTimerId('operation', REQUEST))), [
    { kind: 'failed', reason: 'unavailable' },
  ]);
  t.deepEqual(node.receive(3, NOTHING), []);
});

test('a replica lists durable records, including tombstones, and nothing else', (t) => {
  const node = createIntroducer(4);
  const letter = (nth: number, value: string | null): Message => ({
    kind: 'store',
    request: undefined,
    records: [recordAt(5, value, key(`k${nth}`))],
  });
  node.receive(2, letter(0, 'v'));
  node.appended(0);
  node.receive(2, letter(1, null));
  node.appended(1);
  node.receive(2, letter(2, 'v'));
  const told = sends(node.receive(2, { kind: 'scan', request: REQUEST, listing: LISTING }));
  const version = { counter: 5, writer: nodeId(9), incarnation: 1 };
  t.deepEqual(told, [
    {
      to: nodeId(2),
      message: {
        kind: 'scanned',
        request: REQUEST,
        keys: [
          { key: key('k0'), version, live: true },
          { key: key('k1'), version, live: false },
        ],
        done: true,
      },
    },
  ]);
});

const scanned = (done: boolean, ...names: readonly string[]): Message => ({
  kind: 'scanned',
  request: REQUEST,
  keys: names.map((name) => ({
    key: key(name.replace('-', '')),
    version: recordAt(5, 'v').version,
    live: !name.startsWith('-'),
  })),
  done,
});

test('a page that deleted keys leave short is filled in further rounds, whatever late replies say', (t) => {
  const node = createIntroducer(3);
  node.askKeys(REQUEST, { ...LISTING, limit: 2 });
  const firstReply = scanned(false, '-k1', 'k2');
  t.like(sends(node.receive(2, firstReply))[0], { message: { kind: 'scan', listing: { after: 'k2' } } });
  t.deepEqual(node.receive(3, firstReply), []);
  t.deepEqual(pages(node.receive(3, scanned(true, '-k3', 'k4', 'k5'))), [
    { kind: 'ok', keys: ['k2', 'k4'].map(key), next: key('k4') },
  ]);
});

test('a page that times out in a later round has the keys found so far, and a cursor', (t) => {
  const node = createIntroducer(3);
  node.askKeys(REQUEST, LISTING);
  node.receive(2, scanned(false, 'k1', '-k2'));
  t.deepEqual(pages(node.elapse(createTimerId('operation', REQUEST))), [
    { kind: 'ok', keys: [key('k1')], next: key('k2') },
  ]);
});

test('a replica lists a new version only once no cache has a lease on the old one', (t) => {
  const node = createIntroducer(3, { ...CLASSIC, cacheCoherence: 'lease' });
  node.syncDisk();
  const record = recordAt(5, 'v', key('k'));
  node.receive(3, { kind: 'borrow', queryNumber: REQUEST, incarnation: 1, key: record.key });
  node.receive(2, { kind: 'store', request: undefined, records: [record] });
  node.syncDisk();
  t.deepEqual(sends(node.receive(2, { kind: 'scan', request: REQUEST, listing: LISTING })), []);
  const sent = sends(node.receive(3, { kind: 'revoked', key: record.key, version: record.version }));
  t.like(sent, [{ to: 2, message: { kind: 'scanned' } }]);
});
