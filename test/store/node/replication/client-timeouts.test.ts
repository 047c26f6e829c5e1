import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import type { Level, Operation } from '../../../../src/base/model/operation.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { createIntroducer } from '../lone-node.ts';
import { sends } from '../recorded-effects.ts';

const TIMEOUTS = { attempt: ticks(700), total: ticks(5_000) };
const put = (level: Level): Operation => ({ kind: 'put', key: key('k'), value: 'v', level });

/** Returns how long a coordinator waits for replicas that are silent, except perhaps for one that answers reads. */
function measureWait(operation: Operation, { answersReads }: { readonly answersReads: boolean }): number {
  const node = createIntroducer(3, DRILL);
  const startedAt = node.now;
  let effects = [...node.request(1, operation, TIMEOUTS), ...node.syncDisk()];
  for (const { to, message } of sends(effects))
    if (answersReads && to === 2 && message.kind === 'fetch')
      effects.push(...node.receive(2, { kind: 'fetched', request: message.request, record: undefined }));
  while (!effects.some(({ kind }) => kind === 'reply')) {
    const timer = effects.find((effect) => effect.kind === 'set-timer');
    if (timer === undefined) throw new Error('no reply and no timer');
    node.now += timer.after;
    effects = [...node.elapse(timer.timer)];
  }
  return node.now - startedAt;
}

test('a write that has been sent gets all the time that its client has', (t) => {
  for (const level of ['quorum', 'linearizable', 'cas'] as const)
    t.is(measureWait(put(level), { answersReads: true }), TIMEOUTS.total, level);
});

test('an attempt that can be repeated gets the time of one attempt', (t) => {
  for (const operation of [{ kind: 'read', key: key('k') } as const, put('linearizable')])
    t.is(measureWait(operation, { answersReads: false }), TIMEOUTS.attempt, operation.kind);
});
