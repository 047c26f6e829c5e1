import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation } from '../../../../src/base/model/operation.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { MAX_REPEATS, REPEATS_PER_PROMPT_REPLY } from '../../../../src/store/node/replication/resender.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { createIntroducer, type LoneNode } from '../lone-node.ts';
import { kinds, replies, sends } from '../recorded-effects.ts';
import { recordAt } from './records.ts';

const SETTINGS = { ...CLASSIC, resendIntervalTicks: ticks(3) };
const KEY = key('k');
const READ: Operation = { kind: 'read', key: KEY };
const REQUEST = requestId(1);
const RECORD = recordAt(5, 'v', KEY);
const replicas = [1, 2, 3].map(nodeId);
const CREATE = { kind: 'replicate', request: REQUEST, verb: 'create', record: RECORD, replicas } as const;
const DELETE: Message = { ...CREATE, request: requestId(2), verb: 'delete', record: recordAt(6, null, KEY) };

const fetched = (request: number): Message => ({
  kind: 'fetched',
  request: requestId(request),
  record: RECORD,
});

/** Lets one interval pass, and returns the repeats. */
function wait(node: LoneNode): ReturnType<typeof sends> {
  node.now += SETTINGS.resendIntervalTicks;
  return sends(node.elapse(TIMERS.resend));
}

for (const level of ['one', 'quorum', 'linearizable', 'cas'] as const)
  test(`operations at level ${level} succeed although each request and each reply is lost once`, (t) => {
    const coordinator = createIntroducer(6, SETTINGS);
    const farKey = coordinator.findKey((nodes) => !nodes.includes(nodeId(1)));
    const peers = new Map(
      coordinator.node.getReplicas(farKey).map((id) => [id, createIntroducer(3, SETTINGS)]),
    );
    const operations: Operation[] = [
      { kind: 'put', key: farKey, value: 'v', level },
      { kind: 'read', key: farKey, level },
    ];
    for (const [request, operation] of operations.entries()) {
      let effects = coordinator.request(request, operation);
      while (sends(effects).length > 0) {
        const lost = sends(effects);
        t.deepEqual(wait(coordinator), lost);
        for (const { to, message } of lost) must(peers.get(to), 'peer').receive(2, message);
        for (const peer of peers.values()) peer.syncDisk();
        effects = wait(coordinator).flatMap(({ to, message }) =>
          sends(must(peers.get(to), 'peer').receive(2, message)).flatMap((reply) =>
            coordinator.receive(to, reply.message),
          ),
        );
      }
      t.like(replies(effects), [{ kind: 'ok', value: 'v' }]);
    }
  });

test('only silent replicas get a repeat, and none after the deadline', (t) => {
  const node = createIntroducer(3, SETTINGS);
  node.request(1, READ);
  node.receive(2, fetched(1));
  t.deepEqual(
    wait(node).map(({ to }) => to),
    [3],
  );
  node.elapse(createTimerId('operation', 1));
  t.deepEqual(wait(node), []);
});

test('a late reply to an earlier version of a write does not end the repeats', (t) => {
  const node = createIntroducer(3, SETTINGS);
  node.request(1, { kind: 'put', key: KEY, value: 'v' });
  node.receive(2, { kind: 'replicated', request: REQUEST, judgement: 'applied', version: RECORD.version });
  t.is(wait(node).length, 2);
});

test('a read whose cache query has timed out goes on, and is repeated', (t) => {
  const node = createIntroducer(3, { ...SETTINGS, cacheCoherence: 'validate' });
  t.true(kinds(node.request(1, READ)).includes('borrow'));
  t.deepEqual(replies(node.elapse(createTimerId('operation', 1))), []);
  t.deepEqual(
    wait(node).map(({ message }) => message.kind),
    ['fetch', 'fetch'],
  );
});

test('a replica that only replies late gets no more repeats, until it replies promptly', (t) => {
  const node = createIntroducer(2, SETTINGS);
  const countRepeats = (first: number): number => {
    let count = 0;
    for (let request = first; request < first + 200; request += 1) {
      node.request(request, READ);
      count += wait(node).length;
      node.receive(2, fetched(request));
    }
    return count;
  };
  t.is(countRepeats(0), MAX_REPEATS);
  node.request(200, READ);
  node.receive(2, fetched(200));
  t.is(countRepeats(201), REPEATS_PER_PROMPT_REPLY);
});

test('a repeat is applied and logged once, and gets the first reply once that is durable', (t) => {
  const requests: Message[] = [
    CREATE,
    { ...CREATE, kind: 'accept' },
    { kind: 'prepare', request: REQUEST, key: KEY, ballot: RECORD.version },
    { kind: 'hint', request: REQUEST, owner: nodeId(3), record: RECORD },
  ];
  for (const request of requests) {
    const node = createIntroducer(3, { ...SETTINGS, hintBytes: 1_000 });
    const first = node.receive(2, request);
    t.deepEqual(node.receive(2, request), [], request.kind);
    const effects = [...first, ...node.syncDisk()];
    t.deepEqual(
      kinds(effects).filter((kind) => kind === 'append' || kind === 'note'),
      ['append', 'note'],
    );
    const [reply] = sends(effects);
    t.deepEqual(sends(effects), [reply, reply]);
  }
});

test('a create that is repeated after a delete gets its first reply until the deadline, and is never applied again', (t) => {
  const node = createIntroducer(3, SETTINGS);
  for (const message of [CREATE, DELETE]) node.receive(2, message);
  node.syncDisk();
  for (const [delay, judgement] of [
    [SETTINGS.operationTimeoutTicks - 1, 'applied'],
    [1, 'superseded'],
  ] as const) {
    node.now += delay;
    node.elapse(TIMERS.forgetReplies);
    t.like(sends(node.receive(2, CREATE)), [{ message: { judgement } }]);
  }
  t.is(node.node.getRecord(KEY)?.value, null);
});

test('a write that is repeated after a restart of its replica still names the earlier incarnation', (t) => {
  const node = createIntroducer(2, { ...SETTINGS, fenceRestarts: true });
  const first = sends(node.request(1, { kind: 'put', key: KEY, value: 'v' }));
  node.receive(2, { kind: 'join', incarnation: 2, beat: 1 });
  t.deepEqual(wait(node), first);
  t.deepEqual(replies(node.elapse(createTimerId('operation', 1))), [{ kind: 'unknown', reason: 'timeout' }]);
});

test('a repeated read is logged once, and never gets an outdated record', (t) => {
  const node = createIntroducer(3, SETTINGS);
  const fetch: Message = { kind: 'fetch', request: REQUEST, key: KEY };
  node.receive(2, fetch);
  t.deepEqual(kinds(node.receive(2, fetch)), ['fetched']);
  node.receive(3, CREATE);
  node.syncDisk();
  t.like(node.receive(2, fetch), [{ kind: 'note' }, { message: { record: RECORD } }]);
});
