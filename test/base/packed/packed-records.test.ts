import { deepStrictEqual } from 'node:assert';
import test from 'ava';
import * as fc from 'fast-check';
import { hashText } from '../../../src/base/lib/hash.ts';
import { compareText } from '../../../src/base/lib/order.ts';
import { type Key, key, nodeId } from '../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../src/base/model/record.ts';
import { RESERVED_PREFIX } from '../../../src/base/model/reserved-keys.ts';
import { PackedRecords } from '../../../src/base/packed/packed-records.ts';
import { RowFinder } from '../../../src/base/packed/row-finder.ts';
import { RowStorage } from '../../../src/base/packed/row-storage.ts';

/** With both halves of a surrogate pair, a byte order mark, and the edges of each encoding. */
const unit = fc.constantFrom(...'\0ab\x7f\x80\xff\u0100\u0101\u0200\ud83d \ude00\ufeff\uffff'.split(''));
const text = fc.oneof(
  fc.string({ unit, maxLength: 8 }),
  fc.tuple(fc.string({ unit, maxLength: 3 }), fc.nat(2_200)).map(([part, count]) => part.repeat(count)),
  fc.string({ unit: 'grapheme', minLength: 30 }),
  fc.string({ minLength: 30 }),
);
const anyKey = fc
  .tuple(
    fc.constantFrom('', '', 'a long common start/', RESERVED_PREFIX, RESERVED_PREFIX.slice(1)),
    fc.string({ unit, maxLength: 3 }),
  )
  .map((parts) => key(parts.join('')));
const number = fc.oneof(fc.integer({ min: -2, max: 300 }), fc.integer(), fc.maxSafeInteger());
const plain = { noNullPrototype: true };
const version = fc.record(
  { counter: number, writer: number, incarnation: number, expired: fc.constant(true) },
  { ...plain, requiredKeys: ['counter', 'writer', 'incarnation'] },
);
const lineage = fc.record(
  { recent: fc.array(fc.record({ id: text, version }, plain), { maxLength: 3 }), forgotten: version },
  { ...plain, requiredKeys: ['recent'] },
);
const anyRecord = fc.record(
  { key: anyKey, version, value: fc.option(text), expires: number, lineage },
  { ...plain, requiredKeys: ['key', 'version', 'value'] },
) as fc.Arbitrary<StoredRecord>;

const createRecord = (name: string, value: string | null): StoredRecord => ({
  key: key(name),
  version: { counter: 1, writer: nodeId(1), incarnation: 1 },
  value,
});

/** Returns all that a table shows from a key on and below it, and the same of a `Map`. */
function readBoth(table: PackedRecords, map: ReadonlyMap<Key, StoredRecord>, bound: string) {
  const sorted = [...map.values()].sort((a, b) => compareText(a.key, b.key));
  const [below, rest] = [
    sorted.filter((one) => one.key < bound).reverse(),
    sorted.filter((one) => one.key >= bound),
  ];
  const read = (rows: Iterable<number>) => Array.from(rows, (row) => table.getValueAt(row));
  const values = (records: StoredRecord[]) => records.filter(({ value }) => value !== null);
  const actual = [
    [...table.values()].sort((a, b) => compareText(a.key, b.key)),
    sorted.map((one) => table.get(one.key)),
    ...(['all', 'marked'] as const).flatMap((which) => [
      read(table.rowsFrom(bound, which)),
      read(table.rowsDescending((one) => one < bound, which)),
    ]),
  ];
  return [
    [table.size, actual],
    [map.size, [sorted, sorted, rest, below, values(rest), values(below)]],
  ] as const;
}

test('a table equals a Map, with any texts and numbers', async (t) => {
  const steps = fc.array(fc.tuple(anyRecord, fc.nat(60)), { maxLength: 150, size: 'max' });
  await fc.assert(
    fc.property(steps, anyKey, (changes, bound) => {
      const [table, map] = [new PackedRecords(), new Map<Key, StoredRecord>()];
      for (const [record, dice] of changes) {
        deepStrictEqual(table.get(record.key), map.get(record.key));
        if (dice === 60) for (const one of [table, map]) one.clear();
        else if (dice < 20) t.is(table.delete(record.key) !== undefined, map.delete(record.key));
        else {
          const { version: stored, value, expires } = record;
          const outline = { key: record.key, version: stored, valueLength: value?.length ?? null, expires };
          deepStrictEqual(table.getOutlineAt(table.set(record.key, record)), outline);
          map.set(record.key, record);
        }
      }
      deepStrictEqual(...readBoth(table, map, bound));
    }),
    { seed: 1, numRuns: 30 },
  );
});

