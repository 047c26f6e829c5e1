/** Parses the arguments of the simulated `fs` functions, throwing the same errors as Node. */

import { constants } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { ServiceProcess } from '../process/service-process.ts';

const { O_APPEND, O_CREAT, O_EXCL, O_RDONLY, O_RDWR, O_TRUNC, O_WRONLY } = constants;
/** Maps the string flags of `open` to their bit masks. */
const FLAGS: Readonly<Record<string, number>> = {
  r: O_RDONLY,
  'r+': O_RDWR,
  w: O_WRONLY | O_CREAT | O_TRUNC,
  wx: O_WRONLY | O_CREAT | O_TRUNC | O_EXCL,
  'w+': O_RDWR | O_CREAT | O_TRUNC,
  'wx+': O_RDWR | O_CREAT | O_TRUNC | O_EXCL,
  a: O_WRONLY | O_CREAT | O_APPEND,
  ax: O_WRONLY | O_CREAT | O_APPEND | O_EXCL,
  'a+': O_RDWR | O_CREAT | O_APPEND,
  'ax+': O_RDWR | O_CREAT | O_APPEND | O_EXCL,
};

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
  if (typeof value === 'number') return value;
  const flags = typeof value === 'string' && Object.hasOwn(FLAGS, value) ? FLAGS[value] : undefined;
  if (flags !== undefined) return flags;
  // These flags make each write synchronous, but only an asynchronous call can take simulated time.
  if (/^(rs|sr|as|sa)\+?$/.test(`${value}`))
    throw ServiceProcess.running.refuse(
      `the flags '${value}' of fs are not simulated: open without s, and await fsync`,
    );
  throw createInvalidValueError(`The argument 'flags' is invalid. Received ${inspect(value)}`);
}

/** The options of the `fs` functions. Callers may pass just an encoding instead. */
export interface FileOptions {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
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
  return options as FileOptions;
}

/** Converts a string or a view to bytes. For a view, the result shares its memory. */
export function parseData(data: unknown, encoding?: unknown): Uint8Array {
  if (typeof data === 'string')
    return Buffer.from(data, typeof encoding === 'string' ? (encoding as BufferEncoding) : 'utf8');
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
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
