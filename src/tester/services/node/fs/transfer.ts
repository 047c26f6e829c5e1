/** Implements the argument overloads of `read` and `write` in the simulated `fs` module. */
import { parseData } from './arguments.ts';
import type { OpenFiles } from './open-files.ts';

interface TransferOptions {
  readonly buffer?: ArrayBufferView;
  readonly offset?: number | null;
  readonly length?: number | null;
  readonly position?: number | bigint | null;
}

/** The result of a read or write: the byte count, and the caller's buffer or string. */
export interface Transfer {
  readonly byteCount: number;
  readonly data: unknown;
}

/** Handles `read(fd, buffer, offset, length, position)`, `read(fd, buffer, options)`, `read(fd, options)`. */
export function readFromArguments(
  openFiles: OpenFiles,
  descriptor: number,
  args: readonly unknown[],
): Transfer {
  const [bufferOrOptions, ...rest] = args;
  const hasBuffer = ArrayBuffer.isView(bufferOrOptions);
  const options = asOptions(hasBuffer ? rest[0] : bufferOrOptions);
  const data = hasBuffer ? bufferOrOptions : (options?.buffer ?? Buffer.alloc(DEFAULT_BUFFER_BYTES));
  const { offset, length, position } = options ?? parsePositionalOptions(rest);
  const target = parseData(data);
  const { start, byteCount } = resolveRange(target, offset, length);
  const bytes = openFiles.read(descriptor, byteCount, parsePosition(position));
  target.set(bytes, start);
  return { byteCount: bytes.length, data };
}

/**
 * Handles `write(fd, buffer, offset, length, position)`, `write(fd, buffer, options)` and
 * `write(fd, string, position, encoding)`.
 */
export function writeFromArguments(
  openFiles: OpenFiles,
  descriptor: number,
  args: readonly unknown[],
): Transfer {
  const [data, ...rest] = args;
  if (typeof data === 'string') {
    const [position, encoding] = rest;
    const bytes = parseData(data, encoding);
    openFiles.write(descriptor, bytes, parsePosition(position));
    return { byteCount: bytes.length, data };
  }
  const source = parseData(data);
  const { offset, length, position } = asOptions(rest[0]) ?? parsePositionalOptions(rest);
  const { start, byteCount } = resolveRange(source, offset, length);
  openFiles.write(descriptor, source.subarray(start, start + byteCount), parsePosition(position));
  return { byteCount, data };
}

/** The size of the buffer that `read` allocates if the caller passes none. */
const DEFAULT_BUFFER_BYTES = 16_384;

/** Returns the argument if it is an object of options, rather than an offset. */
function asOptions(argument: unknown): TransferOptions | undefined {
  return typeof argument === 'object' && argument !== null ? argument : undefined;
}

function parsePositionalOptions([offset, length, position]: readonly unknown[]): TransferOptions {
  return { offset, length, position } as TransferOptions;
}

/** Returns null, meaning the current file position, for a missing or negative position. */
function parsePosition(position: unknown): number | null {
  const index = typeof position === 'bigint' ? Number(position) : position;
  return typeof index === 'number' && index >= 0 ? index : null;
}

/** Returns the part of `buffer` to transfer, which by default is all of it. Throws if it is out of bounds. */
function resolveRange(
  buffer: Uint8Array,
  offset: TransferOptions['offset'],
  length: TransferOptions['length'],
): { readonly start: number; readonly byteCount: number } {
  const start = offset ?? 0;
  const byteCount = length ?? buffer.length - start;
  if (start < 0 || byteCount < 0 || start + byteCount > buffer.length) {
    const message = `"offset" and "length" must lie in the ${buffer.length} bytes of the buffer`;
    throw Object.assign(new RangeError(message), { code: 'ERR_OUT_OF_RANGE' });
  }
  return { start, byteCount };
}
