/** Extracts source locations from stack traces, to point users to their own code. */
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Matches a stack frame such as `at received (/home/me/election.ts:12:5)`. */
const FRAME_PATTERN = /^ +at (?:.*\(|async )?((?:file:\/\/|\/|[a-z]:\\)[^()\n]*):(\d+):(\d+)\)?$/gim;
/** Frames in this folder are library internals, and of no use to the author of a test. */
const PACKAGE_FOLDER = fileURLToPath(new URL('.', import.meta.url));

export interface Frame {
  /** Absolute path. */
  readonly file: string;
  readonly line: string;
  readonly column: string;
}

/** Parses the stack trace of an error, innermost frame first. */
export function parseStack(error: unknown): readonly Frame[] {
  const { stack = '' } = (error ?? {}) as Partial<Error>;
  return Array.from(`${stack}`.matchAll(FRAME_PATTERN), ([, file = '', line = '', column = '']) => ({
    file: file.startsWith('file:') ? fileURLToPath(file) : file,
    line,
    column,
  }));
}

/** Formats a frame relative to the working directory, such as `test/lock.test.ts:12:7`. */
export function formatFrame({ file, line, column }: Frame): string {
  return `${relative('', file)}:${line}:${column}`;
}

/** The location of the innermost frame outside this package, if there is one. */
export function findCallerPosition(error: unknown): string | undefined {
  const frame = parseStack(error).find(({ file }) => !file.startsWith(PACKAGE_FOLDER));
  return frame === undefined ? undefined : formatFrame(frame);
}
