/** Decides how an executable or a library is measured, and reads it once in each worker. */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { attempt } from '../../../../base/lib/attempt.ts';
import { memoize } from '../../../../base/lib/memoize.ts';
import { isWithin } from '../../../../base/os/is-within.ts';
import type { GapReason } from '../../../../runner/search/pool/code-facts.ts';
import type { Project } from '../project.ts';
import { readSymbols, readTextSection, runTool } from './binutils.ts';
import { Breakpoints } from './breakpoints.ts';
import { readLineTable } from './line-table.ts';
import { isDependency } from './own-sources.ts';
import { PYTHON_LAYOUTS, type PythonLayout } from './python.ts';

const PYTHON = /^(?:lib)?python(\d[\d.]*?[a-z]*)?(?:\.so[\d.]*)?$/;
const OTHER_RUNTIME = /^(java|ruby|php|php-fpm|perl|beam\.smp|dotnet|mono|bun|deno|lua|luajit|pypy)[\d.]*$/;

export interface CodeFile {
  readonly breakpoints: Breakpoints;
  /** `codeType` is the distance of `PyCode_Type` from the base of the mapped code. */
  readonly python?: { readonly layout: PythonLayout; readonly codeType: number };
}

/** Is undefined for a file that is neither the project's nor runs the project's code. */
type Opened = CodeFile | GapReason | undefined;

interface Request {
  readonly path: string;
  readonly project: Project;
}

export function openCodeFile(path: string, project: Project, hostFolder: string): Opened {
  const name = basename(path);
  const isOwn = (isWithin(path, project.root) || isWithin(path, hostFolder)) && !isDependency(project, path);
  if (isOwn || PYTHON.test(name)) return readOnce({ path, project });
  if (/^node(js)?[-\d]*$/.test(name)) return 'node';
  return OTHER_RUNTIME.test(name) ? 'runtime' : undefined;
}

/** Each host may have its own copy of a program, or another program under the same name. */
const hashFile = memoize(
  (path: string) => createHash('sha256').update(readFileSync(path)).digest('hex'),
  (path) => {
    const { dev, ino, size, ctimeMs } = statSync(path);
    return `${dev} ${ino} ${size} ${ctimeMs}`;
  },
);

const readOnce = memoize(
  (request: Request): Opened => {
    try {
      return PYTHON.test(basename(request.path)) ? readPython(request) : readCompiled(request);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'no-tools' : 'unreadable';
    }
  },
  ({ path, project }) => `${hashFile(path)} ${project.workingFolder}`,
);

function readCompiled({ path, project }: Request): Opened {
  const text = readTextSection(path);
  const table = readLineTable(path, text, project);
  return table.size === 0 ? 'no-lines' : { breakpoints: new Breakpoints(readFileSync(path), text, table) };
}

/** An exiting interpreter calls one of these before it frees its code objects. The compiler may have inlined the others. */
const PYTHON_EXITS = ['Py_FinalizeEx', 'Py_Exit', 'PyGC_Collect'];

function readPython({ path }: Request): Opened {
  const [codeType, debug, freeThreaded, ...exits] = readSymbols(path, 'exported', [
    'PyCode_Type',
    '_Py_NegativeRefcount',
    '_Py_DecRefShared',
    ...PYTHON_EXITS,
  ]);
  // The interpreter is in a library.
  if (codeType === undefined) return undefined;
  // Debug builds and those without the GIL may have other offsets.
  const layout = debug || freeThreaded ? undefined : PYTHON_LAYOUTS[readPythonVersion(path)];
  if (layout === undefined) return 'python';
  const text = readTextSection(path);
  const table = new Map(exits.flatMap((address) => (address ? [[address, []] as const] : [])));
  return {
    breakpoints: new Breakpoints(readFileSync(path), text, table),
    python: { layout, codeType: codeType - text.address + text.offset },
  };
}

/** A library cannot be run, and a program may need its own environment, so the file's name is the second choice. */
function readPythonVersion(path: string): string {
  const name = basename(path);
  const printed = name.startsWith('lib') ? undefined : attempt(() => runTool(path, ['-V']));
  return /\d+\.\d+/.exec(printed ?? name)?.[0] ?? '';
}
