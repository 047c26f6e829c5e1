/** Where the text of a snapshot goes and comes from: a file, a pipe, or `-` for the standard streams. */

import { randomUUID } from 'node:crypto';
import {
  closeSync,
  createReadStream,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { readInChunks } from '../../../base/os/read-in-chunks.ts';
import { readLines } from '../../../base/os/read-stream.ts';
import { explainFailedWrite, explainFileError } from '../../../base/os/system-error.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';

const STANDARD_STREAM = '-';

export interface SnapshotTarget {
  write(text: string): void;
  /** Called after the last write. */
  finish(): void;
  /** Called in any case. Leaves no file behind unless `finish` was called. */
  close(): void;
}

/** @throws UserError if the file exists or cannot be created */
export function openSnapshotTarget(path: string): SnapshotTarget {
  if (path === STANDARD_STREAM) return { write: writeToStdout, finish: () => {}, close: () => {} };
  if (explainFileError(path, () => statSync(path, { throwIfNoEntry: false })) !== undefined)
    throw badInput(
      `${path} exists already: move it away, choose another file, or give - for the standard output`,
    );
  const partialPath = `${path}.partial`;
  const fd = explainFileError(path, () => {
    // The leftover of an interrupted snapshot would keep its permissions.
    rmSync(partialPath, { force: true });
    return openSync(partialPath, 'wx', PRIVATE_FILE_MODE);
  });
  return {
    // Unlike `writeSync`, `writeFileSync` retries short writes.
    write: (text) => explainFileError(path, () => writeFileSync(fd, text)),
    finish: () =>
      explainFileError(path, () => {
        fsyncSync(fd);
        renameSync(partialPath, path);
      }),
    close: () => {
      closeSync(fd);
      rmSync(partialPath, { force: true });
    },
  };
}

function writeToStdout(text: string): void {
  out.writeVerbatim(text);
  if (!out.isOpen)
    throw badInput(
      'the standard output was closed before the end of the snapshot: check the program that reads it',
    );
}

/** Prints a line about a snapshot that was written to `path`, and keeps it out of that snapshot. */
export function printSnapshotLine(path: string, line: string): void {
  (path === STANDARD_STREAM ? err : out).line(line);
}

/** A snapshot that can be read more than once. It stays open until the process exits. */
export interface SnapshotSource {
  readonly path: string;
  readLines(): AsyncIterable<string>;
}

/** @throws UserError if it cannot be read */
export function openSnapshotSource(path: string): SnapshotSource {
  const stats = path === STANDARD_STREAM ? undefined : explainFileError(path, () => statSync(path));
  if (stats?.isDirectory() === true) throw badInput(`${path}: it is a folder`);
  const fd =
    stats?.isFile() === true ? explainFileError(path, () => openSync(path, 'r')) : copyToUnnamedFile(path);
  const openStream = () => createReadStream('', { fd, start: 0, autoClose: false });
  return {
    path,
    readLines: () => readLines(openStream(), path),
  };
}

/** A pipe can be read only once. Its copy has no name, so it disappears however this process ends. */
function copyToUnnamedFile(path: string): number {
  const copyPath = join(tmpdir(), `orrery-${randomUUID()}`);
  const advice = 'set TMPDIR to a folder with room for the snapshot';
  const fd = explainFailedWrite(copyPath, advice, () => openSync(copyPath, 'wx+', PRIVATE_FILE_MODE));
  rmSync(copyPath);
  readInChunks(path, 'a snapshot', (text) =>
    explainFailedWrite(copyPath, advice, () => writeFileSync(fd, text)),
  );
  return fd;
}
