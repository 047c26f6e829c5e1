/** Reads a `dbg.log`, the log of a student's program, in whatever encoding it was handed in. */
import { type FileDecoder, NotTextError, TextFileDecoder } from '../../base/os/decode-text.ts';
import { readInChunks } from '../../base/os/read-in-chunks.ts';
import { FileError, UserError } from '../../base/os/user-error.ts';

/** Decodes each byte as one character, and so never fails. */
const LATIN1_DECODER: FileDecoder = { write: (chunk: Buffer) => chunk.toString('latin1'), end: () => {} };
const EXPECTED_INPUT = 'a dbg.log that can be read';

/** Streams the text of a log, in chunks that may end in the middle of a line. */
type ReadChunks = (onChunk: (chunk: string) => void) => void;

/**
 * Returns the result of `parse`. The graded lines are ASCII, but debug output between them may hold arbitrary
 * bytes. So if the file is not valid UTF-8 or UTF-16, `parse` is called again from scratch, with Latin-1.
 */
export function readLogFile<Result>(path: string, parse: (readChunks: ReadChunks) => Result): Result {
  const parseWith = (decoder: FileDecoder): Result =>
    parse((onChunk) => readInChunks(path, EXPECTED_INPUT, (text) => onChunk(normalizeSpace(text)), decoder));
  try {
    return parseWith(new TextFileDecoder());
  } catch (error) {
    if (!(error instanceof UserError && error.cause instanceof NotTextError)) throw error;
    return parseWith(LATIN1_DECODER);
  }
}

/** Converts CR to LF, and tabs and no-break spaces to spaces. CRLF yields a harmless empty line. */
function normalizeSpace(text: string): string {
  return text.replaceAll('\r', '\n').replace(/[\t\u00a0]/g, ' ');
}

/** A `.txt` file may be a student's notes, so it is no error if it cannot be read as a log. */
export function mayBeOtherText(path: string): boolean {
  return /\.txt$/i.test(path);
}

export function notALogError(path: string): UserError {
  return new FileError({ path, line: 1 }, `not a dbg.log; allowed: lines like ' 1.0.0.0:0 [0] APP'`);
}

/** Returns `not a dbg.log` for the error `read.log:1:1: not a dbg.log`. */
export function withoutPosition(error: UserError): string {
  return error instanceof FileError ? error.problem : error.message;
}
