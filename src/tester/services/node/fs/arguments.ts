/** Parses the arguments of the simulated `fs` functions, throwing the same errors as Node. */

import { constants } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inspect, types } from 'node:util';
import { ServiceProcess } from '../process/service-process.ts';

const { O_APPEND, O_CREAT, O_EXCL, O_RDONLY, O_RDWR, O_SYNC, O_TRUNC, O_WRONLY } = constants;
/** Maps the string flags of `open` to their bit masks. */
const FLAGS: Readonly<Record<string, number>> = {
  r: O_RDONLY,
  'r+': O_RDWR,
  rs: O_RDONLY | O_SYNC,
  'rs+': O_RDWR | O_SYNC,
  w: O_WRONLY | O_CREAT | O_TRUNC,
  wx: O_WRONLY | O_CREAT | O_TRUNC | O_EXCL,
  'w+': O_RDWR | O_CREAT | O_TRUNC,
  'wx+': O_RDWR | O_CREAT | O_TRUNC | O_EXCL,
  a: O_WRONLY | O_CREAT | O_APPEND,
  ax: O_WRONLY | O_CREAT | O_APPEND | O_EXCL,
  'a+': O_RDWR | O_CREAT | O_APPEND,
  'ax+': O_RDWR | O_CREAT | O_APPEND | O_EXCL,
  as: O_WRONLY | O_CREAT | O_APPEND | O_SYNC,
  'as+': O_RDWR | O_CREAT | O_APPEND | O_SYNC,
};
const { O_DIRECTORY, O_NOATIME, O_NOCTTY, O_NOFOLLOW, O_NONBLOCK } = constants;
/** The flags that are simulated, or make no difference without devices, symbolic links and access times. */
const KNOWN_FLAGS =
  O_WRONLY |
  O_RDWR |
  O_APPEND |
  O_CREAT |
  O_EXCL |
  O_TRUNC |
  O_SYNC |
  O_DIRECTORY |
  O_NOATIME |
  O_NOCTTY |
  O_NOFOLLOW |
  O_NONBLOCK;

function createInvalidTypeError(name: string, allowed: string, value: unknown): Error {
  const message = `The "${name}" argument must be ${allowed}. Received ${inspect(value, { depth: 0 })}`;
  return Object.assign(new TypeError(message), { code: 'ERR_INVALID_ARG_TYPE' });
}

function createInvalidValueError(message: string): Error {
  return Object.assign(new TypeError(message), { code: 'ERR_INVALID_ARG_VALUE' });
}

/** Converts a path argument (string, buffer or file URL) to a string, without resolving it. */
export function parsePath(value: unknown, name = 'path'): string {
  let path = value;
  if (value instanceof URL) path = fileURLToPath(value);
  else if (value instanceof Uint8Array) path = Buffer.from(value).toString();
  if (typeof path !== 'string')
    throw createInvalidTypeError(name, 'of type string or an instance of Buffer or URL', value);
  if (path.includes('\0'))
    throw createInvalidValueError(
      `The argument '${name}' must be a string, Uint8Array, or URL without null bytes`,
    );
  return path;
}

export function parseFlags(value: unknown): number {
  if (typeof value === 'number') {
    if ((value & ~KNOWN_FLAGS) === 0) return value;
    throw ServiceProcess.running.refuse(
      `the flags 0o${(value & ~KNOWN_FLAGS).toString(8)} of fs.open are not simulated: open the file without them`,
    );
  }
  // Node also takes `x` and `s` as the first letter.
  const name = `${value}`.replace(/^([xs])([rwa])/, '$2$1');
  const flags = Object.hasOwn(FLAGS, name) ? FLAGS[name] : undefined;
  if (flags !== undefined) return flags;
  throw createInvalidValueError(`The argument 'flags' is invalid. Received ${inspect(value)}`);
}

function parseInteger(value: unknown, name: string, min: number): number {
  if (typeof value !== 'number') throw createInvalidTypeError(name, 'of type number', value);
  if (Number.isSafeInteger(value) && value >= min) return value;
  const message = `The value of "${name}" is out of range. It must be an integer >= ${min}. Received ${value}`;
  throw Object.assign(new RangeError(message), { code: 'ERR_OUT_OF_RANGE' });
}

/** Converts a number or an octal string to permission bits. */
export function parseMode(value: unknown): number {
  if (typeof value === 'string' && !/^[0-7]+$/.test(value))
    throw createInvalidValueError(
      `The argument 'mode' must be a 32-bit unsigned integer or an octal string. Received ${inspect(value)}`,
    );
  return parseInteger(typeof value === 'string' ? Number.parseInt(value, 8) : value, 'mode', 0) & 0o7777;
}

/** Checks the ID of a user or group, which may be -1. */
export function parseId(value: unknown, name: string): number {
  return parseInteger(value, name, -1);
}

/** Checks the new size of a file. Node takes a negative one for 0. */
export function parseSize(value: unknown = 0): number {
  return Math.max(0, parseInteger(value, 'len', Number.MIN_SAFE_INTEGER));
}

/** Converts a date, or seconds since 1970, to milliseconds. Source: Node's `toUnixTimestamp`. */
export function parseTime(value: unknown): number {
  if (types.isDate(value)) return value.getTime();
  if (typeof value === 'number' && value < 0) return ServiceProcess.running.wallClock;
  if ((typeof value === 'string' || typeof value === 'number') && Number.isFinite(Number(value)))
    return Number(value) * 1000;
  throw createInvalidTypeError('time', 'an instance of Date or an Time in seconds', value);
}

/** The options of the `fs` functions. Callers may pass just an encoding instead. */
export interface FileOptions {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
  readonly mode?: unknown;
  readonly signal?: AbortSignal;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly bigint?: boolean;
  readonly throwIfNoEntry?: boolean;
}

export function parseOptions(value: unknown): FileOptions {
  const options = typeof value === 'string' ? { encoding: value } : ((value ?? {}) as FileOptions);
  const { encoding } = options;
  if (typeof encoding === 'string' && encoding !== 'buffer' && !Buffer.isEncoding(encoding))
    throw createInvalidValueError(
      `The argument 'encoding' is invalid encoding. Received ${inspect(encoding)}`,
    );
  const { signal } = options as FileOptions;
  if (signal?.aborted) {
    const error = new Error('The operation was aborted', { cause: signal.reason });
    throw Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
  }
  return options as FileOptions;
}

/** Parses the options of `stat` and its variants. */
export function parseStatOptions(value: unknown, name: string): FileOptions {
  const options = parseOptions(value);
  if (options.bigint)
    throw ServiceProcess.running.refuse(`fs.${name} with bigint is not simulated: leave bigint out`);
  return options;
}

/** Converts a string or a view to bytes. For a view, the result shares its memory. */
export function parseData(data: unknown, encoding?: unknown): Uint8Array {
  if (typeof data === 'string')
    return Buffer.from(data, typeof encoding === 'string' ? (encoding as BufferEncoding) : 'utf8');
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (typeof data === 'object' && data !== null && (Symbol.iterator in data || Symbol.asyncIterator in data))
    throw ServiceProcess.running.refuse('writing an iterable to a file is not simulated: write each part');
  throw createInvalidTypeError(
    'data',
    'of type string or an instance of Buffer, TypedArray, or DataView',
    data,
  );
}

export function parseCallback(value: unknown): (error: unknown, ...results: unknown[]) => void {
  if (typeof value === 'function') return value as () => void;
  throw createInvalidTypeError('cb', 'of type function', value);
}
