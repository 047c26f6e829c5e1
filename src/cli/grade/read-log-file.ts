import type { FileDecoder } from '../decode-text.ts';
import { NotTextError, TextFileDecoder } from '../decode-text.ts';
import { readInChunks } from '../read-in-chunks.ts';
import { UserError } from '../user-error.ts';

/** Decodes each byte as one character, which works for any file. */
const LATIN1_DECODER: FileDecoder = { write: (chunk: Buffer) => chunk.toString('latin1'), end: () => {} };

/** Reads the text of a log in chunks, which may end anywhere. */
export type ReadChunks = (feed: (chunk: string) => void) => void;

/**
 * Reads the log of another program. Its records are ASCII, but other lines may hold any bytes.
 * @param read called a second time, from the beginning, if the file turns out to be no text
 */
export function readLogFile<Found>(file: string, read: (feedLog: ReadChunks) => Found): Found {
  const readAs = (decoder: FileDecoder): Found =>
    read((feed) =>
      readInChunks(file, 'a dbg.log that can be read', (chunk) => feed(normalizeWhitespace(chunk)), decoder),
    );
  try {
    return readAs(new TextFileDecoder());
  } catch (error) {
    if (!(error instanceof UserError && error.cause instanceof NotTextError)) throw error;
    return readAs(LATIN1_DECODER);
  }
}

/** Normalizes line ends of old Macs, tabs and no-break spaces. Extra empty lines do no harm. */
function normalizeWhitespace(text: string): string {
  return text.replaceAll('\r', '\n').replace(/[\t\u00a0]/g, ' ');
}
