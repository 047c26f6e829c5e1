/** Grades logs whose names do not show their testcase, by guessing it from their content. */
import { SUBJECTS } from '../../check/points/subject.ts';
import { list } from '../../lib/words.ts';
import type { LoggedRun } from '../../trace/classic/run-finder.ts';
import { RunFinder } from '../../trace/classic/run-finder.ts';
import { UserError } from '../user-error.ts';
import type { CourseLog } from './course-table.ts';
import type { GradingRules } from './grade-course.ts';
import { judgeCourseLog } from './grade-course.ts';
import { notALogError, withoutPosition } from './judge-log.ts';
import { readLogFile } from './read-log-file.ts';

/** A run in a log whose name holds no testcase. */
export interface UnnamedRun {
  readonly log: string;
  /** The path of the log below the folder of the course, for remarks. */
  readonly name: string;
  /** Undefined if the log cannot be read. */
  readonly run?: LoggedRun;
  /** The possible testcases, judged by the content; empty if it is not conclusive. */
  readonly testcases: readonly string[];
  /** The message for a student whose log does not show its testcase. */
  readonly mistake: string;
}

/** @returns none for a text file that is not a log */
export function findRuns(log: string, name: string): readonly UnnamedRun[] {
  const mistake = `the records in ${name} show no testcase; name each log after its testcase, as read.log`;
  try {
    const runs = readLogFile(log, (feedLog) => {
      const finder = new RunFinder();
      feedLog((chunk) => finder.feed(chunk));
      return finder.end();
    });
    if (runs.length === 0) throw notALogError(log);
    return runs.map((run) => ({ log, name, run, testcases: guessTestcases(run), mistake }));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return /\.txt$/i.test(log)
      ? []
      : [{ log, name, testcases: [], mistake: `in ${name}: ${withoutPosition(error.message, log)}` }];
  }
}

/** Guesses the testcases of a run. All those of the store begin with creates, and a log does not show packet loss. */
function guessTestcases({ verbs, failed }: LoggedRun): readonly string[] {
  const afterCreates = [...verbs].filter((verb) => verb !== 'create');
  if (afterCreates.length > 0) return afterCreates.length === 1 ? afterCreates : [];
  if (verbs.size > 0) return ['create'];
  if (failed.size === 0) return [];
  return failed.size === 1 ? ['singlefailure', 'msgdropsinglefailure'] : ['multifailure'];
}

/** The possible testcases of several runs, in their usual order. */
export function listPossibleTestcases(runs: readonly UnnamedRun[]): readonly string[] {
  return Object.keys(SUBJECTS).filter((testcase) =>
    runs.some(({ testcases }) => testcases.includes(testcase)),
  );
}

/**
 * Grades a testcase of a student whose logs are not named after it.
 * @param runs all runs of the student
 * @param assigned the testcases of the course
 * @returns none if each run belongs to another testcase
 */
export function judgeUnnamed(
  gradedTestcase: string,
  runs: readonly UnnamedRun[],
  assigned: readonly string[],
  rules: GradingRules,
): readonly CourseLog[] {
  const matchingRuns = runs.filter(({ testcases }) => testcases.includes(gradedTestcase));
  const [firstRun] = matchingRuns;
  if (firstRun === undefined) {
    const inconclusive = runs.find(({ testcases }) => testcases.length === 0);
    return inconclusive === undefined
      ? []
      : [{ log: inconclusive.log, as: gradedTestcase, mistake: inconclusive.mistake }];
  }
  const { log, name } = firstRun;
  const testcases = firstRun.testcases.filter((testcase) => assigned.includes(testcase));
  const judged = matchingRuns.flatMap(
    (candidate) => judgeCourseLog(candidate.log, gradedTestcase, rules, candidate.run) ?? [],
  );
  // All assignments of these runs to testcases give the same points.
  if (matchingRuns.length === testcases.length && new Set(judged.map(earnedPoints)).size === 1)
    return judged.slice(0, 1);
  if (testcases.length > 1)
    return [
      {
        log,
        as: gradedTestcase,
        mistake: `a run in ${name} may be of ${testcases.join(' or ')}; name each log after its testcase`,
      },
    ];
  const names = [...new Set(matchingRuns.map((candidate) => candidate.name))];
  return [
    {
      log,
      as: gradedTestcase,
      mistake: `${matchingRuns.length} runs of ${gradedTestcase} in ${list(names)}; keep one`,
    },
  ];
}

function earnedPoints(log: CourseLog): number | undefined {
  return 'mistake' in log ? undefined : log.points.earned;
}
