/** Builds a solution without its Makefile, and writes only into the cache. */
import { chmodSync, existsSync, readdirSync } from 'node:fs';
import { join, parse } from 'node:path';
import { joinWithAnd } from '../../base/lib/words.ts';
import { EXIT } from '../../base/os/exit-status.ts';
import { badInput, UserError } from '../../base/os/user-error.ts';
import { ADAPTER_FOLDER, createDraftFolder, publish, toCachePath } from './build-cache.ts';
import { compile, explainFailure, FULL_DEBUG_INFO, listMissingReturns, readSource } from './compile.ts';
import { findCompiler } from './compiler.ts';
import { checkCompiler, runTool, warnIfUnconfined } from './confinement.ts';
import { describeMissingFramework, hasStore } from './find-solution.ts';

/** `hosted` runs on Orrery's network. The other two are the framework's own program, with a forced seed. */
export type BuildKind = 'hosted' | 'framework' | 'sanitized';
/** What a debugger can show. The machine code is the same. */
export type DebugInfo = 'lines' | 'variables';

/** The files that the adapter replaces. */
export const FRAMEWORK_FILES: readonly string[] = ['Application.cpp', 'EmulNet.cpp', 'Log.cpp'];

const IS_LINUX = process.platform === 'linux';
const ADAPTER_FILES: Readonly<Record<BuildKind, readonly string[]>> = {
  hosted: ['bridge.cpp', 'heap.cpp', 'guard.cpp', 'repeatable.cpp'],
  framework: ['guard.cpp', 'repeatable.cpp', ...(IS_LINUX ? ['count-ticks.cpp', 'huge-pages.cpp'] : [])],
  sanitized: ['repeatable.cpp'],
};
const SANITIZERS = ['-fsanitize=address,bool', '-fsanitize-recover=address'];
/** addr2line needs fixed addresses, and only the linkers of Linux can wrap a function. */
const LINUX_LINK_FLAGS: Readonly<Record<BuildKind, readonly string[]>> = {
  // The student's calls of `malloc` go to heap.cpp. A method that a student has added to `Log` or `EmulNet` comes from
  // the student's file, and all others from the adapter.
  hosted: ['-no-pie', '-Wl,--wrap=malloc', '-Wl,--allow-multiple-definition'],
  // For count-ticks.cpp and huge-pages.cpp.
  framework: ['-no-pie', '-Wl,--wrap=main', '-Wl,--wrap=_ZN7MP1Node8nodeLoopEv', '-Wl,--wrap=_Znwm'],
  sanitized: ['-no-pie'],
};
/** A backup, such as `MP1Node_old.cpp`, must not supply what the solution itself lacks. */
const BACKUP = /^MP[12]Node.+\.\w+$/;

/**
 * Returns the path of the program.
 * @throws UserError of input with the compiler's first lines, or of another status if the solution may not be at fault
 */
export function buildSolution(folder: string, kind: BuildKind, debugInfo: DebugInfo = 'lines'): string {
  warnIfUnconfined();
  const { required, optional } = compileSolution(folder, kind, debugInfo);
  const failure = required.find((object) => object instanceof UserError);
  const program = failure ?? link(folder, required.filter(isPath), optional.filter(isPath), kind);
  if (isPath(program)) return program;
  checkCompiler();
  const missing = describeMissingFramework(folder);
  if (missing !== undefined)
    throw badInput(
      `${folder} ${missing}; copy the course's handout there, or pass it to grade with --framework FOLDER`,
    );
  const errors = [...required, ...optional, program].filter((result) => result instanceof UserError);
  throw errors.find(({ status }) => status !== EXIT.badInput) ?? errors[0];
}

/** Returns what the compiler has found in a solution that builds, also if the build came from the cache. */
export function listBuildWarnings(folder: string): readonly string[] {
  const { required, optional } = compileSolution(folder, 'hosted', 'lines');
  const places = [...new Set([...required, ...optional].filter(isPath).flatMap(listMissingReturns))];
  if (places.length === 0) return [];
  return [
    `a function can end without its return, at ${joinWithAnd(places)}; other compilers may crash there`,
  ];
}

