/** The flags of a sweep, and what follows from them: its name, and the commands that join and resume it. */
import type { SeedRange } from '../../sweep/seed-range.ts';
import { DEFAULT_OUT } from '../commands/flags.ts';
import { applicationCommand } from '../home.ts';
import { quote, quotePath } from '../quote.ts';
import { testcaseName } from '../testcase/testcase-name.ts';
import { formatPasswordNote, maskPassword } from './redis.ts';

export interface SweepFlags {
  /** Testcase files and folders of them, as typed. */
  readonly paths: readonly string[];
  /** undefined: those of the journal, or `defaultSeeds`. */
  readonly seeds: SeedRange | undefined;
  /** URL of Redis, to run on other machines; undefined: on this one. */
  readonly queue: string | undefined;
  /** Number of worker processes on this machine. */
  readonly workers: number;
  /** Time limit of the whole sweep. */
  readonly timeMs: number | undefined;
  /** Timeout of a single run. */
  readonly runTimeoutMs: number;
  readonly out: string;
  readonly resume: boolean;
  readonly shrink: boolean;
  readonly json: boolean;
  readonly junit: string | undefined;
  readonly colour: boolean | undefined;
}

/** Limits for names of folders. */
const MAX_NAMES = 3;

const MAX_NAME_LENGTH = 60;

/** The name of a sweep, and of its folder in `out/sweep/`, from its testcases. */
export function formatSweepName(paths: readonly string[]): string {
  const names = paths
    .slice(0, MAX_NAMES)
    .map((path) => testcaseName(path).replaceAll('/', '-').slice(0, MAX_NAME_LENGTH));
  const omitted = paths.length - names.length;
  return [...names, ...(omitted > 0 ? [`${omitted}-more`] : [])].join('+');
}

/** The command that lets another machine work for a sweep. */
export function formatWorkerCommand({ queue = '' }: SweepFlags): string {
  return `${applicationCommand()} worker --queue ${quote(maskPassword(queue))}${formatPasswordNote(queue)}`;
}

/** The command that resumes a sweep. */
export function formatResumeCommand(flags: SweepFlags): string {
  const { paths, queue, workers, timeMs, out, junit, json, seeds } = flags;
  const command = [
    applicationCommand(),
    'sweep',
    ...paths.map(quotePath),
    ...(seeds === undefined ? [] : ['--seeds', `${seeds.from}..${seeds.to}`]),
    ...(timeMs === undefined ? [] : ['--time', `${Math.ceil(timeMs / 1_000)}s`]),
    ...(queue === undefined ? ['--workers', `${workers}`] : ['--queue', quote(maskPassword(queue))]),
    ...(out === DEFAULT_OUT ? [] : ['--out', quote(out)]),
    ...(json ? ['--json'] : []),
    ...(junit === undefined ? [] : ['--junit', quote(junit)]),
    '--resume',
  ].join(' ');
  return queue === undefined ? command : command + formatPasswordNote(queue);
}
