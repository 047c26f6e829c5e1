import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { downgradeMessage } from '../../../../src/store/format/message.ts';
import { CacheQuery } from '../../../../src/store/node/cache/cache-query.ts';
import { EarlierLeases } from '../../../../src/store/node/cache/earlier-leases.ts';
import { RingQuorum } from '../../../../src/store/node/core/ring/key-quorum.ts';
import { WriteAheadLog } from '../../../../src/store/node/durability/write-ahead-log.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { CLASSIC, resolveSettings } from '../../../../src/store/node/profiles.ts';
import { createIntroducer } from '../lone-node.ts';
import { RecordedEffects, sends } from '../recorded-effects.ts';

const START = 1_000;

/** Boots a replica from a snapshot. Without `leaseTicks`, it has no cache. */
function boot(entries: readonly LogEntry[], leaseTicks?: number) {
  const lease = leaseTicks && ({ cacheCoherence: 'lease', leaseTicks: ticks(leaseTicks) } as const);
  const settings = resolveSettings({ profile: 'lan', settings: lease || {} });
  const log = new WriteAheadLog({ entries, nextIndex: entries.length }, settings);
  const leases = new EarlierLeases(settings, /* incarnation */ 2, log, tick(START));
  const effects = new RecordedEffects();
  /** Returns the snapshot that a crash after this time would leave. */
  const runUntil = (elapsed: number): readonly LogEntry[] => {
    leases.updateLog(tick(START + elapsed), effects);
    for (const effect of effects.take()) if (effect.kind === 'append') log.markDurable(effect.index, effects);
    return log.state.toEntries();
  };
  let silentTicks = 0;
  while (leases.mayBeActive(tick(START + silentTicks))) silentTicks += 1;
  return { silentTicks, runUntil };
}

test('a restarted replica waits for its longest earlier lease and its margin, even without a cache', (t) => {
  const disk = boot([], 400).runUntil(0);
  t.deepEqual(
    [undefined, 20, 400, 800].map((leaseTicks) => boot(disk, leaseTicks).silentTicks),
    [450, 450, 450, 900],
  );
});

test('a shorter wait is logged only after the longer one has ended', (t) => {
  const disk = boot([], 400).runUntil(0);
  t.is(boot(boot(disk, 20).runUntil(449), 20).silentTicks, 450);
  t.is(boot(boot(disk, 20).runUntil(450), 20).silentTicks, 30);
  t.deepEqual(boot(disk).runUntil(450), []);
});

test('a log of 0.14.0 stands for leases of 80 ms', (t) => {
  t.deepEqual([boot([], 20).silentTicks, boot([]).silentTicks], [90, 0]);
});

test('a replica grants a lease only once its wait is durable', (t) => {
  const node = createIntroducer(3, { ...CLASSIC, cacheCoherence: 'lease' });
  const borrow = () =>
    sends(node.receive(3, { kind: 'borrow', queryNumber: requestId(1), incarnation: 1, key: key('k') }));
  t.like(borrow(), [{ message: { kind: 'lent', willNotify: false } }]);
  node.syncDisk();
  t.like(borrow(), [{ message: { kind: 'leased', leaseTicks: CLASSIC.leaseTicks } }]);
});

const REPLY = { queryNumber: requestId(1), incarnation: 1, record: undefined };
const grant = (leaseTicks: number) => ({ ...REPLY, kind: 'leased', leaseTicks: ticks(leaseTicks) }) as const;

test('a holder of 0.14.0 is granted a lease only if it lasts the 80 ms that it assumes', (t) => {
  t.deepEqual(downgradeMessage(grant(80)), { ...REPLY, kind: 'lent', willNotify: true });
  t.deepEqual(downgradeMessage(grant(79)), { ...REPLY, kind: 'lent', willNotify: false });
});

test('the shortest grant counts, and one of 0.14.0 lasts 80 ms', (t) => {
  const query = new CacheQuery({
    request: requestId(1),
    key: key('k'),
    requestedAt: tick(0),
    keyQuorum: new RingQuorum([1, 2, 3].map(nodeId), 2),
    operation: undefined,
    cachedRecord: undefined,
  });
  query.addReply(nodeId(1), { ...REPLY, kind: 'lent', willNotify: true });
  t.like(query.addReply(nodeId(2), grant(400)), { mayBeCached: true });
  t.is(query.grantedTicks, ticks(80));
});
