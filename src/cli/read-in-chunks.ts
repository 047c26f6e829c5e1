import { closeSync, openSync, readSync } from 'node:fs';
import type { FileDecoder } from './decode-text.ts';
import { NotTextError, TextFileDecoder } from './decode-text.ts';
import { waitForPipe } from './output.ts';
import { describeSystemError, isSystemError } from './system-error.ts';
import { badInput } from './user-error.ts';

const CHUNK_BYTES = 1 << 16;
const STANDARD_INPUT = 0;
/**
 * Reads a text file in chunks, which may end anywhere.
 * @param path `-` for the standard input
 * @param allowed what the file should have been, for error messages
 * @param decoder by default, one that refuses anything but text
 * @throws UserError; its cause is a `NotTextError` if the file is not text
 */
export function readInChunks(
  path: string,
  allowed: string,
  onChunk: (chunk: string) => void,
  decoder: FileDecoder = new TextFileDecoder(),
): void {
  try {
    const fd = path === '-' ? STANDARD_INPUT : openSync(path, 'r');
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    try {
      let chunk: Buffer;
      do {
        chunk = fillBuffer(fd, buffer);
        onChunk(decoder.write(chunk));
      } while (chunk.length === buffer.length);
      decoder.end();
    } finally {
      if (fd !== STANDARD_INPUT) closeSync(fd);
    }
  } catch (error) {
    if (error instanceof NotTextError)
      throw badInput(`${path}:${error.line}:${error.column}: ${error.message}`, { cause: error });
    if (!isSystemError(error)) throw error;
    throw badInput(`${path}: ${describeSystemError(error)}; allowed: ${allowed}`);
  }
}

/** Reads until the buffer is full or the file ends. A single read of a pipe may return less. */
function fillBuffer(fd: number, buffer: Buffer): Buffer {
  let length = 0;
  while (length < buffer.length) {
    const count = readSome(fd, buffer, length);
    if (count === 0) break;
    length += count;
  }
  return buffer.subarray(0, length);
}

function readSome(fd: number, buffer: Buffer, from: number): number {
  for (;;) {
    try {
      return readSync(fd, buffer, from, buffer.length - from, null);
    } catch (error) {
      if (!isSystemError(error) || error.code !== 'EAGAIN') throw error;
      // The pipe is empty, and another process that shares it has made it non-blocking.
      waitForPipe();
    }
  }
}
