/** Grades student logs whose paths do not name a testcase, by guessing the testcase from their content. */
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

/** One run in a log whose path names no testcase. A log may contain several runs. */
export interface UnnamedRun {
  /** The path of the log. */
  readonly log: string;
  /** The path relative to the course folder, for remarks. */
  readonly name: string;
  /** Undefined if the log cannot be read. */
  readonly run?: LoggedRun;
  /** The testcases that the content is consistent with. Empty if it is inconclusive. */
  readonly testcases: readonly string[];
  /** The message for the student if `testcases` is empty. */
  readonly errorMessage: string;
}

/**
 * Splits a log into runs, and guesses the testcase of each. Returns none for a `.txt` file that is not a log.
 */
export function findRuns(log: string, name: string): readonly UnnamedRun[] {
  const errorMessage = `the records in ${name} show no testcase; name each log after its testcase, as read.log`;
  try {
    const runs = readLogFile(log, (feedLog) => {
      const finder = new RunFinder();
      feedLog((chunk) => finder.feed(chunk));
      return finder.end();
    });
    if (runs.length === 0) throw notALogError(log);
    return runs.map((run) => ({ log, name, run, testcases: guessTestcases(run), errorMessage }));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return /\.txt$/i.test(log)
      ? []
      : [{ log, name, testcases: [], errorMessage: `in ${name}: ${withoutPosition(error.message, log)}` }];
  }
}

/**
 * Guesses a run's testcase from its operations and failed nodes. Every store testcase starts with creates, so
 * the other verb identifies it. Packet loss is invisible in a log, so one failed node fits two testcases.
 */
function guessTestcases({ verbs, failed: failedNodes }: LoggedRun): readonly string[] {
  // The store testcases are named after their verbs.
  const otherVerbs = [...verbs].filter((verb) => verb !== 'create');
  if (otherVerbs.length > 0) return otherVerbs.length === 1 ? otherVerbs : [];
  if (verbs.size > 0) return ['create'];
  if (failedNodes.size === 0) return [];
  return failedNodes.size === 1 ? ['singlefailure', 'msgdropsinglefailure'] : ['multifailure'];
}

/** Returns the union of the runs' possible testcases, in their standard order. */
export function listPossibleTestcases(runs: readonly UnnamedRun[]): readonly string[] {
  return Object.keys(SUBJECTS).filter((testcase) =>
    runs.some(({ testcases }) => testcases.includes(testcase)),
  );
}

/**
 * Grades one testcase for a student who has no log named after it, using the runs whose content matches. An
 * ambiguous match becomes a result with an error message.
 * @param runs all unnamed runs of the student
 * @param courseTestcases the testcases assigned in the course
 * @returns at most one result; none if every run belongs to another testcase
 */
export function judgeUnnamed(
  gradedTestcase: string,
  runs: readonly UnnamedRun[],
  courseTestcases: readonly string[],
  rules: GradingRules,
): readonly CourseLog[] {
  const matchingRuns = runs.filter(({ testcases }) => testcases.includes(gradedTestcase));
  const [firstRun] = matchingRuns;
  if (firstRun === undefined) {
    const inconclusive = runs.find(({ testcases }) => testcases.length === 0);
    return inconclusive === undefined
      ? []
      : [{ log: inconclusive.log, as: gradedTestcase, mistake: inconclusive.errorMessage }];
  }
  const { log, name } = firstRun;
  const testcases = firstRun.testcases.filter((testcase) => courseTestcases.includes(testcase));
  const results = matchingRuns.flatMap(
    (candidate) => judgeCourseLog(candidate.log, gradedTestcase, rules, candidate.run) ?? [],
  );
  // With one run per candidate testcase and equal scores, it does not matter which run is which.
  if (matchingRuns.length === testcases.length && new Set(results.map(earnedPoints)).size === 1)
    return results.slice(0, 1);
  const logNames = [...new Set(matchingRuns.map((candidate) => candidate.name))];
  const errorMessage =
    testcases.length > 1
      ? `a run in ${name} may be of ${testcases.join(' or ')}; name each log after its testcase`
      : `${matchingRuns.length} runs of ${gradedTestcase} in ${list(logNames)}; keep one`;
  return [{ log, as: gradedTestcase, mistake: errorMessage }];
}

function earnedPoints(log: CourseLog): number | undefined {
  return 'mistake' in log ? undefined : log.points.earned;
}
