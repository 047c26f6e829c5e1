/** A custom protocol that is a function within a test. It is not isolated, so its determinism has to be checked. */
import { computeDigest } from '../cli/run/simulate-run.ts';
import { badInput } from '../cli/user-error.ts';
import { TIMER_NAMES } from '../core/timer.ts';
import { recordRun } from '../explore/explain/recording.ts';
import { startProtocol } from '../hosted/protocol/start-protocol.ts';
import type { Protocol, ProtocolClass } from '../scenario/protocol.ts';
import type { ProtocolProgram } from '../scenario/protocol-program.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { formatEvent } from '../trace/format/event.ts';
import type { Frame } from './stack-frames.ts';
import { formatFrame, parseStack } from './stack-frames.ts';

/**
 * Runs a protocol that is a function of this process, with everything that it uses. Breakpoints and coverage
 * work in it. `checkDeterministic` checks that it is deterministic.
 */
export function createInProcessProgram(protocol: unknown): ProtocolProgram {
  return { start: (node) => startProtocol(protocol as Protocol | ProtocolClass, node), locateError };
}

/**
 * The innermost position of a stack that belongs to the protocol: between two positions of this program, or
 * above all of them.
 */
function locateError(error: unknown): string {
  const [ownFrame] = parseStack(new Error('here'));
  const frames = parseStack(error);
  const isOurs = ({ file }: Frame): boolean => file === ownFrame?.file;
  const frame = frames.find(
    (candidate, index) => !isOurs(candidate) && (index === 0 || frames.slice(index).some(isOurs)),
  );
  return frame === undefined ? '' : formatFrame(frame);
}

/**
 * Repeats a run and compares the digests. A protocol that is defined in a test can use anything in its process,
 * so its runs can differ.
 * @param digest of the first run @throws UserError with the first event that differs
 */
export function checkDeterministic(scenario: Scenario, digest: string): void {
  if (computeDigest(scenario) === digest) return;
  throw badInput(
    [
      `${scenario.protocol?.file} is not deterministic: two runs with seed ${scenario.seed} differ${describeFirstDifference(scenario)}.`,
      'Allowed: what `node` gives, and what never changes around the function; no clock, no Math.random, and no variable that outlives a run.',
    ].join('\n'),
  );
}

/** The first difference between two more runs; empty if they are equal. */
function describeFirstDifference(scenario: Scenario): string {
  const [firstRun, secondRun] = [recordRun(scenario).events, recordRun(scenario).events].map((events) =>
    events.map((event) => `tick ${event.tick}: ${formatEvent(event, TIMER_NAMES)}`),
  );
  const eventIndex = firstRun?.findIndex((line, index) => line !== secondRun?.[index]) ?? -1;
  return eventIndex === -1
    ? ''
    : ` from here on:\n  ${firstRun?.[eventIndex]}\n  ${secondRun?.[eventIndex] ?? 'the end'}`;
}
