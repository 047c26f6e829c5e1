import test from 'ava';
import { PageCache } from '../../../../src/sim/kernel/disk/page-cache.ts';

/** Returns why a write is lost whose sync has failed, after a later write at this offset was synced. */
function findCauses(laterOffset: number): readonly string[] {
  const [ignore, causes] = [() => [], []];
  const disk = { save: (_, onDurable) => onDurable() };
  const reporter = {
    inspect: () => ignore,
    report: ignore,
    reportFailedSync: ignore,
    listRescued: () => [],
    reportPowerFailure: (lost) => causes.push(...lost.values()),
  };
  const cache = new PageCache(
    { now: 0, startTimer: ignore },
    disk,
    { writeBack: ignore, keep: ignore },
    reporter,
  );
  for (const [offset, error] of [[0, 'EIO'], [laterOffset]]) {
    disk.syncError = error;
    cache.add({ kind: 'write', inode: 1, offset, length: 10 });
    cache.sync(1, {}, ignore);
  }
  disk.onPowerFailure('lost');
  return causes;
}

test('the loss after a failed sync needs an eviction only if its page was synced later', (t) => {
  t.deepEqual([findCauses(10), findCauses(4096)], [['evicted'], ['failed-sync']]);
});
