/** Reads a `dbg.log`, the log of a student's program, in whatever encoding it was handed in. */
import { LineSplitter } from '../../base/lib/line-splitter.ts';
import { type FileDecoder, NotTextError, TextFileDecoder } from '../../base/os/decode-text.ts';
import { readInChunks } from '../../base/os/read-in-chunks.ts';
import { FileError, UserError, withinLimits } from '../../base/os/user-error.ts';

/** Decodes each byte as one character, and so never fails. */
const LATIN1_DECODER: FileDecoder = { write: (chunk: Buffer) => chunk.toString('latin1'), end: () => {} };
const EXPECTED_INPUT = 'a dbg.log that can be read';

/** Streams the text of a log, in chunks of whole lines. */
type ReadChunks = (onChunk: (chunk: string) => void) => void;

/**
 * Returns the result of `parse`. The graded lines are ASCII, but debug output between them may hold arbitrary
 * bytes. So if the file is not valid UTF-8 or UTF-16, `parse` is called again from scratch, with Latin-1.
 */
export function readLogFile<Result>(path: string, parse: (readChunks: ReadChunks) => Result): Result {
  const parseWith = (decoder: FileDecoder): Result =>
    parse((onChunk) => withinLimits(path, () => readWholeLines(path, decoder, onChunk)));
  try {
    return parseWith(new TextFileDecoder());
  } catch (error) {
    if (!(error instanceof UserError && error.cause instanceof NotTextError)) throw error;
    return parseWith(LATIN1_DECODER);
  }
}

function readWholeLines(path: string, decoder: FileDecoder, onChunk: (chunk: string) => void): void {
  const lines: string[] = [];
  const splitter = new LineSplitter((line) => lines.push(line));
  const onText = (text: string): void => {
    splitter.push(normalizeSpace(text));
    if (lines.length > 0) onChunk(`${lines.splice(0).join('\n')}\n`);
  };
  readInChunks(path, EXPECTED_INPUT, onText, decoder);
  onChunk(splitter.rest);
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
