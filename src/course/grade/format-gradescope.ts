/** Formats the `results.json` of https://gradescope-autograders.readthedocs.io/en/latest/specs/. */
import { PLAIN } from '../../runner/report/terminal/paint.ts';
import { sanitizeOutput } from '../../sim/trace/format/name.ts';
import { formatSolution, listFailures } from './format-solutions.ts';
import { type GradedSolution, getMaximum, type Student } from './grade-solution.ts';
import type { Scoring } from './solution-tasks.ts';

export function formatGradescope(student: Student, solution: GradedSolution, scoring: Scoring): string {
  const tests = student.testcases.map((testcase) => {
    const score = solution.scores.find((score) => score.testcase === testcase.name);
    return {
      name: testcase.name,
      score: score?.earned ?? 0,
      max_score: getMaximum(testcase, solution.scores),
      status: score?.verdict === 'holds' ? 'passed' : 'failed',
      output: sanitizeOutput((score === undefined ? solution.errors : listFailures(score)).join('\n\n')),
    };
  });
  const output = formatSolution(solution, scoring, PLAIN).join('\n');
  // By default, Gradescope would render this output as HTML.
  return `${JSON.stringify({ score: solution.earned, output, output_format: 'text', tests }, undefined, 2)}\n`;
}
