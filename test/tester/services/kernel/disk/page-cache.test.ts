import test from 'ava';
import { PageCache } from '../../../../../src/tester/services/kernel/disk/page-cache.ts';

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

test("a killed process's write survives with the newest one only if they share a block", (t) => {
  const isKept = (laterOffset, state) => {
    const [ignore, disk, losses] = [() => [], {}, []];
    const machine = {
      now: 0,
      startTimer: ignore,
      observer: { onPowerFailure: (_, loss) => losses.push(loss) },
    };
    const cache = new PageCache(machine, disk, { keep: ignore });
    cache.add({ kind: 'write', inode: 1, offset: 0, length: 10, oldSize: 8192 });
    machine.now = disk.startTick = 5;
    cache.add({ kind: 'write', inode: 1, offset: laterOffset, length: 10, oldSize: 8192 });
    disk.onPowerFailure(state);
    return losses[0].keepsInherited;
  };
  t.deepEqual([isKept(10, 'newest'), isKept(4096, 'newest'), isKept(10, 'metadata')], [true, false, false]);
});
