import { must } from '../../lib/assert.ts';
import type { SweepReport } from '../../report/sweep-result.ts';
import { combineDigests } from '../../sweep/summary.ts';
import type { SweepSummary } from '../../sweep/sweep.ts';
import { DEFAULT_OUT } from '../commands/flags.ts';
import { applicationCommand } from '../home.ts';
import { quote, quotePath } from '../quote.ts';
import { formatRunCommand } from '../testcase/run-command.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { testcaseName } from '../testcase/testcase-name.ts';
import { version } from '../version.ts';
import type { SweepFlags } from './flags.ts';
import { formatPasswordNote, maskPassword } from './redis.ts';
import { isUnlimited } from './resume.ts';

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

export function createSweepReport(summary: SweepSummary, loaded: readonly Testcase[]): SweepReport {
  const { seeds, ended, left } = summary;
  const testcases = summary.testcases.map((tally, number) => {
    const { file, name } = must(loaded[number], `testcase ${number}`);
    const again = (seed: number): string => formatRunCommand(file, seed);
    return { testcase: name, file, ...tally, again };
  });
  return {
    version,
    seeds,
    ended,
    testcases,
    left: isUnlimited(seeds) ? undefined : left,
    verdict: summarizeVerdict(summary),
    digest: combineDigests(summary.testcases),
  };
}

/** The worst verdict of all runs. A sweep that was stopped, or whose claims were vacuous, is undecided at best. */
function summarizeVerdict({ testcases, ended }: SweepSummary): SweepReport['verdict'] {
  if (testcases.some(({ crashed }) => crashed > 0)) return 'crashed';
  if (testcases.some(({ broken }) => broken > 0)) return 'broken';
  if (
    testcases.some(
      (testcase) => testcase.undecided > 0 || testcase.runs === 0 || testcase.unjudged.length > 0,
    )
  )
    return 'undecided';
  return ended === 'stopped' ? 'undecided' : 'holds';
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
