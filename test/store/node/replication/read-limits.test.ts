import test from 'ava';
import { key, requestId } from '../../../../src/base/model/ids.ts';
import { UNAVAILABLE } from '../../../../src/base/model/operation.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { GOSSIP_TIMER } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { LAN } from '../../../../src/store/node/profiles.ts';
import { createIntroducer } from '../lone-node.ts';
import { RecordedEffects, replies, sends } from '../recorded-effects.ts';
import { recordAt } from './records.ts';

const [request, now] = [requestId(7), tick(10)];

test('a replica sends a value up to the limit, and only the length of a longer one', (t) => {
  const node = createIntroducer(3);
  const record = recordAt(5, 'four', key('k'));
  node.receive(2, { kind: 'store', request: undefined, records: [record] });
  node.syncDisk();
  const read = { kind: 'fetch', request, key: record.key } as const;
  const ask = (maxCharacters: number) =>
    sends(node.receive(2, { kind: 'limited', request, maxCharacters, read })).map(({ message }) => message);
  t.deepEqual(ask(4), [{ kind: 'fetched', request, record }]);
  t.deepEqual(ask(3), [{ kind: 'oversized', request, characters: 4 }]);
});

for (const [level, cacheCoherence] of [
  ['one', 'off'],
  ['quorum', 'off'],
  ['linearizable', 'off'],
  ['cas', 'off'],
  ['quorum', 'lease'],
] as const) {
  const start = () => {
    const lone = createIntroducer(5, { ...LAN, cacheCoherence });
    const operation = {
      kind: 'read',
      level,
      key: lone.findKey((nodes) => nodes.every((id) => id > 1)),
    } as const;
    const effects = new RecordedEffects();
    lone.node.step(
      { kind: 'requested-many', now, requests: [{ request, operation, maxCharacters: 9 }] },
      effects,
    );
    const asked = sends(effects.take());
    const reply: Message =
      cacheCoherence === 'off'
        ? { kind: 'fetched', request, record: undefined }
        : { kind: 'lent', queryNumber: request, incarnation: 1, record: undefined, willNotify: true };
    const answer = (message: Message = reply) =>
      replies(asked.flatMap(({ to }) => lone.receive(to, message)));
    return {
      asked,
      answer,
      cancel: () => lone.node.step({ kind: 'cancelled', now, requests: [request] }, effects),
    };
  };

  test(`${level}, cache ${cacheCoherence}: a limited read replies once, also if its value is too long`, (t) => {
    t.deepEqual(start().answer(), [{ kind: 'failed', reason: 'not-found' }]);
    const { asked, answer } = start();
    for (const { message } of asked) t.like(message, { kind: 'limited', maxCharacters: 9 });
    t.deepEqual(answer({ kind: 'oversized', request, characters: 10 }), [UNAVAILABLE]);
    t.deepEqual(answer(), []);
  });

  test(`${level}, cache ${cacheCoherence}: a cancelled read ignores its replies`, (t) => {
    const { answer, cancel } = start();
    cancel();
    t.deepEqual(answer(), []);
  });
}

test('a limited read outlasts the removal of its replicas, and any other read fails', (t) => {
  const lone = createIntroducer(3, LAN);
  const operation = { kind: 'read', key: key('k') } as const;
  const requests = [
    { request, operation, maxCharacters: 9 },
    { request: requestId(8), operation },
  ];
  lone.node.step({ kind: 'requested-many', now, requests }, new RecordedEffects());
  const failed: number[] = [];
  for (; lone.now < 2 * LAN.removeAfterTicks; lone.now += LAN.gossipIntervalTicks)
    for (const effect of lone.elapse(GOSSIP_TIMER)) if (effect.kind === 'reply') failed.push(effect.request);
  t.deepEqual(failed, [8]);
  t.like(replies(lone.receive(2, { kind: 'fetched', request, record: undefined })), [
    { reason: 'not-found' },
  ]);
});
