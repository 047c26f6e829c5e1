/**
 * Compiles one source into the cache. An object is named by the contents of the files that went into it, so an edit
 * costs one file, and a class shares the objects of the framework.
 */
import { randomUUID } from 'node:crypto';
import {
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { findCacheFolder } from '../../base/os/cache-folder.ts';
import { badInput, type UserError, undecided } from '../../base/os/user-error.ts';
import { ADAPTER_FOLDER, createDraftFolder, publish, toCachePath } from './build-cache.ts';
import { blameCompiler, findCompiler, formatToolError } from './compiler.ts';
import { findConfinementObstacle, runTool, type ToolResult } from './confinement.ts';
import { beginsWithStandardHeaders, precompileStandardHeaders } from './standard-headers.ts';

/** With this flag, a debugger shows variables. It finds the sources by the folder that the object names. */
export const FULL_DEBUG_INFO = '-g2';

/** Differs from each file, which is read as Latin-1. */
const UNREADABLE = '\uFFFD';
const MISSING_RETURN = /^(?:\.\/)?(.+:\d+):\d+: warning: .*\[-Wreturn-type\]$/gm;

/** Returns the path of the object. */
export function compile(folder: string, source: string, flags: readonly string[]): string | UserError {
  const { command, version } = findCompiler();
  const read = (name: string): string => readSource(folder, name) ?? UNREADABLE;
  // A new header may take the place of one that was missing, or came from the system.
  const headerNames = readdirSync(folder).filter((name) => /\.h\w*(\.gch)?$/.test(name));
  const place = flags.includes(FULL_DEBUG_INFO) ? resolve(folder) : '';
  const inputs = [...command, version, ...flags, place, headerNames.sort().join('/'), source, read(source)];
  // This file lists the headers of the last compilation of this source, as a rule for make.
  const rulePath = toCachePath(inputs, '.d');
  const findObject = (rule: string): string =>
    toCachePath([...inputs, ...listHeaders(rule).flatMap((name) => [name, read(name)])], '.o');
  const known = attempt(() => findObject(readFileSync(rulePath, 'utf8')));
  if (known !== undefined && existsSync(known)) return known;
  using draft = createDraftFolder();
  const inDraft = (name: string): string => join(draft.path, name);
  const startMs = Date.now();
  const result = runCompiler(folder, source, flags, draft.path);
  if (!result.hasWorked) return explainFailure(folder, result);
  const rule = readFileSync(inDraft('rule'), 'utf8');
  const isSavedMeanwhile = listHeaders(rule).some((name) => {
    const savedMs = attempt(() => statSync(resolve(folder, name)).mtimeMs) ?? 0;
    return savedMs >= startMs && savedMs <= Date.now();
  });
  // It is unknown which version the compiler has read, so no later build may find this object.
  const object = isSavedMeanwhile ? toCachePath([randomUUID()], '.o') : findObject(rule);
  writeFileSync(
    inDraft('returns'),
    [...result.stderr.matchAll(MISSING_RETURN)].map(([, line]) => line).join('\n'),
  );
  publish(inDraft('returns'), `${object}.returns`);
  publish(inDraft('object'), object);
  renameSync(inDraft('rule'), rulePath);
  return object;
}

/** Returns the places, such as `MP1Node.cpp:80`, at which a function of this object can end without its `return`. */
export function listMissingReturns(object: string): readonly string[] {
  return attempt(() => readFileSync(`${object}.returns`, 'utf8'))?.match(/.+/g) ?? [];
}

/** Creates the error for a failure of the compiler or the linker. Only one of input is the solution's fault. */
export function explainFailure(folder: string, { wasStopped, stderr: printed }: ToolResult): UserError {
  if (wasStopped)
    return undecided(
      formatToolError(
        `the compiler was stopped, or ran out of memory or space; try again, and if that repeats, look for endless includes or templates`,
        printed,
      ).trimEnd(),
    );
  if (folder === ADAPTER_FOLDER) return blameCompiler(printed);
  const advice = printed.includes('Permission denied')
    ? '\n  a solution may read only the files in its folder'
    : '';
  return badInput(formatToolError(`${folder} does not compile:`, printed) + advice);
}

/** Returns nothing for a file that the compiler cannot read, so that a link gets nobody another's object. */
export function readSource(folder: string, name: string): string | undefined {
  const path = attempt(() => realpathSync.native(resolve(folder, name)));
  if (path === undefined || !statSync(path).isFile()) return undefined;
  const isOwn = [folder, ADAPTER_FOLDER].some((root) =>
    path.startsWith(join(realpathSync.native(root), '/')),
  );
  return isOwn || findConfinementObstacle() ? attempt(() => readFileSync(path, 'latin1')) : undefined;
}

function runCompiler(folder: string, source: string, flags: readonly string[], scratch: string): ToolResult {
  const outputs = ['-MMD', '-MT', 'object', '-MF', join(scratch, 'rule'), '-o', join(scratch, 'object')];
  const run = (more: readonly string[], readable: readonly string[]): ToolResult =>
    runTool([...findCompiler().command, ...flags, ...more, '-c', source, ...outputs], folder, {
      readable: [folder, ADAPTER_FOLDER, ...readable],
      scratch,
    });
  // The adapter's own code needs no care, and MP1Node.h is the first of the student's that it includes.
  const first = source.startsWith(ADAPTER_FOLDER) ? 'MP1Node.h' : source;
  const isUsual = beginsWithStandardHeaders(first, (name) => readSource(folder, name) ?? '');
  const header = isUsual ? precompileStandardHeaders(flags) : undefined;
  const precompiled = header === undefined ? [] : ['-include', header];
  // Up to g++ 12, <string> has brought `uint32_t` along, and solutions rely on that.
  const result = run([...precompiled, '-include', 'cstdint'], header ? [header, `${header}.gch`] : []);
  // Neither a warning, a stale precompiled header nor C++98 may fail a solution, or bury its first error.
  return result.hasWorked ? result : run(['-w', '-include', 'stdint.h'], []);
}

/** Leaves out the precompiled header, which is no input of its own. */
function listHeaders(rule: string): readonly string[] {
  const words = rule.replaceAll('\\\n', ' ').match(/(?:\\ |\S)+/g) ?? [];
  return words
    .slice(1)
    .map((word) => word.replaceAll(/\\([ #])|\$(\$)/g, '$1$2'))
    .filter((name) => !name.startsWith(findCacheFolder('course')) || !/\/\w{32}\.h(\.gch)?$/.test(name));
}
