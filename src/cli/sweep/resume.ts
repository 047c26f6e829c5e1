/** Decides whether a sweep continues the journal in its folder or starts a new one, and with which seeds. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MAX_SEED } from '../../lib/random.ts';
import type { JournalHeader, StoredJournal } from '../../sweep/journal.ts';
import { JournalError, journalPath, readJournal } from '../../sweep/journal.ts';
import type { SeedRange } from '../../sweep/seed-range.ts';
import { describeSystemError, isSystemError } from '../system-error.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { badInput, badUsage } from '../user-error.ts';
import { hashProgram } from './build.ts';

/** The seeds for each testcase without --seeds and --time. */
const DEFAULT_SEEDS: SeedRange = { from: 1, to: 1_000 };
const UNLIMITED_SEEDS: SeedRange = { from: 1, to: MAX_SEED };

/** The seeds of a sweep without --seeds. With a time limit, it runs as many as fit. */
export function defaultSeeds(timeMs: number | undefined): SeedRange {
  return timeMs === undefined ? DEFAULT_SEEDS : UNLIMITED_SEEDS;
}

/** The summary always belongs to the journal in the same folder. */
export function summaryPath(folder: string): string {
  return join(folder, 'summary.json');
}

/** Whether only the time limit ends the sweep. */
export function isUnlimited({ to }: SeedRange): boolean {
  return to === MAX_SEED;
}

/** Reads the journal that --resume continues, if there is one. @throws UserError if it cannot be read */
export function readJournalToResume(folder: string): StoredJournal | undefined {
  try {
    return readJournal(folder);
  } catch (error) {
    if (error instanceof JournalError) throw badInput(`${error.message}; start a new sweep without --resume`);
    if (isSystemError(error))
      throw badInput(`${folder}: ${describeSystemError(error)}; allowed: the journal of a sweep`);
    throw error;
  }
}

/**
 * Creates the header of the journal of this sweep.
 * @throws UserError if the journal to resume belongs to another sweep, since its results would be wrong here
 */
export function createHeader(
  { seeds, timeMs }: { readonly seeds: SeedRange | undefined; readonly timeMs: number | undefined },
  loaded: readonly Testcase[],
  previous: StoredJournal | undefined,
): JournalHeader {
  const defaultRange = previous?.header.seeds ?? defaultSeeds(timeMs);
  const testcases = loaded.map(({ source: { file, text } }) => ({ file, text }));
  const header: JournalHeader = {
    journal: 1,
    program: hashProgram(),
    testcases,
    seeds: seeds ?? defaultRange,
  };
  if (previous !== undefined) requireSameSweep(previous.header, header);
  return header;
}

/** Reads the journal of a folder; an invalid one counts as missing. */
export function readJournalIfValid(folder: string): StoredJournal | undefined {
  try {
    return readJournal(folder);
  } catch (error) {
    if (error instanceof JournalError) return undefined;
    throw error;
  }
}

/**
 * Refuses to replace the results of an interrupted sweep that can be resumed.
 * @throws UserError
 */
export function requireNoInterruptedSweep(folder: string, header: JournalHeader): void {
  // The journal of a finished sweep is not read, since it may be long.
  const previous = isFinished(folder) ? undefined : readJournalIfValid(folder);
  if (
    previous === undefined ||
    previous.results.length === 0 ||
    describeMismatch(previous.header, header) !== undefined
  )
    return;
  const path = journalPath(folder);
  throw badInput(
    `${path}: belongs to an interrupted sweep; continue it with --resume, choose another folder with --out, or delete the file`,
  );
}

/** Whether the sweep in the folder did all its runs or reached its time limit. The summary is written last. */
function isFinished(folder: string): boolean {
  const path = summaryPath(folder);
  return existsSync(path) && /"ended": "(finished|time)"/.test(readFileSync(path, 'utf8'));
}

/** @returns why a journal belongs to another sweep, or undefined if it does not */
function describeMismatch(previous: JournalHeader, current: JournalHeader): string | undefined {
  if (previous.journal !== current.journal || previous.program !== current.program)
    return 'was written by another version of this program';
  if (JSON.stringify(previous.testcases) !== JSON.stringify(current.testcases))
    return 'belongs to other testcases, or they have changed';
  return undefined;
}

function requireSameSweep(previous: JournalHeader, current: JournalHeader): void {
  const difference = describeMismatch(previous, current);
  if (difference !== undefined)
    throw badInput(`the journal ${difference}; start a new sweep without --resume`);
  const { from, to } = previous.seeds;
  if (current.seeds.from > from || current.seeds.to < to)
    throw badUsage(
      `--seeds excludes seeds of the journal; allowed: ${from}..${to} or a larger range, or no --seeds`,
    );
}