function compileSolution(folder: string, kind: BuildKind, debugInfo: DebugInfo) {
  const makefile = readSource(folder, 'Makefile') ?? '';
  const flags = chooseFlags(makefile, kind, debugInfo);
  const names = ['MP1Node.cpp', ...(hasStore(folder) ? ['MP2Node.cpp'] : [])];
  if (kind !== 'hosted') names.push('Application.cpp');
  const required = names.map((name) => compile(folder, name, flags));
  if (required.some((object) => object instanceof UserError)) return { required, optional: [] };
  if (kind === 'hosted') {
    const more = ['-fno-access-control', '-iquote.', ...(hasStore(folder) ? ['-DHAS_STORE'] : [])];
    required.push(compile(folder, join(ADAPTER_FOLDER, 'framework.cpp'), [...flags, ...more]));
  }
  for (const name of ADAPTER_FILES[kind]) required.push(compile(ADAPTER_FOLDER, name, ['-O2', '-std=c++11']));
  // The linker takes from an archive only what it needs, so experiments do no harm, even broken ones.
  const optional = readdirSync(folder)
    .filter((name) => /^[^.@-].*\.(cpp|cc|cxx)$/.test(name) && ![...names, 'Application.cpp'].includes(name))
    .filter((name) => !BACKUP.test(name) || makefile.includes(parse(name).name))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .map((name) => compile(folder, name, flags));
  return { required, optional };
}

function isPath(result: string | UserError): result is string {
  return typeof result === 'string';
}

function chooseFlags(makefile: string, kind: BuildKind, debugInfo: DebugInfo): readonly string[] {
  const { returnFlags, canFillVariables } = findCompiler();
  const flags = [
    /^[^#\n]*(-std=(?:c|gnu)\+\+\w+)/m.exec(makefile)?.[1] ?? '-std=c++11',
    // No optimization, since solutions that lack a `return` earn full points under the course's Makefile.
    ...['-O0', '-Wreturn-type', ...returnFlags],
    // Older versions of addr2line cannot read DWARF 5.
    ...['-gdwarf-4', debugInfo === 'lines' ? '-g1' : FULL_DEBUG_INFO],
    // The checks of the standard library abort at mistakes that often do no harm, so no run with points has them.
    ...(kind === 'sanitized' ? [...SANITIZERS, '-D_GLIBCXX_DEBUG'] : []),
  ];
  if (kind === 'framework' || !canFillVariables) return flags;
  // Solutions read fields that the framework's `Message` never sets. Zeros make that repeat, and a pattern shows it.
  return [...flags, `-ftrivial-auto-var-init=${kind === 'hosted' ? 'zero' : 'pattern'}`];
}

function link(
  folder: string,
  objects: readonly string[],
  optionalObjects: readonly string[],
  kind: BuildKind,
): string | UserError {
  const flags = [
    '-pthread',
    ...(IS_LINUX ? LINUX_LINK_FLAGS[kind] : []),
    ...(kind === 'sanitized' ? SANITIZERS : []),
  ];
  const program = toCachePath([...flags, ...objects, ...optionalObjects], '');
  if (existsSync(program)) return program;
  using draft = createDraftFolder();
  const archive = optionalObjects.length > 0 ? ['optional.a'] : [];
  const commands = [
    ...archive.map((name) => ['ar', 'rcs', name, ...optionalObjects]),
    [...findCompiler().command, ...flags, ...objects, ...archive, '-o', 'program'],
  ];
  for (const command of commands) {
    const reach = { readable: [...objects, ...optionalObjects], scratch: draft.path };
    const result = runTool(command, draft.path, reach);
    if (!result.hasWorked) return explainFailure(folder, result);
  }
  // A confined linker cannot change the mode of a file.
  chmodSync(join(draft.path, 'program'), 0o755);
  publish(join(draft.path, 'program'), program);
  return program;
}
