/** Runs one search until its first failure. Its result files decide, since the wording differs between builds. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { readJournal } from '../../src/runner/search/sweep/journal.ts';
import type { GradeReport } from '../../src/tester/grade/report/report.ts';
import { startCounted } from './counted-command.ts';

export type Outcome =
  | { readonly kind: 'failed'; readonly failure: string }
  | { readonly kind: 'missed' }
  | { readonly kind: 'error'; readonly reason: string };

export type TimedOutcome = Outcome & { readonly seconds: number };

interface Search {
  readonly getFlags: (seed: number) => readonly string[];
  /** Takes the path `out/COMMAND/NAME`, and returns nothing while the search is open. */
  readonly readOutcome: (path: string) => Outcome | undefined;
}

const POLL_MS = 200;
/** A search that hangs uses no CPU time, so it needs a limit on real time too. */
const MAX_ELAPSED_MS = 30 * 60_000;

export const SEARCHES: Readonly<Record<string, Search>> = {
  grade: {
    // A long --time would postpone the mixed and aimed rows, which come after a quarter of it.
    getFlags: (seed) => ['--from', `${seed}`],
    readOutcome: (path) => {
      const table = readJson<GradeReport>(join(path, 'grade.json'))?.stores[0];
      if (table?.neverServed) return { kind: 'error', reason: 'the store has never served' };
      const failure = table?.failures.find(({ promised }) => promised);
      if (failure) return { kind: 'failed', failure: `${failure.situation}: ${failure.key}` };
      return table?.verdict === 'passed' ? { kind: 'missed' } : undefined;
    },
  },
  sweep: {
    getFlags: (seed) => ['--seeds', `${seed}..${seed + 9999}`],
    readOutcome: (path) => {
      for (const [kind, failure, seeds] of readJournal(path)?.results.flatMap(({ failures }) => failures) ??
        []) {
        if (kind === 'broken') return { kind: 'failed', failure: `seed ${seeds[0]}: ${failure}` };
        if (kind === 'crashed') return { kind: 'error', reason: `seed ${seeds[0]}: ${failure}` };
      }
      return undefined;
    },
  },
  explore: {
    getFlags: (seed) => ['--seed', `${seed}`, '--time', '24h'],
    readOutcome: (path) => {
      const finding = readJson<{ findings: readonly { key: string }[] }>(`${path}.json`)?.findings[0];
      return finding && { kind: 'failed', failure: finding.key };
    },
  },
};

/** The folder of `file` must have no results of an earlier search. */
export async function timeSearch(
  application: string,
  search: string,
  file: string,
  seed: number,
  capSeconds: number,
): Promise<TimedOutcome> {
  const { getFlags, readOutcome } = SEARCHES[search] as Search;
  const path = join(dirname(file), 'out', search, basename(file, '.yaml'));
  const command = [application, search, basename(file), '--workers', '1', ...getFlags(seed)];
  const lines: string[] = [];
  const { readSeconds, ended, stop } = startCounted(dirname(file), command, (line) => lines.push(line));
  const deadline = performance.now() + MAX_ELAPSED_MS;
  let hasEnded = false;
  try {
    while (!hasEnded && performance.now() < deadline) {
      hasEnded = await Promise.race([ended.then(() => true), setTimeout(POLL_MS, false)]);
      const [outcome, seconds] = [readOutcome(path), readSeconds()];
      if (outcome?.kind !== 'error' && seconds > capSeconds) return { kind: 'missed', seconds };
      if (outcome) return { ...outcome, seconds };
    }
    return {
      kind: 'error',
      reason: `it has neither passed nor failed:\n${lines.join('\n')}`,
      seconds: readSeconds(),
    };
  } finally {
    if (!hasEnded) stop();
    await ended;
  }
}

/** Returns nothing for a file that is missing, or is being rewritten. */
function readJson<Content>(file: string): Content | undefined {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return text.endsWith('\n}\n') ? JSON.parse(text) : undefined;
}
