/** Confines the compiler and the programs of a solution, by starting them through adapter/confine.cpp. */
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { attempt, catchError } from '../../base/lib/attempt.ts';
import { EXIT } from '../../base/os/exit-status.ts';
import { reportNote } from '../../base/os/notes.ts';
import { badUsage, UserError } from '../../base/os/user-error.ts';
import { tryFindProgram } from '../../systems/process/find-program.ts';
import { ADAPTER_FOLDER, createDraftFolder, publish, toCachePath } from './build-cache.ts';
import { askCompiler, blameCompiler, describeCompiler, findCompiler } from './compiler.ts';

/** What a process may reach besides the files of the system and of the compiler. */
export interface Reach {
  readonly readable: readonly string[];
  /** The only folder in which it may write. */
  readonly scratch: string;
}

export interface ToolResult {
  readonly hasWorked: boolean;
  /** Whether a signal, a limit or a shortage has ended it, so that a failure says nothing about its input. */
  readonly wasStopped: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

/** A tool may start processes, and a program only threads. */
type Role = 'tool' | 'program' | 'unconfined';

const LAUNCHER_SOURCE = join(ADAPTER_FOLDER, 'confine.cpp');
/** Not all of /usr, since containers often have their work in /usr/src. */
const INSTALLED_FOLDERS = ['bin', 'lib', 'lib64', 'libexec', 'include'];
const SYSTEM_PATHS = [
  '/etc/ld.so.cache',
  '/etc/ld.so.conf',
  '/etc/ld.so.conf.d',
  '/dev/urandom',
  '/nix/store',
];
/** A few lines of templates or macros can keep a compiler busy forever. */
const TOOL_LIMITS = {
  ORRERY_MEMORY_BYTES: `${4 * 2 ** 30}`,
  ORRERY_FILE_BYTES: `${2 ** 30}`,
  ORRERY_CPU_SECONDS: '120',
  ORRERY_CORE_BYTES: '0',
};
const TOOL_TIMEOUT_MS = 600_000;
const MAX_TOOL_OUTPUT_BYTES = 2 ** 26;
/** A compiler's driver exits as after any error if its child is killed, or lacks memory or space. Quoted code is indented. */
const STOPPED_CHILD =
  /^(?!\s).*(signal terminated program|terminated with signal|unable to execute command|failed due to signal|out of memory|memory exhausted|Cannot allocate memory|No space left on device|Disk quota exceeded|Resource temporarily unavailable|Input\/output error)/m;
const TINY_PROGRAM = '#include <string>\nint main() { return std::string().size(); }';

class ConfinementError extends UserError {
  readonly obstacle: string;

