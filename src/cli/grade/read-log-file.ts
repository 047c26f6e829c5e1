import type { FileDecoder } from '../decode-text.ts';
import { NotTextError, TextFileDecoder } from '../decode-text.ts';
import { readInChunks } from '../read-in-chunks.ts';
import { UserError } from '../user-error.ts';

/** Decodes each byte as one character, and so never fails. */
const LATIN1_DECODER: FileDecoder = { write: (chunk: Buffer) => chunk.toString('latin1'), end: () => {} };

/** Streams the text of a log to `feed`, in chunks that may end in the middle of a line. */
export type ReadChunks = (feed: (chunk: string) => void) => void;

/**
 * Reads a `dbg.log` for grading, and returns the result of `parse`. Records are ASCII, but other lines may
 * hold arbitrary bytes, so a file that is not valid UTF-8 or UTF-16 is reread as Latin-1.
 * @param parse consumes the log; called again from scratch if the file is reread
 */
export function readLogFile<Result>(file: string, parse: (feedLog: ReadChunks) => Result): Result {
  const readAs = (decoder: FileDecoder): Result =>
    parse((feed) =>
      readInChunks(file, 'a dbg.log that can be read', (chunk) => feed(normalizeWhitespace(chunk)), decoder),
    );
  try {
    return readAs(new TextFileDecoder());
  } catch (error) {
    if (!(error instanceof UserError && error.cause instanceof NotTextError)) throw error;
    return readAs(LATIN1_DECODER);
  }
}

/**
 * Converts CR to LF, and tabs and no-break spaces to spaces. CRLF yields an extra empty line, which is
 * harmless.
 */
function normalizeWhitespace(text: string): string {
  return text.replaceAll('\r', '\n').replace(/[\t\u00a0]/g, ' ');
}
