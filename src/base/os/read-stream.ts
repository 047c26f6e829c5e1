import type { Readable } from 'node:stream';
import { LIMITS, Quota } from '../lib/limits.ts';
import { LineSplitter } from '../lib/line-splitter.ts';
import { withinLimits } from './user-error.ts';

/**
 * Yields the lines of a stream, each of which may hold a value of the store.
 * @throws UserError if one is too long
 */
export async function* readLines(stream: Readable, name: string): AsyncGenerator<string> {
  const lines: string[] = [];
  const splitter = new LineSplitter(
    (line) => {
      for (const part of line.split('\r')) lines.push(part);
    },
    1,
    LIMITS.storeValue,
  );
  for await (const chunk of stream.setEncoding('utf8')) {
    withinLimits(name, () => splitter.push(chunk));
    yield* lines.splice(0);
  }
  splitter.finish();
  yield* lines;
}

/** @throws UserError if it is longer than any value of the store */
export async function readPipedBytes(): Promise<Buffer> {
  const chunks: Buffer[] = [];
  const bytes = new Quota(LIMITS.storeValue, 'bytes');
  for await (const chunk of process.stdin) {
    withinLimits('the standard input', () => bytes.spend(chunk.length));
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
