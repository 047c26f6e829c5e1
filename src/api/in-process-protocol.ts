/**
 * Support for custom protocols that are defined inside a test, and so run in its process. They are not
 * sandboxed, so their determinism has to be verified.
 */

import { withoutRealTimers } from '../base/os/real-timers.ts';
import { badInput } from '../base/os/user-error.ts';
import { recordRun } from '../runner/explain/recording.ts';
import { simulate } from '../runner/run/simulate.ts';
import { describeEvent } from '../runner/run/trace.ts';
import type { Protocol, ProtocolClass } from '../scenario/protocol.ts';
import type { ProtocolProgram } from '../scenario/protocol-program.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { startProtocol } from '../systems/protocol/start-protocol.ts';
import { type Frame, formatFrame, parseStack } from './stack-frames.ts';

/**
 * Wraps a protocol function or class so that it runs directly in this process, where breakpoints and coverage
 * work. Callers should verify it with `checkDeterministic`.
 */
export function createInProcessProgram(protocol: unknown): ProtocolProgram {
  return {
    start: (node) => startProtocol(protocol as Protocol | ProtocolClass, node),
    locateError,
    runWithTimeLimit: runWithoutTimers,
  };
}

/** A real timer never fires within a run, so a protocol that relies on one could pass without having been tested. */
function runWithoutTimers(play: (isTimeUp: () => boolean) => void): true {
  if (!withoutRealTimers(play).hasTimer) return true;
  throw badInput(
    "the protocol sets a real timer, since it runs in the test's process; export it from a file, and pass its path, as in protocol: 'replica.ts#Replica'",
  );
}

/**
 * Returns the source location of the innermost stack frame in the protocol's code, or '' if there is none.
 * Such a frame is outside this library, and is either the top frame or was called by the library.
 */
function locateError(error: unknown): string {
  // This library is bundled into one file. The top frame of a new error tells which.
  const [libraryFrame] = parseStack(new Error('here'));
  const frames = parseStack(error);
  const isLibraryFrame = ({ file }: Frame): boolean => file === libraryFrame?.file;
  const frame = frames.find(
    (candidate, index) =>
      !isLibraryFrame(candidate) && (index === 0 || frames.slice(index).some(isLibraryFrame)),
  );
  return frame === undefined ? '' : formatFrame(frame);
}

/**
 * Repeats a run and compares the digests. An in-process protocol can reach the real clock or shared state.
 * @param digest the digest of the first run
 * @throws UserError showing the first event that differs
 */
export function checkDeterministic(scenario: Scenario, digest: string): void {
  if (`${simulate(scenario).digest}` === digest) return;
  throw badInput(
    [
      `${scenario.protocol?.file} is not deterministic: two runs with seed ${scenario.seed} differ${describeFirstDifference(scenario)}.`,
      'Use only the API of `node` and constants: no clock, no Math.random, and no variable that outlives a run.',
    ].join('\n'),
  );
}

/** Runs the scenario twice more and describes the first differing event. Returns '' if there is none. */
function describeFirstDifference(scenario: Scenario): string {
  const listEvents = (): readonly string[] =>
    recordRun(scenario).events.map((event) => `tick ${event.tick}: ${describeEvent(event)}`);
  const [firstRun, secondRun] = [listEvents(), listEvents()];
  const index = firstRun.findIndex((line, index) => line !== secondRun[index]);
  return index === -1 ? '' : ` from here on:\n  ${firstRun[index]}\n  ${secondRun[index] ?? 'the end'}`;
}
