/** Reads source positions from the stack of an error, to point users to their own code. */
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A line of a stack: `at received (/home/me/election.ts:12:5)`. */
const FRAME = /^ +at (?:.*\(|async )?((?:file:\/\/|\/|[a-z]:\\)[^()\n]*):(\d+):(\d+)\)?$/gim;
/** The folder of this package's code, whose positions say nothing to somebody who tests. */
const PACKAGE_FOLDER = fileURLToPath(new URL('.', import.meta.url));

export interface Frame {
  /** Absolute path. */
  readonly file: string;
  readonly line: string;
  readonly column: string;
}

/** The positions of an error, the innermost first. */
export function parseStack(error: unknown): readonly Frame[] {
  const { stack = '' } = (error ?? {}) as Partial<Error>;
  return Array.from(`${stack}`.matchAll(FRAME), ([, file = '', line = '', column = '']) => ({
    file: file.startsWith('file:') ? fileURLToPath(file) : file,
    line,
    column,
  }));
}

/** Such as `test/lock.test.ts:12:7`. */
export function formatFrame({ file, line, column }: Frame): string {
  return `${relative('', file)}:${line}:${column}`;
}

/** The innermost position of an error in a file of the caller. */
export function findCallerPosition(error: unknown): string | undefined {
  const frame = parseStack(error).find(({ file }) => !file.startsWith(PACKAGE_FOLDER));
  return frame === undefined ? undefined : formatFrame(frame);
}
