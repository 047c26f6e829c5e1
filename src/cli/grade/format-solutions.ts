/** Formats the grades of solutions of the course, for their authors and for a gradebook. */
import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import { formatCsv } from '../../runner/report/csv.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { type Cell, createStatusCell, formatTable, INDENT_CELL } from '../../runner/report/terminal/table.ts';
import { VERDICT_NAMES, type Verdict } from '../../runner/run/verdict.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { formatReasonCell } from './grade-student.ts';
import { isWorse, type ScoreOptions, type SeedScores, type TestcaseScore } from './score-solution.ts';

/** The field names are those of `--json`. */
export interface GradedSolution {
  readonly folder: string;
  /** The folders in which the sources were found. */
  readonly code: readonly string[];
  readonly verdict: Verdict;
  readonly earned: number;
  /** The names of its testcases. Those whose code does not compile have no score. */
  readonly assigned: readonly string[];
  readonly scores: readonly TestcaseScore[];
  readonly errors: readonly string[];
  readonly remarks: readonly string[];
}

export function formatSolution(
  { folder, code, verdict, earned, scores, errors, remarks }: GradedSolution,
  { firstSeed, seedCount, rules }: Omit<ScoreOptions, 'onRun'>,
  paint: Paint,
): readonly string[] {
  const subject = sanitize(code.length > 0 ? joinWithAnd(code) : folder);
  const seeds = `seeds ${firstSeed} to ${firstSeed + seedCount - 1}`;
  const header = ['', '', '', 'points', "on Orrery's network", 'in its own framework'].map((text) => ({
    text,
    paint: paint.faint,
  }));
  const rows = scores.map((score): readonly Cell[] => [
    INDENT_CELL,
    createStatusCell(score.verdict === 'undecided' ? undefined : score.verdict === 'holds', paint),
    { text: score.testcase },
    { text: `${score.earned}/${score.gradable}`, right: true },
    { text: formatSeeds(score.orrery) },
    { text: score.framework ? formatSeeds(score.framework) : 'not run' },
  ]);
  const gradable = scores.reduce((sum, score) => sum + score.gradable, 0);
  const total = `${VERDICT_NAMES[verdict]}: ${errors.length > 0 ? earned : `${earned}/${gradable}`} points`;
  const paragraphs = [...errors, ...scores.flatMap(listFailures), ...remarks];
  return [
    `the solution in ${paint.strong(subject)}: ${seeds}, lowest score of each testcase${rules === 'strict' ? ', by the strict rules' : ''}`,
    ...(rows.length > 0 ? formatTable([header, ...rows]) : []),
    ...paragraphs.flatMap((text) => ['', ...text.split('\n').map((line) => `  ${sanitize(line)}`)]),
    '',
    `  ${verdict === 'holds' ? paint.good(total) : paint.bad(total)}`,
  ];
}

function formatSeeds({ runs, passed, worst }: SeedScores): string {
  return `${`${worst.points.earned}`.padStart(2)}, passes ${passed} of ${formatCount(runs, 'seed')}`;
}

/** Returns a paragraph for each worst run that has not passed, the one that counts first. */
function listFailures({
  testcase,
  orrery,
  framework,
  command,
  debugCommand,
}: TestcaseScore): readonly string[] {
  const format = ({ worst }: SeedScores, place: string, ...more: string[]): readonly string[] => {
    const lines = [...worst.reasons, ...more].flatMap((reason) => reason.split('\n'));
    return worst.verdict === 'holds'
      ? []
      : [[`${testcase}, seed ${worst.seed}, ${place}:`, ...lines].join('\n  ')];
  };
  const hosted = format(
    orrery,
    "on Orrery's network",
    `to see what happened: ${command}`,
    `to debug it: ${debugCommand}`,
  );
  if (framework === undefined) return hosted;
  const native = format(framework, 'in its own framework');
  return isWorse(framework.worst, orrery.worst) ? [...native, ...hosted] : [...hosted, ...native];
}

/** Has a column for each testcase that any folder has. A cell is empty if the folder lacks that assignment. */
export function formatSolutionsCsv(
  solutions: readonly GradedSolution[],
  testcases: readonly string[],
): string {
  const names = testcases.filter((name) => solutions.some(({ assigned }) => assigned.includes(name)));
  const rows = solutions.map(({ folder, verdict, earned, assigned, scores, errors, remarks }) => {
    // Lost points matter more than a failure that costs none.
    const byLoss = scores.toSorted((a, b) => b.gradable - b.earned - (a.gradable - a.earned));
    const [reason = ''] = [...errors, ...byLoss.flatMap(listFailures)];
    return [
      sanitize(folder),
      ...names.map(
        (name) =>
          scores.find(({ testcase }) => testcase === name)?.earned ?? (assigned.includes(name) ? 0 : ''),
      ),
      earned,
      VERDICT_NAMES[verdict],
      formatReasonCell([...remarks, reason].filter(Boolean).join('; ')),
    ];
  });
  return formatCsv([
    ['folder', ...names.map((name) => sanitize(name)), 'points', 'verdict', 'reason'],
    ...rows,
  ]);
}
