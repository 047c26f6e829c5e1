import { accessSync, constants, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { attempt } from '../base/lib/attempt.ts';
import { EXIT } from '../base/os/exit-status.ts';
import { isCheckout } from '../base/os/home.ts';

/**
 * Runs one of this program's CommonJS bundles with its V8 code cache, which halves startup time. `make` writes
 * the caches of a checkout, by setting ORRERY_WRITE_CODE_CACHE. An installed package writes them at first use.
 *
 * A cache is code, so it lies next to its bundle: only those who may replace the bundle can replace it.
 * @returns the bundle's exports
 */
export function runBundle(path: string): unknown {
  const bundle = readFileSync(path);
  // V8 parses one-byte strings twice as fast. This is safe because only comments in a bundle are non-ASCII.
  const source = `(function (exports, require, module, __filename, __dirname) {${bundle.toString('latin1')}\n})`;
  // Under the tracer, which sets this variable, a run would depend on whether some command has written the cache yet.
  const script = process.env['ANTITHESIS_SDK_LOCAL_OUTPUT']
    ? new Script(source, { filename: path })
    : compileWithCache(path, source, bundle);
  const module = { exports: {} };
  // The caller is a bundle in the same folder, so its `require` serves. `createRequire` would load Node's ESM loader.
  script.runInThisContext()(module.exports, require, module, path, dirname(path));
  return module.exports;
}

function compileWithCache(path: string, source: string, bundle: Buffer): Script {
  // V8 does not notice the cache of another processor, and crashes on it.
  const cachePath = path.replace(/\.cjs$/, `.${process.arch}.cache`);
  const cachedData = attempt(() => readCache(cachePath, bundle));
  const script = new Script(source, { filename: path, ...(cachedData === undefined ? {} : { cachedData }) });
  // A worker has flags, under which V8 may need another cache than a command does.
  const isFirstUse = script.cachedDataRejected !== false && process.execArgv.length === 0 && !isCheckout();
  if (isFirstUse || process.env['ORRERY_WRITE_CODE_CACHE']) {
    const flagsAtStart = cachedDataVersionTag();
    process.once('exit', (status) => {
      // A refused command has compiled little, and V8 rejects what was written under other flags.
      if (status < EXIT.badInput && cachedDataVersionTag() === flagsAtStart)
        attempt(() => writeCache(cachePath, script, bundle));
    });
  }
  return script;
}

/** A cache ends with a copy of its bundle, since V8 would accept it for any bundle of the same length. */
function readCache(path: string, bundle: Buffer): Buffer | undefined {
  const file = readFileSync(path);
  return file.subarray(-bundle.length).equals(bundle) ? file.subarray(0, -bundle.length) : undefined;
}

function writeCache(path: string, script: Script, bundle: Buffer): void {
  // A read-only installation would otherwise serialize its code in every run.
  accessSync(dirname(path), constants.W_OK);
  const file = Buffer.concat([script.createCachedData(), bundle]);
  const temporaryPath = `${path}.${process.pid}`;
  try {
    // V8 checks no checksum, so a power failure must not leave a cache with holes.
    // Containers that share the folder can have the same process ID, and must not write into one file.
    writeFileSync(temporaryPath, file, { flag: 'wx', mode: 0o644, flush: true });
    renameSync(temporaryPath, path);
  } finally {
    rmSync(temporaryPath, { force: true });
  }
}
