import test from 'ava';
import { Dice } from '../../../../../src/base/lib/random.ts';
import { RandomStreams } from '../../../../../src/sim/world/random-streams.ts';
import type { Change } from '../../../../../src/tester/services/kernel/disk/change.ts';
import {
  chooseSurvivors,
  listEqualForms,
  listSurvivors,
} from '../../../../../src/tester/services/kernel/disk/survivors.ts';

/** Returns the distinct outcomes of many power failures, sorted. A write is shown as its surviving ranges. */
function listOutcomes(
  changes: readonly Change[],
  options = { tearsWrites: false },
  committed: readonly Change[] = [],
): readonly string[] {
  const dice = new Dice(new RandomStreams(1, undefined).openStream('test'));
  const outcomes = Array.from({ length: 2000 }, () =>
    chooseSurvivors(changes, dice, options, new Set(committed))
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

const RENAME: Change = { kind: 'rename', inode: 1, folder: 0, toFolder: 0 };
const append = (offset: number, length: number): Change => ({ ...write(offset, length), oldSize: offset });
const listCommitted = (...changes: readonly Change[]) => listOutcomes(changes, undefined, changes);

test('a disk that tears writes keeps all names, and nothing of a single sector', (t) => {
  t.deepEqual(listOutcomes([write(0, 5), RENAME], { tearsWrites: true }), ['rename']);
  t.deepEqual(listOutcomes([write(0, 600)], { tearsWrites: true }), ['0+512']);
});

test('another disk never tears a block', (t) => {
  t.deepEqual(listOutcomes([write(0, 4096)]), ['', '0+4096']);
});

test('a write survives without a rename, a later truncation, or the changes of another file', (t) => {
  t.true(listOutcomes([RENAME, write(0, 5)]).includes('0+5'));
  t.true(listOutcomes([write(0, 5), { kind: 'resize', inode: 1, size: 0 }]).includes('0+5'));
  t.true(listOutcomes([{ kind: 'create', inode: 2, folder: 0 }, write(0, 5)]).includes('0+5'));
  t.true(listOutcomes([{ ...write(0, 9), inode: 2 }, write(0, 5)]).includes('0+5'));
});

test('a lost append may leave its size, but only after a commit of the journal', (t) => {
  t.deepEqual(listCommitted(append(10, 5)), ['', '10+5', '15+0']);
  t.deepEqual(listOutcomes([append(10, 5)]), ['', '10+5']);
  t.deepEqual(listCommitted({ ...write(10, 5), oldSize: 99 }), ['', '10+5']);
  t.deepEqual(listCommitted(append(10, 5), append(15, 5)), ['', '10+5', '10+5 15+5', '10+5 20+0', '20+0']);
});

test('that size stays within an allocated block, and needs the metadata before it', (t) => {
  t.deepEqual(listCommitted(append(4096, 5)), ['', '4096+5']);
  t.deepEqual(listCommitted(append(4000, 200)), ['', '4000+200', '4000+96', '4096+0', '4096+104']);
  t.deepEqual(listCommitted(RENAME, append(10, 5)), ['', '10+5', 'rename', 'rename 10+5', 'rename 15+0']);
  t.true(listCommitted(append(10, 5), RENAME).includes('15+0'));
});

function measureShares(changes: readonly Change[], parts: number) {
  const dice = new Dice(new RandomStreams(1, undefined).openStream('test'));
  const counts = { nothing: 0, all: 0, prefix: 0, gaps: 0 };
  for (let draw = 0; draw < 800; draw += 1) {
    const kept = chooseSurvivors(changes, dice, { tearsWrites: false });
    const shape = kept.every(({ change }, index) => change === changes[index]) ? 'prefix' : 'gaps';
    counts[{ 0: 'nothing', [changes.length]: 'all' }[kept.length] ?? shape] += 1;
  }
  return Object.values(counts).map((count) => Math.round((parts * count) / 800));
}

test('of eight failures, five lose all writes, and one each keeps all, the first ones, or any', (t) => {
  t.deepEqual(
    measureShares(
      Array.from({ length: 20 }, (_, block) => write(4096 * block, 5)),
      8,
    ),
    [5, 1, 1, 1],
  );
});

test('none, all and a part of many names survive equally often', (t) => {
  t.deepEqual(
    measureShares(
      Array.from({ length: 20 }, () => ({ ...RENAME })),
      3,
    ),
    [1, 1, 1, 0],
  );
});

test('each named state is one that the seed can draw, and keeps the order within a block', (t) => {
  const changes: Change[] = [{ kind: 'create', inode: 1, folder: 0 }, write(4000, 200), write(4200, 10)];
  const states = ['lost', 'metadata', 'newest'].map((state) =>
    listSurvivors(changes, state, changes[2])
      .map(({ change, ranges }) => ranges?.map(({ offset, length }) => `${offset}+${length}`) ?? change.kind)
      .join(' '),
  );
  t.deepEqual(states, ['', 'create', 'create 4096+104 4200+10']);
  for (const state of states) t.true(listOutcomes(changes).includes(state));
});

test('a named state keeps no write to another file than that of the newest write', (t) => {
  const changes = [{ ...write(0, 5), inode: 2 }, write(4000, 200)];
  for (const state of ['newest', 'torn'])
    t.deepEqual(
      listSurvivors(changes, state, changes[1]).map(({ change }) => change.inode),
      [1],
      state,
    );
});

test('a torn write loses only its last block, and the seed can draw that too', (t) => {
  for (const [length, kept] of [
    [96, '0+4000'],
    [97, '0+4000 4000+96'],
    [4192, '0+4000 4000+96'],
    [4193, '0+4000 4000+4192'],
  ]) {
    const changes = [write(0, 4000), write(4000, length), write(0, 1)];
    const ranges = listSurvivors(changes, 'torn', changes[1]).flatMap((survivor) => survivor.ranges);
    t.is(ranges.map((range) => `${range.offset}+${range.length}`).join(' '), kept);
    t.true(listOutcomes(changes).includes(kept));
  }
});

/** Lists the forms that a power failure in this state stands for. */
function listForms(changes, state) {
  const newest = changes.findLast(({ kind }) => kind === 'write');
  return listEqualForms(changes, listSurvivors(changes, state, newest), {
    state,
    newest,
    committed: new Set(),
  });
}

test('a power failure stands for the states with an equal disk, and for a draw that has no other outcome', (t) => {
  const resize: Change = { kind: 'resize', inode: 1, size: 0 };
  t.deepEqual(listForms([], 'lost'), ['lost', 'metadata', 'newest', 'drawn', 'delayed']);
  t.deepEqual(listForms([resize], 'metadata'), ['metadata', 'newest', 'drawn']);
  t.deepEqual(listForms([write(0, 5)], 'metadata'), ['lost', 'metadata', 'drawn']);
  t.deepEqual([listOutcomes([resize]).length, listOutcomes([write(0, 5)]).length], [2, 2]);
  t.deepEqual(listForms([write(4000, 200)], 'newest'), ['newest']);
});

test('a tear counts only if it has torn a write', (t) => {
  t.deepEqual(listForms([write(4000, 200)], 'torn'), ['torn']);
  t.false(listForms([write(0, 5)], 'torn').includes('torn'));
});

test('several small changes get a draw, since they have more outcomes than named states', (t) => {
  const changes = [write(0, 5), write(4096, 5)];
  t.deepEqual(listForms(changes, 'lost'), ['lost', 'metadata']);
  t.deepEqual(listOutcomes(changes), ['', '0+5', '0+5 4096+5', '4096+5']);
});