  constructor(obstacle: string) {
    super(EXIT.badUsage, `cannot confine a solution: ${obstacle}; try again`);
    this.obstacle = obstacle;
  }
}

let knownSystemPaths: readonly string[] | undefined;
let probe: { readonly obstacle: string | undefined } | undefined;
let hasWarned = false;

/**
 * Says why this system cannot confine a solution, as a clause such as `Landlock is not available (…)`. Solutions then
 * run unconfined.
 * @throws UserError if the compiler does not work at all
 */
export function findConfinementObstacle(): string | undefined {
  if (probe !== undefined) return probe.obstacle;
  const program = toCachePath([...identifyLauncher(), ...listSystemPaths()], '.tiny');
  const result = catchError(ConfinementError, () => tryTinyProgram(program));
  probe = { obstacle: result instanceof ConfinementError ? result.obstacle : result };
  return probe.obstacle;
}

/** @throws UserError of usage if this process would run solutions unconfined */
export function requireConfinement(): void {
  const obstacle = findConfinementObstacle();
  if (obstacle !== undefined) throw new ConfinementError(obstacle);
}

/** Says once on the standard error that solutions run unconfined, if they do. */
export function warnIfUnconfined(): void {
  const obstacle = hasWarned ? undefined : findConfinementObstacle();
  hasWarned = true;
  if (obstacle !== undefined)
    reportNote(
      `warning: a solution can reach your files and network, as it cannot be confined: ${obstacle}\n`,
    );
}

/** Returns the words to put before a student's program. Call `checkConfined` if it fails. */
export function confineProgram(program: string, scratch: string): readonly string[] {
  // A sanitizer reads the map of its own memory.
  return formatLauncher(chooseRole('program'), { readable: [program, '/proc/self'], scratch });
}

/** @throws UserError of usage if the process with this scratch folder was not started, which is no student's fault */
export function checkConfined(scratch: string): void {
  const cause = attempt(() => readFileSync(`${scratch}.error`, 'utf8'));
  if (cause === undefined) return;
  rmSync(`${scratch}.error`);
  throw new ConfinementError(cause);
}

/** Runs a tool that reads a student's files, such as the compiler. */
export function runTool(command: readonly string[], folder: string, reach: Reach): ToolResult {
  return runAs(chooseRole('tool'), command, folder, reach);
}

/** @throws UserError of usage if the compiler has stopped working, as on a full disk */
export function checkCompiler(role: Role = chooseRole('tool')): void {
  using draft = createDraftFolder();
  const { hasWorked, stderr } = buildTinyProgram(role, draft.path);
  if (!hasWorked) throw blameCompiler(stderr);
}

function chooseRole(role: Role): Role {
  return findConfinementObstacle() === undefined ? role : 'unconfined';
}

/** Returns what has failed. A wrapper such as ccache may need files that a confined compiler does not get. */
function tryTinyProgram(program: string): string | undefined {
  using draft = createDraftFolder();
  const describe = (subject: string, stderr: string): string =>
    `${subject} does not work when confined (${stderr.trim().split('\n', 1)})`;
  if (!existsSync(program)) {
    const { hasWorked, stderr } = buildTinyProgram('tool', draft.path);
    if (!hasWorked) {
      checkCompiler('unconfined');
      return describe(describeCompiler(), stderr);
    }
    chmodSync(join(draft.path, 'tiny'), 0o755);
    publish(join(draft.path, 'tiny'), program);
  }
  const { hasWorked, stderr } = runAs('program', [program], '/', {
    readable: [program],
    scratch: draft.path,
  });
  return hasWorked ? undefined : describe('a correct program', stderr);
}

function buildTinyProgram(role: Role, scratch: string): ToolResult {
  const reach = { readable: [], scratch };
  const command = [...findCompiler().command, '-pthread', '-xc++', '-', '-o', 'tiny'];
  const result = runAs(role, command, scratch, reach, TINY_PROGRAM);
  return result.hasWorked ? runAs(role, ['ar', 'rcs', 'tiny.a', 'tiny'], scratch, reach) : result;
}

function runAs(role: Role, command: readonly string[], folder: string, reach: Reach, input = ''): ToolResult {
  const [launcher = '', ...words] = [...formatLauncher(role, reach), ...command];
  const { status, stdout, stderr, error } = spawnSync(launcher, words, {
    cwd: folder,
    env: { ...process.env, ...TOOL_LIMITS, TMPDIR: reach.scratch, LC_ALL: 'C' },
    input,
    encoding: 'utf8',
    timeout: TOOL_TIMEOUT_MS,
    maxBuffer: MAX_TOOL_OUTPUT_BYTES,
  });
  if (stderr === null || stderr === undefined)
    throw badUsage(`cannot start ${command[0]}: ${error?.message}`);
  checkConfined(reach.scratch);
  return {
    hasWorked: status === 0,
    wasStopped: status === null || STOPPED_CHILD.test(stderr),
    stdout,
    stderr,
  };
}

function formatLauncher(role: Role, { readable, scratch }: Reach): readonly string[] {
  return [
    findLauncher(),
    role,
    scratch,
    ...listSystemPaths(),
    ...readable.map((path) => resolve(path)),
    '--',
  ];
}

function identifyLauncher(): readonly (string | Buffer)[] {
  const { command, version } = findCompiler();
  return [...command, version, readFileSync(LAUNCHER_SOURCE)];
}

function findLauncher(): string {
  const launcher = toCachePath(identifyLauncher(), '.confine');
  if (existsSync(launcher)) return launcher;
  using draft = createDraftFolder();
  const { status, stderr } = askCompiler('-std=c++11', LAUNCHER_SOURCE, '-o', join(draft.path, 'confine'));
  if (status !== 0) throw blameCompiler(stderr);
  publish(join(draft.path, 'confine'), launcher);
  return launcher;
}

/** The compiler may be installed anywhere, so it is asked where it looks for programs, libraries and headers. */
function listSystemPaths(): readonly string[] {
  if (knownSystemPaths !== undefined) return knownSystemPaths;
  const tools = [findCompiler().command[0] ?? '', 'ar', 'addr2line']
    .flatMap((name) => tryFindProgram(name) ?? [])
    .map((path) => realpathSync(path));
  const bins = tools.map(dirname).filter((folder) => folder.endsWith('/bin'));
  const prefixes = ['/', '/usr', '/usr/local', ...bins.map(dirname)];
  const searched = askCompiler('-print-search-dirs').stdout.split(/[\n:=]/);
  const included = askCompiler('-E', '-v', '-xc++', '-').stderr.match(/(?<=^ )\/.*/gm) ?? [];
  const paths = [
    ...prefixes.flatMap((prefix) => INSTALLED_FOLDERS.map((name) => join(prefix, name))),
    ...[...SYSTEM_PATHS, ...tools, ...searched, ...included].filter(isAbsolute),
  ];
  const real = [...new Set(paths.flatMap((path) => attempt(() => realpathSync.native(path)) ?? []))];
  knownSystemPaths = real.filter((path) => !real.some((other) => path.startsWith(`${other}/`)));
  return knownSystemPaths;
}
