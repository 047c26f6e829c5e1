/** Writes the report of each student of a class, and beside it the result from which an interrupted class resumes. */
import { readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { INSTALL_ROOT } from '../../base/os/home.ts';
import { makeFolder, writeFile } from '../../base/os/make-folder.ts';
import { explainFailedWrite } from '../../base/os/system-error.ts';
import { PLAIN } from '../../runner/report/terminal/paint.ts';
import { readDeadlineSeconds } from '../../systems/line-protocol/deadline.ts';
import { describeCompiler } from '../solution/compiler.ts';
import { findConfinementObstacle } from '../solution/confinement.ts';
import { formatSolution } from './format-solutions.ts';
import type { GradedSolution, Student } from './grade-solution.ts';
import type { Scoring } from './solution-tasks.ts';
import { listCode } from './submission.ts';
import { hash, hashFolder } from './submission-files.ts';

interface SavedResult {
  /** The hash of all that the result depends on. */
  readonly inputs: string;
  readonly result: GradedSolution;
}

const ADVICE = 'choose another folder with --out';

export class ClassReports {
  readonly folder: string;
  readonly #scoring: Scoring;
  /** What the results of all students depend on. */
  readonly #conditions: readonly unknown[];

  constructor(outFolder: string, scoring: Scoring) {
    this.folder = join(outFolder, 'reports');
    this.#scoring = scoring;
    this.#conditions = [
      scoring,
      [describeCompiler(), process.env['CXX'], findConfinementObstacle(), readDeadlineSeconds()],
      // The commands in a report are relative to these folders.
      [process.cwd(), INSTALL_ROOT],
      hash(readFileSync(join(INSTALL_ROOT, 'dist', 'orrery.cjs'))),
      hashFolder(join(INSTALL_ROOT, 'src', 'course', 'adapter')),
    ];
    explainFailedWrite(this.folder, ADVICE, () => makeFolder(this.folder));
  }

  /** Returns the saved result if nothing has changed since, and otherwise that of `grade`. */
  async resume(
    student: Student,
    grade: () => Promise<GradedSolution>,
  ): Promise<{ readonly result: GradedSolution; readonly isResumed: boolean }> {
    const path = this.#findPath(student);
    const inputs = this.#hashInputs(student);
    const saved = attempt(() => JSON.parse(readFileSync(`${path}.json`, 'utf8')) as SavedResult);
    const isResumed = saved?.inputs === inputs;
    const result = isResumed ? saved.result : await grade();
    writeFile(`${path}.txt`, `${formatSolution(result, this.#scoring, PLAIN).join('\n')}\n`, ADVICE);
    // If a file was saved meanwhile, it is unknown which version has been graded.
    if (!isResumed && result.earned !== undefined && this.#hashInputs(student) === inputs)
      writeFile(`${path}.json`, JSON.stringify({ inputs, result } satisfies SavedResult), ADVICE);
    return { result, isResumed };
  }

  /** The whole path is the name, since the folders of all students may be called `mp2`. */
  #findPath({ path }: Student): string {
    const inside = relative('.', path);
    return join(this.folder, inside === '' || inside.split(sep)[0] === '..' ? resolve(path) : inside);
  }

  #hashInputs({ testcases, ...submission }: Student): string {
    const files = [submission.protocol, ...listCode(submission)].map(hashFolder);
    const texts = testcases.map(({ file, source }) => [file, source.text]);
    return hash(JSON.stringify([this.#conditions, submission, files, texts]));
  }
}
