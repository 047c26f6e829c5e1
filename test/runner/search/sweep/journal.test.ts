import { appendFileSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { BatchTally } from '../../../../src/runner/search/sweep/batch.ts';
import {
  Journal,
  type JournalHeader,
  journalPath,
  readJournal,
} from '../../../../src/runner/search/sweep/journal.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { seedsOf, sweepScripted, upTo } from './scripted-sweep.ts';

const HEAD: JournalHeader = { journal: 1, program: 'p', testcases: [], seeds: { from: 1, to: 40 } };

function resultOf(from: number, to: number) {
  const tally = new BatchTally(0, from);
  for (let seed = from; seed <= to; seed += 1) {
    const digest = (seed * 7919).toString(16).padStart(16, '0');
    tally.add(
      seed === 7
        ? { verdict: 'broken', failures: ['scripted: odd seed'], vacuous: [], digest }
        : { verdict: 'passed', failures: [], vacuous: [], digest },
    );
  }
  return tally.result();
}

test('a journal is read back as it was written', (t) => {
  const folder = temporaryFolder(t);
  const journal = Journal.create(folder, HEAD);
  journal.add(resultOf(1, 10));
  journal.add(resultOf(11, 12));
  journal.close();
  const past = readJournal(folder);
  t.deepEqual(past?.header, HEAD);
  t.deepEqual(past?.results, [resultOf(1, 10), resultOf(11, 12)]);
});

test('a journal that was cut off at any byte loses no seed and counts none twice', async (t) => {
  const folder = temporaryFolder(t);
  const journal = Journal.create(folder, HEAD);
  for (const [from, to] of [
    [5, 9],
    [1, 4],
    [20, 31],
  ] as const)
    journal.add(resultOf(from, to));
  journal.close();
  const text = readFileSync(journalPath(folder), 'utf8');
  for (let length = text.length; length >= 0; length -= 11) {
    truncateSync(journalPath(folder), length);
    const whole = text.slice(0, length).split('\n').length - 1;
    const past = readJournal(folder);
    t.is(past?.results.length ?? -1, whole - 1, `${length} bytes`);
    if (past === undefined) continue;
    Journal.resume(folder, past, HEAD).close();
    t.deepEqual(readJournal(folder), past, 'the incomplete line is gone');
    writeFileSync(journalPath(folder), text.slice(0, length));
  }
  const results = [resultOf(5, 9), resultOf(1, 4), resultOf(20, 31)];
  const { summary, results: more } = await sweepScripted([{ failAt: [7] }], { past: results, workers: 1 });
  t.deepEqual(seedsOf([...results, ...more]), upTo(40));
  t.deepEqual(summary, (await sweepScripted([{ failAt: [7] }], { workers: 1 })).summary);
});

test('a seed that two sweeps wrote into one journal counts once', async (t) => {
  const past = [resultOf(1, 10), resultOf(6, 20), resultOf(15, 18), resultOf(15, 18)];
  const { summary } = await sweepScripted([{ failAt: [7] }], { past, workers: 1 });
  t.deepEqual(summary, (await sweepScripted([{ failAt: [7] }], { workers: 1 })).summary);
});

test('a new journal keeps the existing one under another name', (t) => {
  const folder = temporaryFolder(t);
  Journal.create(folder, HEAD).close();
  const before = readFileSync(journalPath(folder), 'utf8');
  Journal.create(folder, { ...HEAD, seeds: { from: 1, to: 2 } }).close();
  t.is(readFileSync(join(folder, 'journal.earlier.ndjson'), 'utf8'), before);
  t.deepEqual(readJournal(folder)?.header.seeds, { from: 1, to: 2 });
});

test('a journal that is resumed with more seeds records them', (t) => {
  const folder = temporaryFolder(t);
  Journal.create(folder, HEAD).close();
  const past = readJournal(folder);
  if (past === undefined) return t.fail();
  const more = { ...HEAD, seeds: { from: 1, to: 80 } };
  Journal.resume(folder, past, more).close();
  t.deepEqual(readJournal(folder)?.header, more);
});

test('an invalid line is reported with its number', (t) => {
  const folder = temporaryFolder(t);
  Journal.create(folder, HEAD).close();
  appendFileSync(journalPath(folder), '{"odd":1}\n');
  t.throws(() => readJournal(folder), { name: 'JournalError', message: /journal\.ndjson:2: not a line/ });
  writeFileSync(journalPath(folder), '');
  t.is(readJournal(folder), undefined);
});
