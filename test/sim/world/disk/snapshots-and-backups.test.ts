import test from 'ava';
import { InvariantError } from '../../../../src/base/lib/assert.ts';
import { key } from '../../../../src/base/model/ids.ts';
import { HostDisk } from '../../../../src/sim/world/disk/host-disk.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import { type LogEntry, lostEntry } from '../../../../src/store/node/log-entry.ts';
import { ratio } from '../../../base/lib/make-ratio.ts';
import { entry, namesIn } from './log-node.ts';

test('a snapshot replaces its entries only when it is durable; a crash before that finds the old log', (t) => {
  const disk = new HostDisk(new RandomStreams(1), 1, 0);
  for (const [index, name] of ['a', 'b', 'c'].entries()) {
    disk.append(index, entry(name), 0);
    disk.completeEntry(index, 0);
  }
  disk.applyFault({ kind: 'slow', ticks: 5 }, 0);
  t.is(disk.snapshot(2, [entry('ab')], 0), 20);
  t.false(disk.completeSnapshot(2, 19));
  disk.crash(19);
  t.deepEqual(namesIn(disk.recover()), ['a', 'b', 'c']);
  disk.snapshot(2, [entry('ab')], 30);
  t.true(disk.completeSnapshot(2, 50));
  disk.crash(50);
  t.deepEqual(namesIn(disk.recover()), ['ab', 'c']);
  t.is(disk.recover().nextIndex, 3);
});

test('an incomplete snapshot is deleted, and the old one remains', (t) => {
  const disk = new HostDisk(new RandomStreams(1), 1, 2);
  disk.append(0, entry('a'), 0);
  disk.completeEntry(0, 2);
  disk.applyFault({ kind: 'torn' }, 2);
  disk.snapshot(1, [entry('A')], 2);
  disk.crash(3);
  const recovery = disk.recover();
  t.deepEqual(namesIn(recovery), ['a']);
  t.true(recovery.snapshot.isTorn);
  t.false(disk.recover().snapshot.isTorn);
});

test('a rotten entry of a snapshot is reported with its key, one of the log without', (t) => {
  const disk = new HostDisk(new RandomStreams(1), 1, 0);
  for (const [index, name] of ['a', 'b'].entries()) {
    disk.append(index, entry(name), 0);
    disk.completeEntry(index, 0);
  }
  disk.snapshot(1, [entry('a')], 0);
  disk.completeSnapshot(1, 0);
  disk.crash(0);
  disk.applyFault({ kind: 'rot', ratio: ratio(1, 1) }, 0);
  const { entries } = disk.recover((unreadable) => lostEntry(unreadable as LogEntry));
  t.deepEqual(entries, [
    { kind: 'lost', key: key('a') },
    { kind: 'lost', key: undefined },
  ]);
});

test('a stalled or full disk completes no snapshot until it is sound', (t) => {
  for (const kind of ['stall', 'full'] as const) {
    const disk = new HostDisk(new RandomStreams(1), 1, 1);
    disk.applyFault({ kind }, 0);
    t.is(disk.snapshot(0, [], 0), undefined);
    t.deepEqual(disk.applyFault({ kind: 'sound' }, 9), [{ kind: 'snapshot', index: 0, durableAt: 13 }]);
  }
});

test('an older copy of a disk has the entries that were durable when it was made', (t) => {
  const disk = new HostDisk(new RandomStreams(1), 1, 0, 20);
  const write = (index: number, name: string, now: number) => {
    disk.append(index, entry(name), now);
    disk.completeEntry(index, now);
  };
  write(0, 'a', 10);
  write(1, 'b', 20);
  disk.snapshot(2, [entry('ab')], 30);
  disk.completeSnapshot(2, 30);
  write(2, 'c', 40);
  disk.crash(45);
  disk.restoreBackup(10);
  t.deepEqual(namesIn(disk.recover()), ['ab']);
  t.is(disk.recover().nextIndex, 2);
  disk.restoreBackup(20);
  t.deepEqual(namesIn(disk.recover()), ['a', 'b']);
  write(2, 'd', 50);
  disk.crash(60);
  disk.restoreBackup(5);
  t.deepEqual(namesIn(disk.recover()), ['a', 'b', 'd']);
  t.throws(() => disk.restoreBackup(21), { instanceOf: InvariantError });
});

test('a host uses a copy of another disk until it stops, and then its own again', (t) => {
  const [disk, other] = [1, 2].map((host) => new HostDisk(new RandomStreams(1), host, 0, 20));
  if (disk === undefined || other === undefined) return t.fail();
  const write = (to: HostDisk, index: number, name: string, now: number) => {
    to.append(index, entry(name), now);
    to.completeEntry(index, now);
  };
  write(disk, 0, 'own', 10);
  write(other, 0, 'a', 10);
  write(other, 1, 'b', 20);
  disk.crash(25);
  disk.useCopyOf(other, 15);
  t.deepEqual(namesIn(disk.recover()), ['a']);
  write(disk, 1, 'c', 30);
  disk.crash(40);
  t.deepEqual(namesIn(disk.recover()), ['own']);
  other.crash(40);
  t.deepEqual(namesIn(other.recover()), ['a', 'b']);
});
