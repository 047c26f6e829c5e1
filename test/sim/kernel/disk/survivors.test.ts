import test from 'ava';
import { Dice } from '../../../../src/base/lib/random.ts';
import type { Change } from '../../../../src/sim/kernel/disk/change.ts';
import { chooseSurvivors } from '../../../../src/sim/kernel/disk/survivors.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';

/** Returns the distinct outcomes of many power failures, sorted. A write is shown as its surviving ranges. */
function listOutcomes(changes: readonly Change[], options = { tearsWrites: false }): readonly string[] {
  const dice = new Dice(new RandomStreams(1, undefined).openStream('test'));
  const outcomes = Array.from({ length: 2000 }, () =>
    chooseSurvivors(changes, dice, options)
      .flatMap(
        ({ change, ranges }) => ranges?.map(({ offset, length }) => `${offset}+${length}`) ?? change.kind,
      )
      .join(' '),
  );
  return [...new Set(outcomes)].sort();
}

const write = (offset: number, length: number): Change => ({ kind: 'write', inode: 1, offset, length });

test('names survive in order, and a renamed file may lack its contents', (t) => {
  const create: Change = { kind: 'create', inode: 1, folder: 0 };
  const rename: Change = { kind: 'rename', inode: 1, folder: 0, toFolder: 0 };
  t.deepEqual(listOutcomes([create, write(0, 5), rename]), [
    '',
    'create',
    'create 0+5',
    'create 0+5 rename',
    'create rename',
  ]);
});

test('blocks survive in any order', (t) => {
  t.deepEqual(listOutcomes([write(4000, 200)]), ['', '4000+200', '4000+96', '4096+104']);
});

test('a block never has a write without the earlier ones', (t) => {
  t.deepEqual(listOutcomes([write(0, 5), write(5, 5)]), ['', '0+5', '0+5 5+5']);
});

test('a write does not survive without the truncation before it', (t) => {
  t.deepEqual(listOutcomes([{ kind: 'resize', inode: 1, size: 0 }, write(0, 5)]), [
    '',
    'resize',
    'resize 0+5',
  ]);
});

test('a disk that tears writes stops at a sector in the middle', (t) => {
  t.deepEqual(listOutcomes([write(0, 1500)], { tearsWrites: true }), ['0+1024', '0+512']);
});
