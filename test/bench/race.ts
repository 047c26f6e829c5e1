/** `orrery race` with one worker. It needs `perf`, since `time` misses traced processes. */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';
import { startCounted } from './counted-command.ts';
import type { Figure } from './measure.ts';
import { installMarket } from './snapshots.ts';

const OURS = join(repositoryRoot, 'Application');

export async function benchRace(): Promise<readonly Figure[]> {
  const folder = installMarket();
  const market = (...flags: string[]) =>
    search(folder, ['flow.yaml', ...flags], 'race DELETE /orders/? orders');
  const shelves = (count: number, rows: number) => {
    const app = { command: 'node shelves.js', port: 80, after: 'db', env: { ROWS: rows } };
    const clients = { user: { command: `sh shelves.sh ${count}` } };
    writeFileSync(
      join(folder, 'shelves.yaml'),
      JSON.stringify({ services: { db: { use: 'postgres' }, app }, clients }),
    );
    return search(folder, ['shelves.yaml', '--quick'], 'passed:');
  };
  // Fills the cache of databases.
  execFileSync(OURS, ['accounts.yaml'], { cwd: folder });
  const [whole, quick] = [await market(), await market('--quick')];
  const accounts = await search(folder, ['accounts.yaml'], 'race POST /users users');
  const [small, large, long] = [await shelves(3, 100), await shelves(3, 100_000), await shelves(30, 100)];
  const ratio = (what: string, value: number, bar: number): Figure => ({
    what: `race: ${what}`,
    value,
    unit: '×',
    bar,
  });
  const seconds = (what: string, value: number): Figure => ({
    what: `race: CPU time, ${what}`,
    value,
    unit: 's',
  });
  return [
    seconds('market, first finding', whole.first),
    seconds('market, --quick', quick.all),
    seconds('market, whole search', whole.all),
    seconds('bcryptjs and a watcher', accounts.all),
    ratio('100 000 untouched rows, of 100', large.all / small.all, 1.3),
    ratio(
      'a schedule with 120 requests, of one with 12',
      long.all / long.scheduleCount / (small.all / small.scheduleCount),
      1.5,
    ),
  ];
}

/** Returns the CPU seconds of all processes: in all, and until the first finding. */
async function search(cwd: string, words: readonly string[], expected: string) {
  const command = [OURS, 'race', ...words, '--workers', '1', '--time', '1h'];
  let [text, first] = ['', Infinity];
  const { readSeconds, ended } = startCounted(cwd, command, (line) => {
    if (line.startsWith('RACE')) first = Math.min(first, readSeconds());
    text += `${line}\n`;
  });
  await ended;
  if (!text.includes(expected) || /for lack of time|accept the key/.test(text))
    throw new Error(`the search is incomplete, or has missed the bug:\n${text}`);
  const scheduleCount = Number(/(\d+) of \d+ schedules/.exec(text)?.[1]);
  return { all: readSeconds(), first, scheduleCount };
}
