/** Finds the C++ compiler, and the flags that make different compilers agree. */
import { spawnSync } from 'node:child_process';
import { badUsage, type UserError } from '../../base/os/user-error.ts';

export interface Compiler {
  readonly command: readonly string[];
  /** What `--version` prints. */
  readonly version: string;
  readonly canFillVariables: boolean;
  /** clang and g++ 13 trap at the end of a function that lacks a `return`, unless they get these. */
  readonly returnFlags: readonly string[];
}

const MAX_ERROR_LINES = 12;
const ADVICE = 'install g++ or clang, or set CXX';

let knownCompiler: Compiler | undefined;

/** @throws UserError of usage, since this is no fault of a solution and must not cost a student any points */
export function findCompiler(): Compiler {
  if (knownCompiler !== undefined) return knownCompiler;
  const { status, stdout } = askCompiler('--version');
  if (status !== 0) throw badUsage(`cannot start the C++ compiler ${readCommand()[0]}; ${ADVICE}`);
  const accepts = (flag: string): boolean => askCompiler(flag, '-fsyntax-only', '-xc++', '-').status === 0;
  knownCompiler = {
    command: readCommand(),
    version: stdout,
    canFillVariables: accepts('-ftrivial-auto-var-init=zero'),
    returnFlags: ['-fno-strict-return', '-fno-unreachable-traps'].filter(accepts),
  };
  return knownCompiler;
}

/** Returns a name such as `c++ (Debian 12.2.0-14) 12.2.0`. */
export function describeCompiler(): string {
  return findCompiler().version.split('\n', 1).join('').trim();
}

/** Runs the compiler unconfined, so the words must name no file of a student. */
export function askCompiler(...words: readonly string[]): {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
} {
  const [tool = '', ...first] = readCommand();
  const env = { ...process.env, LC_ALL: 'C' };
  return spawnSync(tool, [...first, ...words], { input: '', encoding: 'utf8', env });
}

/** Creates the error for a compiler that has rejected code of Orrery's own. */
export function blameCompiler(printed: string): UserError {
  const problem = `the C++ compiler ${readCommand().join(' ')} cannot build a correct program; ${ADVICE}:`;
  return badUsage(formatToolError(problem, printed));
}

/** Appends what a tool has printed, from its first error on. */
export function formatToolError(problem: string, printed: string): string {
  const lines = printed.trimEnd().split('\n');
  const firstError = lines.findIndex((line) => /error|undefined/i.test(line));
  return [problem, ...lines.slice(Math.max(0, firstError)).slice(0, MAX_ERROR_LINES)].join('\n  ');
}

function readCommand(): readonly string[] {
  return (process.env['CXX']?.trim() || 'c++').split(/\s+/);
}
