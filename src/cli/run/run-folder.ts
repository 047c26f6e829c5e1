import { closeSync, openSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../make-folder.ts';
import { explainFailedWrite, isSystemError } from '../system-error.ts';
import type { WriteChunk } from './simulate-run.ts';

const RESULT_FILE = 'result.json';
const ADVICE = 'choose another folder with --out DIR';

/**
 * The folder of one run, `out/<testcase>/<seed>/`. `result.json` is removed first and written last, so that the other files
 * are complete and belong to that result whenever it exists.
 */
export class RunFolder {
  readonly path: string;
  readonly #files = new Map<string, number>();

  constructor(path: string) {
    this.path = path;
    explainFailedWrite(path, ADVICE, () => {
      makeFolder(path);
      for (const name of [RESULT_FILE, 'history.ndjson', 'trace.ndjson', 'report.html'])
        remove(join(path, name));
    });
  }

  /** Creates or truncates a file of the folder. */
  open(name: string): WriteChunk {
    const path = join(this.path, name);
    const fd = explainFailedWrite(path, ADVICE, () => openSync(path, 'w'));
    this.#files.set(name, fd);
    return (chunk) => {
      explainFailedWrite(path, ADVICE, () => writeFileSync(fd, chunk));
    };
  }

  close(): void {
    for (const fd of this.#files.values()) closeSync(fd);
    this.#files.clear();
  }

  /** Writes `result.json`. Call it after all other files are written. */
  finish(result: string): void {
    const path = join(this.path, RESULT_FILE);
    explainFailedWrite(path, ADVICE, () => writeFileSync(path, result));
  }
}

/** Deletes a file if it exists. `rmSync` would do the same, but loads another module. */
function remove(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if (!isSystemError(error) || error.code !== 'ENOENT') throw error;
  }
}