const ORDERS: Record<string, (nth: number) => string> = {
  ascending: (nth) => `key/${100_000 + nth}`,
  descending: (nth) => `key/${200_000 - nth}`,
  scattered: (nth) => `${['', 'tenant/', '\u4e00\u4e01', RESERVED_PREFIX][nth % 4]}${(nth * 7_919) % 10_007}`,
  wide: (nth) => String.fromCharCode(0xf0 + (nth % 37), 0x4e00 + ((nth * 97) % 601), nth),
};
for (const [name, getKey] of Object.entries(ORDERS))
  test(`a table of many blocks equals a Map while it grows and shrinks, with ${name} keys`, async (t) => {
    const [table, map] = [new PackedRecords(), new Map<Key, StoredRecord>()];
    const dice = await fc.sample(fc.noBias(fc.nat(99)), { seed: 2, numRuns: 997 });
    // The share of keys that each round deletes. The last two delete a range, and all.
    for (const [round, share] of [0, 30, 95, 10, 50, 100].entries()) {
      for (let nth = 0; nth < 4_000; nth += 1) {
        const die = dice[(nth + 31 * round) % dice.length] ?? 0;
        const record = createRecord(getKey(nth), nth % 2_000 < 1_200 || die < 5 ? null : 'v'.repeat(die));
        if ((round === 4 ? nth / 40 : die) < share) for (const one of [table, map]) one.delete(record.key);
        else for (const one of [table, map]) one.set(record.key, record);
      }
      const [actual, expected] = readBoth(table, map, getKey(2_000));
      t.true(JSON.stringify(actual) === JSON.stringify(expected), `round ${round}`);
    }
  });

test('an iteration by rows yields each entry that stays once, while others come and go', (t) => {
  const table = new PackedRecords();
  const put = (name: string) => table.set(key(name), createRecord(name, name));
  for (let nth = 0; nth < 600; nth += 1) put(`${nth % 2 === 0 ? 'stays' : 'goes'} ${nth}`);
  const seen: string[] = [];
  for (const one of table.keys()) {
    seen.push(one);
    table.delete(key(`goes ${600 - seen.length}`));
    put(`comes ${seen.length}`);
  }
  t.is(seen.filter((one) => one.startsWith('stays')).length, 300);
  t.is(new Set(seen).size, seen.length);
});

test('memory that deletions free serves values of other sizes', (t) => {
  const table = new PackedRecords();
  const TOTAL_BYTES = 8_000_000;
  for (const length of [1_000, 2_500, 700, 300_000, 9_000]) {
    const names = Array.from({ length: TOTAL_BYTES / length }, (_, nth) => `${length}/${nth}`);
    for (const name of names) table.set(key(name), createRecord(name, 'v'.repeat(length)));
    t.true(table.allocatedBytes < 1.5 * TOTAL_BYTES, `${table.allocatedBytes} with values of ${length}`);
    // A few stay, which would hold on to every page if slots did not move.
    for (const [nth, name] of names.entries()) if (nth % 50 > 0) table.delete(key(name));
  }
  t.true(Math.max(...table.rows()) < TOTAL_BYTES / 700 + 500);
});

test('a walk over the values searches few rows, and reads no tombstone', (t) => {
  const table = new PackedRecords();
  const name = (nth: number) => `queue/a long common start/${100_000 + nth}`;
  for (let nth = 0; nth <= 5_000; nth += 1)
    table.set(key(name(nth)), createRecord(name(nth), nth < 5_000 ? null : ''));
  const { open } = RowStorage.prototype;
  let openCount = 0;
  RowStorage.prototype.open = function (...args) {
    openCount += 1;
    open.apply(this, args);
  };
  const found = [table.has(key(name(2_500))), ...table.rowsFrom(name(1_000), 'marked')];
  RowStorage.prototype.open = open;
  t.deepEqual(found, [true, 5_000]);
  t.true(openCount <= 6, `${openCount}`);
});

test('the finder has nearly all rows, and leaves out only those of a crowded bucket', (t) => {
  const rows = Array.from({ length: 5_000 }, (_, row) => row);
  const countFound = (getHash: (row: number) => number): number => {
    const finder = new RowFinder();
    for (const row of rows) finder.add(getHash(row), row);
    for (const row of rows) if (row % 5 === 0) finder.delete(getHash(row), row);
    const found = rows.filter((row) => finder.find(getHash(row)) === row);
    t.true(found.every((row) => row % 5 > 0));
    return found.length;
  };
  t.true(countFound((row) => hashText(`${row}`, 0)) > 3_800);
  t.is(
    countFound((row) => row << 16),
    6,
  );
});

test('keys with one hash are all found', (t) => {
  // A key of the reserved prefix has the hash of its rest.
  const names = ['', 'a'].flatMap((name) => [name, RESERVED_PREFIX + name]).map(key);
  const table = new PackedRecords();
  for (let nth = 0; nth < 300; nth += 1) table.set(key(`${nth}`), createRecord(`${nth}`, null));
  for (const [index, name] of names.entries()) table.set(name, createRecord(name, `${index}`));
  t.deepEqual(
    names.map((name) => table.get(name)?.value),
    ['0', '1', '2', '3'],
  );
});

test('a long text takes about one byte for a character of Latin-1, and otherwise at most about two', (t) => {
  for (const [part, bytesPerUnit] of [
    ['a', 1],
    ['\xe9', 1],
    ['\ufeff\u4e00', 2],
    ['\ud83d\ude00', 2],
    ['\ud83d', 2],
  ] as const) {
    const table = new PackedRecords();
    const value = part.repeat(400_000 / part.length);
    table.set(key('k'), createRecord('k', value));
    t.true(table.get(key('k'))?.value === value);
    t.true(table.allocatedBytes < 1.15 * bytesPerUnit * value.length, `${table.allocatedBytes}`);
  }
});
