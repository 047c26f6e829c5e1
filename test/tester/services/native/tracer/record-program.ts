import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProgramStep } from '../../../../../src/tester/maelstrom/stepped-program.ts';
import { findTracer } from '../../../../../src/tester/services/native/find-tracer.ts';
import { HostFolder } from '../../../../../src/tester/services/native/host-folder.ts';
import { LineProgram } from '../../../../../src/tester/services/native/line-program.ts';
import type {
  NetworkedPlan,
  ProgramLimits,
  ProgramPlan,
} from '../../../../../src/tester/services/native/program-plan.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';

export const PROGRAMS = join(repositoryRoot, 'test/tester/services/native/tracer/programs');
const LIMITS: ProgramLimits = { memoryBytes: 2 ** 30, outputBytes: 2 ** 24, stepMs: 60_000 };
export const tracer = findTracer();
const SECOND = 1e9;

function planProgram(
  words: readonly string[],
  {
    seed = 1,
    folder = PROGRAMS,
    limits = {} as Partial<ProgramLimits>,
    errorFile = '/dev/null',
    mark = '',
  } = {},
): ProgramPlan {
  const [command = '', ...args] = words;
  return {
    hostName: 'host',
    command,
    args,
    folder,
    environment: {
      PATH: process.env['PATH'] ?? '',
      LANG: 'C.UTF-8',
      TZ: 'UTC',
      PYTHONDONTWRITEBYTECODE: '1',
      MARK: mark,
    },
    errorFile,
    seed,
    limits: { ...LIMITS, ...limits },
  };
}

export function planServer(words: readonly string[]): NetworkedPlan {
  const folder = new HostFolder();
  const project = { root: PROGRAMS, workingFolder: PROGRAMS };
  folder.reset(project);
  folder.complete(
    { hostName: 'host', hostsFile: '' },
    project,
    [...words, process.env['PATH'] ?? ''].flatMap((word) => word.split(':')),
  );
  const view = { folder: '/srv', hostFolder: folder.path, projectFolder: PROGRAMS };
  return { ...planProgram(words), ...view, address: '10.0.0.1' };
}

export function startTraced(...plan: Parameters<typeof planProgram>): LineProgram {
  return new LineProgram(tracer ?? '', planProgram(...plan));
}

/** Lets a program go on until it waits for input, ends, or `end` has come. */
export function runUntil(program: LineProgram, from: number, end = from + SECOND) {
  const record: string[] = [];
  let step: ProgramStep = { lines: [], wakeAt: from };
  for (let now = from; step.wakeAt !== undefined && now <= end; now = step.wakeAt ?? now) {
    step = program.run(now);
    record.push(...step.lines.map((line) => `${now} ${line}`));
  }
  return { record, lines: record.map((line) => line.replace(/^\d+ /, '')), ended: step.ended };
}

/** What a program writes within ten seconds of virtual time, and then after each of two lines of input, and when. */
export function recordProgram(words: readonly string[], seed = 1): readonly string[] {
  const program = startTraced(words, { seed });
  const parts = [runUntil(program, 0, 10 * SECOND)];
  for (const [nth, line] of ['first', 'end'].entries()) {
    program.write(line);
    parts.push(runUntil(program, (10 + nth) * SECOND));
  }
  program.kill();
  return [...parts.flatMap(({ record }) => record), parts.at(-1)?.ended ?? 'running'];
}

/** Compiles a program of the tests, and returns the folder that it is in. It is removed with the process. */
export function compile(command: string, ...args: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-pace-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  execFileSync(command, args, { cwd: PROGRAMS, env: { ...process.env, OUT: folder } });
  return folder;
}
