/** Formats the grades of solutions of the course, for their authors and for a gradebook. */
import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import { formatReasonCell, MAX_REASON_LENGTH } from '../../cli/grade/grade-student.ts';
import { chooseByteOrderMark, formatCsvRow } from '../../runner/report/csv.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { type Cell, createStatusCell, formatTable, INDENT_CELL } from '../../runner/report/terminal/table.ts';
import { VERDICT_NAMES } from '../../runner/run/verdict.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import type { GradedSolution } from './grade-solution.ts';
import { isWorse, type SeedScores, type TestcaseScore } from './score-solution.ts';
import type { Scoring } from './solution-tasks.ts';

export function formatSolution(
  solution: GradedSolution,
  { firstSeed, seedCount, rules, policy }: Scoring,
  paint: Paint,
): readonly string[] {
  const { folder, copy, code, compiler, verdict, scores, errors, remarks } = solution;
  const subject = sanitize(code.length > 0 && copy === undefined ? joinWithAnd(code) : folder);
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
  const total = formatTotal(solution);
  const sources = copy === undefined ? '' : `, from the copy in ${copy}`;
  const isCompiled = code.length > 0 && solution.earned !== undefined;
  const paragraphs = [
    ...errors,
    ...scores.flatMap(listFailures),
    ...remarks,
    ...listWarnings(solution),
    ...(isCompiled ? [`compiled with ${compiler}${sources}`] : []),
  ];
  return [
    `the solution in ${paint.strong(subject)}: ${seeds}, ${policy} score of each testcase${rules === 'strict' ? ', by the strict rules' : ''}`,
    ...(rows.length > 0 ? formatTable([header, ...rows]) : []),
    ...paragraphs.flatMap((text) => ['', ...text.split('\n').map((line) => `  ${sanitize(line)}`)]),
    '',
    `  ${verdict === 'holds' ? paint.good(total) : paint.bad(total)}`,
  ];
}

export function formatTotal({ verdict, earned, maximum }: GradedSolution): string {
  if (earned === undefined) return 'not graded';
  if (maximum === 0) return `${VERDICT_NAMES[verdict]}: 0 points`;
  if (verdict === 'broken' && earned === maximum)
    return `${earned}/${maximum} points, with a fault that costs none`;
  return `${VERDICT_NAMES[verdict]}: ${earned}/${maximum} points`;
}

function listWarnings({ warnings }: GradedSolution): readonly string[] {
  return warnings.map((warning) => `warning: ${warning}`);
}

function formatSeeds({ runs, passed, worst }: SeedScores): string {
  return `${`${worst.points.earned}`.padStart(2)}, passes ${passed} of ${formatCount(runs, 'seed')}`;
}

/** Returns a paragraph for each worst run that has not passed, the one that counts first. */
export function listFailures({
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

/**
 * The rows are not known yet, so the names decide on the byte order mark.
 * @param testcases those that any submission has
 */
export function formatCsvHeader(testcases: readonly string[], paths: readonly string[]): string {
  const names = testcases.map((name) => sanitize(name));
  const header = ['folder', ...names, 'points', 'verdict', 'reason', 'maximum', 'seeds passed', 'note'];
  return chooseByteOrderMark([...names, ...paths].join()) + formatCsvRow(header);
}

/** The cell of a testcase is empty if the submission lacks that assignment, or could not be graded. */
export function formatSolutionCsv(
  solution: GradedSolution,
  testcases: readonly string[],
  notes: readonly string[],
): string {
  const { folder, verdict, earned, maximum, seedsPassed, assigned, scores, errors, remarks } = solution;
  const isGraded = earned !== undefined;
  const getPoints = (name: string): number | '' =>
    scores.find(({ testcase }) => testcase === name)?.earned ??
    (isGraded && assigned.includes(name) ? 0 : '');
  // Lost points matter more than a failure that costs none.
  const byLoss = scores.toSorted((a, b) => b.gradable - b.earned - (a.gradable - a.earned));
  const [reason = ''] = [...errors, ...byLoss.flatMap(listFailures)];
  return formatCsvRow([
    sanitize(folder),
    ...testcases.map(getPoints),
    earned ?? '',
    VERDICT_NAMES[verdict],
    formatTextCell([...remarks, reason]),
    assigned.length > 0 ? maximum : '',
    isGraded ? seedsPassed : '',
    formatTextCell([...notes, ...listWarnings(solution)]),
  ]);
}

function formatTextCell(texts: readonly string[]): string {
  const lines = texts.filter(Boolean).join('; ').split('\n');
  // The last lines are commands, and half a command is of no use. The first two are a title and its reason.
  while (lines.length > 2 && lines.join('\n').length > MAX_REASON_LENGTH) lines.pop();
  // Without a byte order mark, Excel would misread the ellipsis.
  return formatReasonCell(lines.join('\n')).replaceAll('…', '...');
}
