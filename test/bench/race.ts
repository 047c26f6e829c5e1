/** `orrery race` with one worker, beside release 0.3.0. It needs `perf`, since `time` misses traced processes. */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildReleased } from '../store/server/build-released.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { startCounted } from './counted-command.ts';
import type { Figure } from './measure.ts';
import { installMarket } from './snapshots.ts';

const OURS = join(repositoryRoot, 'Application');

export async function benchRace(): Promise<readonly Figure[]> {
  const folder = installMarket();
  const released = join(buildReleased('0.3.0', true), '../../Application');
  const market = (program: string, ...flags: string[]) =>
    search(folder, program, ['flow.yaml', ...flags], 'race DELETE /orders/? orders');
  const accounts = (program: string) => search(folder, program, ['accounts.yaml'], 'race POST /users users');
  const shelves = (count: number, rows: number) => {
    const app = { command: 'node shelves.js', port: 80, after: 'db', env: { ROWS: rows } };
    const clients = { user: { command: `sh shelves.sh ${count}` } };
    writeFileSync(
      join(folder, 'shelves.yaml'),
      JSON.stringify({ services: { db: { use: 'postgres' }, app }, clients }),
    );
    return search(folder, OURS, ['shelves.yaml', '--quick'], 'passed:');
  };
  // Each build fills its cache of databases once.
  for (const program of [released, OURS]) execFileSync(program, ['accounts.yaml'], { cwd: folder });
  const [old, whole, quick] = [await market(released), await market(OURS), await market(OURS, '--quick')];
  const [oldAccounts, newAccounts] = [await accounts(released), await accounts(OURS)];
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
    seconds('bcryptjs and a watcher', newAccounts.all),
    ratio('first finding, of 0.3.0', whole.first / old.first, 1 / 3),
    ratio('--quick, of the whole search of 0.3.0', quick.all / old.all, 1 / 3),
    ratio('whole search, of 0.3.0', whole.all / old.all, 1),
    ratio('a run, of 0.3.0', whole.all / whole.runCount / (old.all / old.runCount), 0.5),
    ratio('bcryptjs and a watcher, of 0.3.0', newAccounts.all / oldAccounts.all, 1),
    ratio('100 000 untouched rows, of 100', large.all / small.all, 1.3),
    ratio(
      'a schedule with 120 requests, of one with 12',
      long.all / long.scheduleCount / (small.all / small.scheduleCount),
      1.5,
    ),
  ];
}

/** Returns the CPU seconds of all processes: in all, and until the first finding. */
async function search(cwd: string, program: string, words: readonly string[], expected: string) {
  const command = [program, 'race', ...words, '--workers', '1', '--time', '1h'];
  let [text, first] = ['', Infinity];
  const { readSeconds, ended } = startCounted(cwd, command, (line) => {
    if (line.startsWith('RACE')) first = Math.min(first, readSeconds());
    text += `${line}\n`;
  });
  await ended;
  if (!text.includes(expected) || /for lack of time|accept the key/.test(text))
    throw new Error(`the search is incomplete, or has missed the bug:\n${text}`);
  const [runCount, scheduleCount] = [
    Number(/ in (\d+) runs/.exec(text)?.[1]),
    Number(/(\d+) of \d+ schedules/.exec(text)?.[1]),
  ];
  return { all: readSeconds(), first, runCount, scheduleCount };
}
