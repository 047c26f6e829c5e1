/**
 * Decides whether a sweep resumes or starts over, and with which seeds, from the files in its folder: the
 * journal, to which results are appended, and the summary, which marks a sweep that has ended.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { unlessThrown } from '../../../base/lib/attempt.ts';
import { makeFolder } from '../../../base/os/make-folder.ts';
import { describeSystemError, isSystemError } from '../../../base/os/system-error.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import type { Testcase } from '../../open/testcase.ts';
import { formatHash } from '../../run/failure-identity.ts';
import { defaultSeeds } from './bounds.ts';
import { hashProgram, identifyProcessor } from './build.ts';
import { CHART_FILE, SEEDS_FILE, TABLE_FILE } from './fact-tally.ts';
import type { JournalHeader, StoredJournal } from './journal.ts';
import { Journal, JournalError, journalPath, readJournal } from './journal.ts';
import type { SeedRange } from './seed-range.ts';

const JOURNAL_FORMAT_VERSION = 1;

/** Returns the path of the summary, which is written next to the journal. */
export function summaryPath(folder: string): string {
  return join(folder, 'summary.json');
}

/** Reads the journal for --resume, if there is one. Throws a `UserError` if it is unreadable or invalid. */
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

/** Creates the journal's header, and throws a `UserError` if `previous` is from a different sweep. */
export function createHeader(
  { seeds, timeLimitMs }: { readonly seeds: SeedRange | undefined; readonly timeLimitMs: number | undefined },
  loadedTestcases: readonly Testcase[],
  previous: StoredJournal | undefined,
): JournalHeader {
  const defaultRange = previous?.header.seeds ?? defaultSeeds(timeLimitMs);
  const testcases = loadedTestcases.map(({ source: { program, ...source } }) =>
    // The results of an own node before and after an edit must not be mixed.
    source.protocol === undefined ? source : { ...source, code: formatHash(program ?? '') },
  );
  const header: JournalHeader = {
    journal: JOURNAL_FORMAT_VERSION,
    program: hashProgram(),
    ...identifyProcessor(loadedTestcases.map(({ build, seed }) => build(seed))),
    testcases,
    seeds: seeds ?? defaultRange,
  };
  if (previous !== undefined) requireSameSweep(previous.header, header);
  return header;
}

/** Prepares the folder for a sweep that starts or resumes, and opens its journal for appending. */
export function openJournal(
  folder: string,
  header: JournalHeader,
  resumed: StoredJournal | undefined,
): Journal {
  makeFolder(folder);
  // A summary may mark the sweep as ended, so remove the one from an earlier sweep.
  rmSync(summaryPath(folder), { force: true });
  for (const name of [TABLE_FILE, SEEDS_FILE, CHART_FILE]) rmSync(join(folder, name), { force: true });
  return resumed === undefined ? Journal.create(folder, header) : Journal.resume(folder, resumed, header);
}

/** Reads the folder's journal. Returns `undefined` if it is missing or invalid. */
export function readJournalIfValid(folder: string): StoredJournal | undefined {
  return unlessThrown(JournalError, () => readJournal(folder));
}

/** Throws a `UserError` if the folder holds an interrupted sweep, which could still be resumed. */
export function requireNoInterruptedSweep(folder: string, header: JournalHeader): void {
  // Check the summary first, since a finished sweep's journal may be large.
  const previous = isFinished(folder) ? undefined : readJournalIfValid(folder);
  const isResumable =
    previous !== undefined &&
    previous.results.length > 0 &&
    describeMismatch(previous.header, header) === undefined;
  if (!isResumable) return;
  const path = journalPath(folder);
  throw badInput(
    `${path}: belongs to an interrupted sweep; continue it with --resume, choose another folder with --out, or delete the file`,
  );
}

/** Whether the sweep in the folder completed all its runs or reached its time limit. */
function isFinished(folder: string): boolean {
  const path = summaryPath(folder);
  // Searched instead of parsed, so that a truncated file is no error.
  return existsSync(path) && /"ended": "(finished|time)"/.test(readFileSync(path, 'utf8'));
}

/** Returns why a journal is incompatible with the current sweep, or `undefined` if it is compatible. */
function describeMismatch(previous: JournalHeader, current: JournalHeader): string | undefined {
  if (previous.journal !== current.journal || previous.program !== current.program)
    return 'was written by another version of this program';
  if (JSON.stringify(previous.testcases) !== JSON.stringify(current.testcases))
    return 'belongs to other testcases, or they have changed';
  if (previous.processor !== current.processor) return 'was written on another kind of processor';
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
