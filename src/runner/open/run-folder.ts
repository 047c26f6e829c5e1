import { closeSync, openSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../base/os/make-folder.ts';
import { createHistoryMask, maskOutput, maskText } from '../../base/os/secrets.ts';
import { explainFailedWrite, isSystemError } from '../../base/os/system-error.ts';
import type { WriteChunk } from '../run/simulate.ts';

const RESULT_FILE = 'result.json';
const HISTORY_FILE = 'history.ndjson';
/** The only file whose secrets are not masked. */
const RAW_FILE = 'trace.ndjson';
const WRITE_ERROR_ADVICE = 'choose another folder with --out DIR';

/**
 * The output folder of one run, `out/<testcase>/<seed>/`. `result.json` is deleted first and written last, so
 * if it exists, the other files are complete and belong to the same run.
 */
export class RunFolder {
  readonly path: string;
  readonly #fds: number[] = [];
  /** The chunks of each file, if they are held back until `finish`. */
  readonly #deferredFiles: Map<string, string[]> | undefined;

  /** @param isDeferred whether to change no file until `finish`, so that a run that throws replaces nothing */
  constructor(path: string, { isDeferred }: { readonly isDeferred: boolean }) {
    this.path = path;
    this.#deferredFiles = isDeferred ? new Map() : undefined;
    explainFailedWrite(path, WRITE_ERROR_ADVICE, () => makeFolder(path));
    if (!isDeferred) this.#removeEarlierRun();
  }

  /** Creates or truncates a file in the folder, and returns a function that appends to it. */
  open(name: string): WriteChunk {
    if (this.#deferredFiles === undefined) return this.#openFile(name);
    const chunks: string[] = [];
    this.#deferredFiles.set(name, chunks);
    return (chunk) => chunks.push(chunk);
  }

  close(): void {
    for (const fd of this.#fds.splice(0)) closeSync(fd);
  }

  /** Writes `result.json`. Call it after all other files are written. */
  finish(result: string): void {
    try {
      if (this.#deferredFiles !== undefined) this.#removeEarlierRun();
      for (const [name, chunks] of this.#deferredFiles ?? []) chunks.forEach(this.#openFile(name));
      this.#openFile(RESULT_FILE)(result);
    } finally {
      this.close();
    }
  }

  #openFile(name: string): WriteChunk {
    const path = join(this.path, name);
    const fd = explainFailedWrite(path, WRITE_ERROR_ADVICE, () => openSync(path, 'w'));
    this.#fds.push(fd);
    const mask = chooseMask(name);
    return (chunk) => explainFailedWrite(path, WRITE_ERROR_ADVICE, () => writeFileSync(fd, mask(chunk)));
  }

  #removeEarlierRun(): void {
    explainFailedWrite(this.path, WRITE_ERROR_ADVICE, () => {
      for (const name of [RESULT_FILE, HISTORY_FILE, RAW_FILE, 'report.html'])
        removeIfExists(join(this.path, name));
    });
  }
}

function chooseMask(name: string): (chunk: string) => string {
  if (name === RAW_FILE) return String;
  if (name === HISTORY_FILE) return createHistoryMask();
  return /json$/.test(name) ? maskOutput : maskText;
}

/** Deletes a file if it exists. Avoids `rmSync`, which loads an extra module. */
function removeIfExists(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if (!isSystemError(error) || error.code !== 'ENOENT') throw error;
  }
}
