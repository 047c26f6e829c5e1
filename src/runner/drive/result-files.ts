import { statSync } from 'node:fs';
import { escapeDirection } from '../../base/lib/terminal-codes.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { maskSecrets } from '../../base/os/secrets.ts';
import { explainFailedWrite } from '../../base/os/system-error.ts';

export const OUT_ADVICE = 'choose another folder with --out DIR';
const JUNIT_ADVICE = 'choose another file with --junit FILE';

type Format<Result> = (result: Result) => string;

export function formatJson(result: object): string {
  return `${JSON.stringify(result, undefined, 2)}\n`;
}

/** The files that sum up a search. They follow each finding, so that even a killed search leaves them. */
export class ResultFiles<Result> {
  readonly #files: {
    readonly path: string;
    readonly format: Format<Result>;
    readonly advice: string;
  }[];

  /** @param formats by path */
  constructor(
    formats: Readonly<Record<string, Format<Result>>>,
    junitFile: string | undefined,
    formatJUnit: Format<Result>,
  ) {
    this.#files = [
      ...Object.entries(formats).map(([path, format]) => ({ path, format, advice: OUT_ADVICE })),
      ...(junitFile === undefined ? [] : [{ path: junitFile, format: formatJUnit, advice: JUNIT_ADVICE }]),
    ];
  }

  add(path: string, format: Format<Result>, advice: string): void {
    this.#files.push({ path, format, advice });
  }

  /** @param soFar the result that the search would have if it were stopped now */
  update(soFar: Result): void {
    for (const { path, format, advice } of this.#files) {
      const stats = explainFailedWrite(path, advice, () => statSync(path, { throwIfNoEntry: false }));
      // A pipe cannot be rewritten.
      if (stats === undefined || stats.isFile())
        writeFile(path, escapeDirection(format(maskSecrets(soFar))), advice);
    }
  }

  finish(result: Result): void {
    for (const { path, format, advice } of this.#files)
      writeFile(path, escapeDirection(format(maskSecrets(result))), advice);
  }
}
