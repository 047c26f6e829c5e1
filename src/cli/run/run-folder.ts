import { closeSync, openSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../make-folder.ts';
import { explainFailedWrite, isSystemError } from '../system-error.ts';
import type { WriteChunk } from './simulate-run.ts';

const RESULT_FILE = 'result.json';
const WRITE_ERROR_ADVICE = 'choose another folder with --out DIR';

/**
 * The output folder of one run, `out/<testcase>/<seed>/`. `result.json` is deleted first and written last, so
 * if it exists, the other files are complete and belong to the same run.
 */
export class RunFolder {
  readonly path: string;
  readonly #fds: number[] = [];

  constructor(path: string) {
    this.path = path;
    explainFailedWrite(path, WRITE_ERROR_ADVICE, () => {
      makeFolder(path);
      for (const name of [RESULT_FILE, 'history.ndjson', 'trace.ndjson', 'report.html'])
        removeIfExists(join(path, name));
    });
  }

  /** Creates or truncates a file in the folder, and returns a function that appends to it. */
  open(name: string): WriteChunk {
    const path = join(this.path, name);
    const fd = explainFailedWrite(path, WRITE_ERROR_ADVICE, () => openSync(path, 'w'));
    this.#fds.push(fd);
    return (chunk) => explainFailedWrite(path, WRITE_ERROR_ADVICE, () => writeFileSync(fd, chunk));
  }

  close(): void {
    for (const fd of this.#fds.splice(0)) closeSync(fd);
  }

  /** Writes `result.json`. Call it after all other files are written. */
  finish(result: string): void {
    const path = join(this.path, RESULT_FILE);
    explainFailedWrite(path, WRITE_ERROR_ADVICE, () => writeFileSync(path, result));
  }
}

/** Deletes a file if it exists. Avoids `rmSync`, which loads an extra module. */
function removeIfExists(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if (!isSystemError(error) || error.code !== 'ENOENT') throw error;
  }
}
