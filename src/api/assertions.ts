/**
 * The `always`, `sometimes` and `eventually` assertions, as used in the test function that is passed to the
 * library's `simulate`. Simulated protocols and services are given their own implementations. In a service
 * with a command they write to the simulator. Anywhere else, such as in production, they do nothing.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { toGoal } from '../scenario/goal.ts';
import { CustomProtocolError, NEVER_TRUE } from '../systems/sandbox/custom-protocol-error.ts';
import {
  createEventuallyPredicate,
  evaluateAlways,
  expectSettling,
  watchSettling,
} from '../systems/sandbox/globals/define-assertions.ts';
import { listGoals } from '../systems/sandbox/load/find-assertions.ts';
import { isSimulatedCommand, reportPromise, watchCondition, writeAssertion } from './command-assertions.ts';

/** Receives the assertions made during one run of `simulate`. */
export interface AssertionRecorder {
  /** Called when a `sometimes` is reached. See `toGoal`. */
  recordGoal(goal: string): void;
  /** Called when an `always` condition is true. */
  recordAlwaysPassed(): void;
  /** Registers an `eventually` condition. `error` is thrown if it is still false when the run ends. */
  expectEventually(condition: () => unknown, error: Error): void;
}

/** The recorder of the current test. Async-local, because several tests may run concurrently. */
const currentRecorder = new AsyncLocalStorage<AssertionRecorder>();

/** Calls `callback` and reports its assertions to `recorder`, including those made after an `await`. */
export function withAssertions<T>(recorder: AssertionRecorder, callback: () => T): T {
  return currentRecorder.run(recorder, callback);
}

/** Asserts that `condition` is true whenever this line is reached. Otherwise the run fails immediately. */
export function always(name: string, condition: boolean): void {
  const recorder = currentRecorder.getStore();
  if (recorder === undefined && !isSimulatedCommand()) return;
  // This also rejects a function or promise, which a JavaScript caller could pass and which is always truthy.
  const holds = evaluateAlways(name, condition);
  if (recorder === undefined) return writeAssertion('always', name, holds, always);
  if (!holds) throw new CustomProtocolError(`always ${name}: the condition is false`);
  recorder.recordAlwaysPassed();
}

/**
 * Marks a line that at least one run should reach. A sweep in which no run reaches it fails, because it
 * tested less than intended.
 */
export function sometimes(name: string): void {
  if (isSimulatedCommand()) writeAssertion('sometimes', name, true, sometimes);
  currentRecorder.getStore()?.recordGoal(toGoal(name));
}

/**
 * Asserts that `condition` becomes true before the run ends. If a node calls this and later crashes, the
 * assertion is dropped.
 */
export function eventually(name: string, condition: () => boolean): void {
  if (isSimulatedCommand()) watchCondition(name, createEventuallyPredicate(name, condition), eventually);
  currentRecorder
    .getStore()
    ?.expectEventually(
      createEventuallyPredicate(name, condition),
      new CustomProtocolError(`eventually ${name}: ${NEVER_TRUE}`, { kind: 'liveness' }),
    );
}

/**
 * Asserts that a promise is fulfilled or rejected once the faults have ended and every timer has had its turn.
 * Returns the same promise. Its rejection counts as handled.
 */
export function settles<T extends PromiseLike<unknown>>(promise: T): T {
  const recorder = currentRecorder.getStore();
  if (recorder !== undefined)
    return expectSettling(promise, (condition, error) => recorder.expectEventually(condition, error));
  return isSimulatedCommand() ? watchSettling(promise, () => reportPromise(settles)) : promise;
}

const COMMENT = String.raw`//[^\n]*|/\*[\s\S]*?\*/`;
/** Matches `sometimes('name'`, and its compiled form `(0, library.sometimes)('name'`. */
const SOMETIMES_CALL = String.raw`\bsometimes\)?\(\s*(?<open>["'\x60])(?<name>(?:\\.|(?!\k<open>)[^\\])*)\k<open>`;
const STRING_LITERAL = String.raw`(?<quote>["'\x60])(?:\\.|(?!\k<quote>)[^\\])*\k<quote>`;

/** Scans the source of a test function for `sometimes` calls, and returns the goals they declare. */
export function findTestGoals(testFunction: unknown): readonly string[] {
  // Comments and strings are matched as a whole, so that calls inside them are skipped.
  return listGoals(`${testFunction}`, new RegExp([COMMENT, SOMETIMES_CALL, STRING_LITERAL].join('|'), 'g'));
}
