/** Runs a solution in its own framework, whose ordinary heap and stack show bugs that the adapter's would hide. */
import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { createEnvironment } from '../../systems/process/environment.ts';
import { estimateSlowdown } from '../../systems/sandbox/load/watchdog.ts';
import { FRAMEWORK_FILES } from './build.ts';
import { createDraftFolder, publish, toCachePath } from './build-cache.ts';
import { checkConfined, confineProgram } from './confinement.ts';
import { describeEnd, LIMIT_VARIABLES, LIMITS, type ProgramEnd } from './describe-end.ts';
import { createScratchFolder } from './solution-process.ts';
import { formatConf } from './testcase-conf.ts';

export interface FrameworkRun {
  /** The text of `dbg.log`. */
  readonly log: string;
  /** Set unless the program has ended normally. */
  readonly end: ProgramEnd | undefined;
  /** Set if the student's test driver has played fewer ticks than the course's. */
  readonly earlyEnd: string | undefined;
}

/** A program that sleeps uses no CPU time. */
const WALL_SECONDS = 2 * LIMITS.frameworkCpuSeconds;
/** The course's Application.cpp plays so many ticks, and starts four nodes in each of the first. */
const [COURSE_TICKS, STARTS_PER_TICK] = [700, 4];

export function listMissingFrameworkFiles(folder: string): readonly string[] {
  const main = attempt(() => readFileSync(join(folder, 'Application.cpp'), 'latin1'));
  const headers = main?.includes('"Application.h"') ? ['Application.h'] : [];
  return [...FRAMEWORK_FILES, ...headers].filter((name) => !existsSync(join(folder, name)));
}

/** The framework draws its own keys and failures from the scenario's seed. */
export function runInFramework(program: string, scenario: Scenario): FrameworkRun {
  const { log, printed, status, isLate } = executeFramework(program, scenario, LIMIT_VARIABLES);
  const limit = isLate ? `ran for more than ${WALL_SECONDS} s` : undefined;
  const end = status === 0 ? undefined : describeEnd(program, status, printed.split('\n'), limit);
  return { log, end, earlyEnd: describeEarlyEnd(printed, scenario) };
}

/** Holds the logs of failing runs until it is known which one counts. Each may be too large for memory. */
export class FailureLogs implements Disposable {
  readonly #draft = createDraftFolder();

  add(seed: number, log: string): void {
    writeFileSync(join(this.#draft.path, `${seed}`), log);
  }

  /** Moves a log into the cache, since `grade` writes nothing into a solution. Returns its path. */
  keep(seed: number): string {
    const draft = join(this.#draft.path, `${seed}`);
    const path = toCachePath([readFileSync(draft)], '.dbg.log');
    publish(draft, path);
    // It may be a link to the kept log, which a repeat of the seed would overwrite.
    rmSync(draft, { force: true });
    return path;
  }

  [Symbol.dispose](): void {
    this.#draft[Symbol.dispose]();
  }
}

/** adapter/count-ticks.cpp prints the most turns that any node has had, which are its ticks after its start. */
function describeEarlyEnd(printed: string, { hosts }: Scenario): string | undefined {
  const ticks = Number(/^@turns (\d+)$/m.exec(printed)?.[1]) + 1;
  if (!(ticks + hosts.length / STARTS_PER_TICK < COURSE_TICKS)) return undefined;
  return `the test driver Application.cpp ends the run after ${ticks} of ${COURSE_TICKS} ticks; restore it and its header, or pass the course's handout with --framework FOLDER`;
}

export function executeFramework(
  program: string,
  scenario: Scenario,
  variables: Readonly<Record<string, string>>,
): { readonly log: string; readonly printed: string; readonly status: number; readonly isLate: boolean } {
  const folder = createScratchFolder(formatConf(scenario));
  const read = (name: string): string => attempt(() => readFileSync(join(folder, name), 'utf8')) ?? '';
  const errorOutput = openSync(join(folder, 'error-output'), 'w');
  try {
    const [launcher = '', ...words] = confineProgram(program, folder);
    const { status, signal, error } = spawnSync(launcher, [...words, program, 'testcase.conf'], {
      cwd: folder,
      stdio: ['ignore', 'ignore', errorOutput],
      env: createEnvironment(0, {
        ...variables,
        ORRERY_SEED: `${scenario.seed}`,
        ORRERY_CPU_SECONDS: `${LIMITS.frameworkCpuSeconds}`,
      }),
      timeout: Math.ceil(1000 * WALL_SECONDS * estimateSlowdown()),
      killSignal: 'SIGKILL',
    });
    if (status === null && signal === null) throw error;
    checkConfined(folder);
    return {
      log: read('dbg.log'),
      printed: read('error-output'),
      status: signal === null ? Number(status) : 128 + constants.signals[signal],
      isLate: error !== undefined,
    };
  } finally {
    closeSync(errorOutput);
    rmSync(folder, { recursive: true, force: true });
  }
}
