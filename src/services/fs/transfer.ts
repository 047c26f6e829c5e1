/** Implements the argument overloads of `fs.read` and `fs.write`. */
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
  readonly count: number;
  readonly data: unknown;
}

/**
 * Handles `read(fd, buffer, offset, length, position)`, `read(fd, buffer, options)` and `read(fd, options)`.
 */
export function readFromArguments(
  openFiles: OpenFiles,
  descriptor: number,
  args: readonly unknown[],
): Transfer {
  const [first, second] = args;
  const isBuffer = ArrayBuffer.isView(first);
  const options = (isBuffer ? second : first) as TransferOptions | number | null | undefined;
  const namedOptions = typeof options === 'object' && options !== null ? options : undefined;
  const data = isBuffer ? first : (namedOptions?.buffer ?? Buffer.alloc(DEFAULT_BUFFER_BYTES));
  const { offset, length, position } = namedOptions ?? toOptions(args.slice(1));
  const target = parseData(data);
  const { start, count } = checkRange(target, offset, length);
  const bytes = openFiles.read(descriptor, count, parsePosition(position));
  target.set(bytes, start);
  return { count: bytes.length, data };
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
  const [data, second, third] = args;
  if (typeof data === 'string') {
    const bytes = parseData(data, third);
    openFiles.write(descriptor, bytes, parsePosition(second as TransferOptions['position']));
    return { count: bytes.length, data };
  }
  const source = parseData(data);
  const hasOptions = typeof second === 'object' && second !== null;
  const { offset, length, position } = hasOptions ? (second as TransferOptions) : toOptions(args.slice(1));
  const { start, count } = checkRange(source, offset, length);
  openFiles.write(descriptor, source.subarray(start, start + count), parsePosition(position));
  return { count, data };
}

/** The size of the buffer that `read` allocates if the caller passes none. */
const DEFAULT_BUFFER_BYTES = 16_384;

function toOptions([offset, length, position]: readonly unknown[]): TransferOptions {
  return { offset, length, position } as TransferOptions;
}

/** Returns null, meaning the current file position, for a missing or negative position. */
function parsePosition(position: TransferOptions['position']): number | null {
  const index = typeof position === 'bigint' ? Number(position) : position;
  return typeof index === 'number' && index >= 0 ? index : null;
}

/** Returns the part of `buffer` to transfer, which by default is all of it. Throws if it is out of bounds. */
function checkRange(
  buffer: Uint8Array,
  offset: TransferOptions['offset'],
  length: TransferOptions['length'],
): { readonly start: number; readonly count: number } {
  const start = offset ?? 0;
  const count = length ?? buffer.length - start;
  if (start < 0 || count < 0 || start + count > buffer.length) {
    const message = `"offset" and "length" must lie in the ${buffer.length} bytes of the buffer`;
    throw Object.assign(new RangeError(message), { code: 'ERR_OUT_OF_RANGE' });
  }
  return { start, count };
}
