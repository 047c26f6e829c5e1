import { writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { type Batch, encodeBatch, readBatches } from '../../../../src/cluster/server/storage/batch.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';

async function read(t: ExecutionContext, bytes: Buffer, windowBytes?: number) {
  const path = join(temporaryFolder(t), 'batches');
  writeFileSync(path, bytes);
  const file = await open(path);
  const batches: Batch[] = [];
  const reading = readBatches(file, 0, windowBytes);
  let next = await reading.next();
  for (; next.done !== true; next = await reading.next()) batches.push(next.value);
  await file.close();
  return { firsts: batches.map(({ firstIndex }) => firstIndex), isTorn: next.value, batches };
}

const BATCHES = Array.from({ length: 30 }, (_, index) => ({
  firstIndex: index * 2,
  entries: [createPut(index * 2), createPut(index * 2 + 1, JSON.stringify('x'.repeat(index * 20)))],
}));
const whole = Buffer.concat([...BATCHES.map((batch) => encodeBatch(batch)), Buffer.alloc(500)]);

test('batches are read alike through windows of any size, even smaller than a batch', async (t) => {
  for (const windowBytes of [1, 17, 64, 333, undefined]) {
    const { batches, isTorn } = await read(t, whole, windowBytes);
    t.deepEqual(batches, BATCHES);
    t.false(isTorn);
  }
});

test('a corrupt batch is skipped, and later ones are read, through windows of any size', async (t) => {
  const rotten = Buffer.from(whole);
  const place = encodeBatch({ firstIndex: 0, entries: BATCHES[0]?.entries ?? [] }).length;
  // A corrupt length of the second batch, far beyond its end.
  rotten.writeUInt32LE(whole.length - place - 8, place + 4);
  for (const windowBytes of [17, 333, undefined]) {
    const { firsts, isTorn } = await read(t, rotten, windowBytes);
    t.deepEqual(firsts, [0, ...BATCHES.slice(2).map(({ firstIndex }) => firstIndex)]);
    t.false(isTorn);
  }
});

test('an incomplete batch at the end is told apart from the zeros of an extended file', async (t) => {
  const cut = Buffer.concat([
    whole,
    encodeBatch({ firstIndex: 60, entries: [createPut(60)] }).subarray(0, 20),
  ]);
  for (const windowBytes of [17, undefined])
    t.like(await read(t, cut, windowBytes), { isTorn: true, batches: { length: BATCHES.length } });
});
