import { promisify } from 'node:util';
import { parseCallback } from './arguments.ts';

/** A function of `fs` in its synchronous variant, from which the callback and promise variants are derived. */
export type FileCall = (...args: readonly unknown[]) => unknown;
export type FileCalls = Readonly<Record<string, FileCall>>;

/** Executes a call later, as a thread of Node would. */
export type RunInPool = (callback: () => void) => void;

/**
 * The callback variant: `readFile(path, callback)`.
 * @param toCallbackArguments converts the result to the arguments of the callback
 */
export function withCallback(
  call: FileCall,
  pool: RunInPool,
  toCallbackArguments = (result: unknown): readonly unknown[] => (result === undefined ? [] : [result]),
): FileCall {
  return (...args) => {
    const callback = parseCallback(args.at(-1));
    pool(() => {
      let results: readonly unknown[];
      try {
        results = toCallbackArguments(call(...args.slice(0, -1)));
      } catch (error) {
        callback(withoutStack(error));
        return;
      }
      callback(null, ...results);
    });
  };
}

/** The promise variant: `await readFile(path)`. */
export function withPromise(
  call: FileCall,
  pool: RunInPool,
): (...args: readonly unknown[]) => Promise<unknown> {
  return (...args) =>
    new Promise((resolve, reject) => {
      pool(() => {
        try {
          resolve(call(...args));
        } catch (error) {
          reject(withoutStack(error));
        }
      });
    });
}

/**
 * Removes the stack of an error. In Node, errors of calls in the thread pool have none, and frames of the
 * simulator must not be visible to services.
 */
function withoutStack(error: unknown): unknown {
  if (error instanceof Error && 'code' in error) error.stack = `${error}`;
  return error;
}

/** `exists` passes its result as the first argument of the callback, which gets no error. */
export function createExists(exists: FileCall, pool: RunInPool): FileCall {
  const existsWithCallback: FileCall = (path, callback) => {
    const onDone = parseCallback(callback);
    // Errors of the callback are not caught here.
    pool(() => (onDone as FileCall)(exists(path)));
  };
  return Object.assign(existsWithCallback, { [promisify.custom]: withPromise(exists, pool) });
}

/** Applies a conversion to each function, and keeps the names. */
export function mapCalls<T>(calls: FileCalls, convert: (call: FileCall) => T): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, convert(call)]));
}
