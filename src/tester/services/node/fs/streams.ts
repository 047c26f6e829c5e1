import fs from 'node:fs';
import { makeCallable } from '../modules/process-class.ts';

/** Node's type declarations omit these constructors. */
type StreamClass = new (path: string, options?: object | string) => object;

/**
 * Creates `ReadStream` and `WriteStream` for the simulated `fs`. They are Node's own classes, redirected
 * through their `fs` option.
 * @param calls the callback variants of `open`, `read`, `write` and `close`
 */
export function createStreams(calls: object): Readonly<Record<'ReadStream' | 'WriteStream', StreamClass>> {
  const createSubclass = (baseClass: unknown): StreamClass =>
    makeCallable(
      class extends (baseClass as StreamClass) {
        constructor(path: string, options?: object | string) {
          super(path, { fs: calls, ...(typeof options === 'string' ? { encoding: options } : options) });
        }
      },
    );
  return { ReadStream: createSubclass(fs.ReadStream), WriteStream: createSubclass(fs.WriteStream) };
}
