/** The flags of `sweep`, and what follows from them: its name, and the commands to join or resume it. */

import { applicationCommand } from '../../base/os/home.ts';
import { quote, quotePath } from '../../base/os/quote.ts';
import { testcaseName } from '../../runner/open/testcase-name.ts';
import type { SeedRange } from '../../runner/sweep/seed-range.ts';
import { DEFAULT_OUT, DEFAULT_RUN_TIMEOUT } from '../flags.ts';
import { parseDuration } from '../parse-number.ts';
import { formatPasswordNote, maskPassword } from './redis.ts';

export interface SweepFlags {
  /** Testcase files and folders, as given on the command line. */
  readonly paths: readonly string[];
  /** If `undefined`, taken from the resumed journal or from `defaultSeeds`. */
  readonly seeds: SeedRange | undefined;
  /** Redis URL for distributing the runs to other machines. If `undefined`, they run locally. */
  readonly queueUrl: string | undefined;
  /** Number of worker processes on this machine. */
  readonly workers: number;
  /** Time limit for the whole sweep. */
  readonly timeLimitMs: number | undefined;
  /** Time limit for a single run. */
  readonly runTimeoutMs: number;
  readonly outFolder: string;
  readonly resume: boolean;
  readonly shrink: boolean;
  readonly json: boolean;
  /** Path of the JUnit XML report to write, if any. */
  readonly junit: string | undefined;
  readonly color: boolean | undefined;
}

/** How many testcase names go into a sweep's name, and how long each may be. */
const MAX_NAMES = 3;
const MAX_NAME_LENGTH = 60;

/** Derives the sweep's name, such as `read+quorum+2-more`, which is also its folder in `out/sweep/`. */
export function formatSweepName(paths: readonly string[]): string {
  const names = paths
    .slice(0, MAX_NAMES)
    .map((path) => testcaseName(path).replaceAll('/', '-').slice(0, MAX_NAME_LENGTH));
  const omittedCount = paths.length - names.length;
  return [...names, ...(omittedCount > 0 ? [`${omittedCount}-more`] : [])].join('+');
}

/** Formats the command that joins another machine to the sweep. */
export function formatWorkerCommand({ queueUrl = '' }: SweepFlags): string {
  return `${applicationCommand()} worker --queue ${quote(maskPassword(queueUrl))}${formatPasswordNote(queueUrl)}`;
}

/** Formats the command that resumes the sweep with the same settings. */
export function formatResumeCommand(flags: SweepFlags): string {
  const {
    paths,
    queueUrl,
    workers,
    timeLimitMs,
    runTimeoutMs,
    shrink,
    outFolder,
    junit,
    json,
    seeds,
    color,
  } = flags;
  const hasDefaultTimeout = runTimeoutMs === parseDuration(DEFAULT_RUN_TIMEOUT, '--patience');
  // Must match the default of `--shrink` in `commands/sweep.ts`: on only with `--queue`.
  const shrinksByDefault = queueUrl !== undefined;
  const command = [
    applicationCommand(),
    'sweep',
    ...paths.map(quotePath),
    ...(seeds === undefined ? [] : ['--seeds', `${seeds.from}..${seeds.to}`]),
    ...(timeLimitMs === undefined ? [] : ['--time', formatExactDuration(timeLimitMs)]),
    ...(queueUrl === undefined ? ['--workers', `${workers}`] : ['--queue', quote(maskPassword(queueUrl))]),
    ...(hasDefaultTimeout ? [] : ['--patience', formatExactDuration(runTimeoutMs)]),
    ...(shrink === shrinksByDefault ? [] : [shrink ? '--shrink' : '--no-shrink']),
    ...(outFolder === DEFAULT_OUT ? [] : ['--out', quote(outFolder)]),
    ...(json ? ['--json'] : []),
    ...(junit === undefined ? [] : ['--junit', quote(junit)]),
    ...(color === undefined ? [] : [color ? '--color' : '--no-color']),
    '--resume',
  ].join(' ');
  return queueUrl === undefined ? command : command + formatPasswordNote(queueUrl);
}

/** The inverse of `parseDuration`. */
function formatExactDuration(durationMs: number): string {
  return durationMs % 1_000 === 0 ? `${durationMs / 1_000}s` : `${durationMs}ms`;
}
