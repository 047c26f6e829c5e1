import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { unlessSystemError } from '../../../base/os/system-error.ts';
import { isOfOneThread, type Stop } from '../../../runner/explain/steps/line.ts';
import { runUntilFailure } from '../../../runner/run/run-until-failure.ts';
import { isTraced } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CoreFile } from '../kernel/program.ts';
import { hasGdb, readBacktraces } from '../native/inspect/gdb.ts';
import { type StoppedProgram, visitStop } from './stopped-run.ts';

/** Frames, from the inside out. */
export type Stack = readonly string[];

/** The native stack of these programs says nothing about the code that they run. */
const SCRIPT_RUNTIME = /^(?:node(?:js)?|python|ruby|php(?:-fpm)?)[-.\d]*$/;
const WITHOUT_STACKS = /^(?:java|beam\.smp|dotnet|(?:ba|da)?sh)$/;

/** `other course`: with the hook for scripts, the run does not come to the call. */
type StackObstacle = 'needs gdb' | 'other course';

/** Returns the stack at the call of a stop. Without a call, it returns those of all threads of the host. */
export function readStacks(scenario: Scenario, stop: Stop): readonly Stack[] | StackObstacle {
  if (!isTraced(must(scenario.hosts[stop.host - 1]?.process, 'a service')))
    return stop.call ? readScriptStacks(scenario, stop) : [];
  using folder = mkdtempDisposableSync(join(tmpdir(), 'orrery-cores-'));
  let cores: readonly CoreFile[] = [];
  visitStop(scenario, stop, {
    atStop: (program) => {
      // A program may forbid others to read its memory.
      if (hasReached(program, stop))
        cores = unlessSystemError(() => program.inspector?.saveCores?.(folder.path, stop.thread)) ?? [];
    },
  });
  if (stop.thread && basename(cores[0]?.executable ?? '') === 'java')
    return [readJavaStack(scenario, stop, stop.thread)];
  const shown = cores
    .slice(0, isOfOneThread(stop) ? 1 : undefined)
    .filter(({ executable }) => !WITHOUT_STACKS.test(basename(executable)));
  // The server of a cluster is often called `node` too; see `is_nodejs` in the tracer.
  const native = shown.filter(
    ({ executable }) =>
      !SCRIPT_RUNTIME.test(basename(executable)) ||
      (basename(executable) === 'node' && !readFileSync(executable).includes('_ZN4node5StartEiPPc')),
  );
  if (native.length > 0 && !hasGdb()) return 'needs gdb';
  const scripts = native.length < shown.length ? readScriptStacks(scenario, stop) : [];
  if (scripts === 'other course') return scripts;
  return [
    ...native.flatMap((core) => readBacktraces(core, isOfOneThread(stop) ? 'first' : 'all')),
    ...scripts,
  ];
}

function readJavaStack(scenario: Scenario, stop: Stop, thread: number): Stack {
  let stack: Stack = [];
  const atStop = ({ inspector }: StoppedProgram): void => {
    stack = inspector?.readJavaStack?.(thread) ?? [];
  };
  visitStop(scenario, stop, { atStop });
  return stack;
}

function readScriptStacks(scenario: Scenario, stop: Stop): readonly Stack[] | 'other course' {
  // A script has left its own code when its runtime exits, and has printed its stack if that was an error.
  if (stop.call?.kind === 'exit') return [];
  let stacks: readonly Stack[] | undefined;
  const atStop = (program: StoppedProgram): void => {
    if (hasReached(program, stop))
      stacks = program.inspector?.readScriptStacks?.(stop.thread) ?? [program.stack ?? []];
  };
  runUntilFailure(() => visitStop(scenario, stop, { findsOrigins: true, atStop }));
  return stacks ?? (isOfOneThread(stop) ? 'other course' : []);
}

function hasReached({ isRunning, isAtCall }: StoppedProgram, stop: Stop): boolean {
  return isOfOneThread(stop) ? isAtCall : isRunning;
}
