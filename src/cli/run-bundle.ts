import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { attempt } from '../base/lib/attempt.ts';

/**
 * Runs one of this program's CommonJS bundles with the V8 code cache made at build time, which halves startup
 * time. If the cache is missing (as in the published package) or from another V8 version, the bundle is
 * compiled normally.
 *
 * `make` creates the caches by running the program once with ORRERY_WRITE_CODE_CACHE set.
 *
 * @param path the bundle; its cache is the `.cache` file next to it
 * @returns the bundle's exports
 */
export function runBundle(path: string): unknown {
  // V8 does not notice the cache of another processor, and crashes on it.
  const cachePath = path.replace(/\.cjs$/, `.${process.arch}.cache`);
  // V8 parses one-byte strings twice as fast. This is safe because only comments in a bundle are non-ASCII.
  const text = readFileSync(path, 'latin1');
  const source = `(function (exports, require, module, __filename, __dirname) {${text}\n})`;
  const cachedData = attempt(() => readFileSync(cachePath));
  const script = new Script(source, { filename: path, ...(cachedData === undefined ? {} : { cachedData }) });
  if (process.env['ORRERY_WRITE_CODE_CACHE'])
    process.once('exit', () => {
      // A command that starts meanwhile must not read half of it.
      writeFileSync(`${cachePath}.${process.pid}`, script.createCachedData());
      renameSync(`${cachePath}.${process.pid}`, cachePath);
    });
  const module = { exports: {} };
  // The caller is a bundle in the same folder, so its `require` serves. `createRequire` would load Node's ESM loader.
  script.runInThisContext()(module.exports, require, module, path, dirname(path));
  return module.exports;
}
