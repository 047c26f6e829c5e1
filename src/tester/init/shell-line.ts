/** Projects give their commands as lines for a shell. A scenario's `command` is a list of words. */

import { catchError } from '../../base/lib/attempt.ts';
import { quoteWord, splitCommand } from '../../systems/process/command-words.ts';
import { findProgram } from '../../systems/process/find-program.ts';
import { ProgramError } from '../../systems/process/program-error.ts';

export const BUILD_COMMAND =
  /^(\w+=\S* )*(\.\/)?(go build|cargo build|c?make|mvnw?|gradlew?|ant|javac|gcc|g\+\+|clang\+*)( |$)/;

export function joinWords(words: readonly string[]): string {
  return words.map(quoteWord).join(' ');
}

/** Whether a line means more to a shell than a program and its arguments. */
export function needsShell(line: string): boolean {
  const unquoted = line.replace(/'[^']*'|"[^"$`]*"|\\./g, '_');
  return /[|&;<>()$`*\n"']|^\w+=|^(cd|\.|source|export) /.test(unquoted);
}

/** Takes `sh -c '...'` apart. Any other line is one for `sh`. */
export function unwrapShell(line: string): { readonly shell: string; readonly line: string } {
  const shell = /^(?:\/usr)?(?:\/bin\/)?(a?sh|bash) -[el]*c /.exec(line.trim())?.[1];
  if (shell === undefined || needsShell(line.trim())) return { shell: 'sh', line: line.trim() };
  const inner = unwrapShell(splitCommand(line)[2] ?? '');
  return { shell: shell === 'bash' ? shell : inner.shell, line: inner.line };
}

/** Returns a line as a scenario's `command`. */
export function toCommand(line: string, shell = 'sh'): string {
  return needsShell(line) ? `${shell} -c ${quoteWord(line)}` : line;
}

/** Makes a line find programs in a folder of the project first, such as `.venv/bin`. */
export function preferPrograms(line: string, folder: string, isThere: (program: string) => boolean): string {
  const [program = ''] = line.split(' ');
  if (needsShell(line) || program.includes('/') || /^(ba)?sh$/.test(program))
    return `PATH=$PWD/${folder}:$PATH; ${line}`;
  return isThere(program) ? `${folder}/${line}` : line;
}

export function isInstalled(program: string): boolean {
  return !(catchError(ProgramError, () => findProgram(program, program)) instanceof ProgramError);
}
