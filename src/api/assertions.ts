import { AsyncLocalStorage } from 'node:async_hooks';
import {
  createEventuallyPredicate,
  evaluateAlways,
  SOMETIMES_PREFIX,
} from '../hosted/globals/define-assertions.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';

/**
 * The `always`, `sometimes` and `eventually` assertions, as used in a test function of `simulate`. Simulated
 * protocols and services are given their own implementations. Anywhere else, such as in production, these
 * functions are no-ops.
 */

/** Receives the assertions made during one run of `simulate`. */
export interface AssertionRecorder {
  /** Called when a `sometimes` is reached. A goal is its name, prefixed with `SOMETIMES_PREFIX`. */
  recordGoal(goal: string): void;
  /** Called when an `always` condition is true. */
  recordPassed(): void;
  /**
   * Registers an `eventually` condition. `error` is thrown if it has not become true by the end of the run.
   */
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
  if (recorder === undefined) return;
  if (!evaluateAlways(name, condition))
    throw new CustomProtocolError(`always ${name}: the condition is false`);
  recorder.recordPassed();
}

/**
 * Marks a line that at least one run should reach. A sweep in which no run reaches it fails, because it
 * tested less than intended.
 */
export function sometimes(name: string): void {
  currentRecorder.getStore()?.recordGoal(`${SOMETIMES_PREFIX}${name}`);
}

/**
 * Asserts that `condition` becomes true before the run ends. If a node calls this and later crashes, the
 * assertion is dropped.
 */
export function eventually(name: string, condition: () => boolean): void {
  currentRecorder
    .getStore()
    ?.expectEventually(
      createEventuallyPredicate(name, condition),
      new CustomProtocolError(`eventually ${name}: the condition never became true`),
    );
}

/**
 * Matches `sometimes('name')` and its compiled form `(0, library.sometimes)('name')`, capturing the name in
 * group 2. Also matches whole comments and string literals, so that calls inside them are skipped.
 */
const SOMETIMES_CALL_OR_SKIPPED_TEXT =
  /\/\/[^\n]*|\/\*[\s\S]*?\*\/|\bsometimes\)?\(\s*(["'`])((?:\\.|(?!\1)[^\\])*)\1|(["'`])(?:\\.|(?!\3)[^\\])*\3/g;

/** Scans the source of a test function for `sometimes` calls, and returns the goals they declare. */
export function findTestGoals(testFunction: unknown): readonly string[] {
  const names = [...`${testFunction}`.matchAll(SOMETIMES_CALL_OR_SKIPPED_TEXT)].flatMap(([, , name]) =>
    name === undefined ? [] : [name],
  );
  // A name containing `${…}` is only known at run time.
  const literalNames = names.filter((name) => !name.includes('${'));
  // Remove the backslashes of escapes such as `\'`.
  return literalNames.map((name) => `${SOMETIMES_PREFIX}${name.replace(/\\(.)/g, '$1')}`);
}
