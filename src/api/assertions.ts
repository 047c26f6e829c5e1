import { AsyncLocalStorage } from 'node:async_hooks';
import { evaluateAlways, parseEventually, SOMETIMES_PREFIX } from '../hosted/globals/define-assertions.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';

/**
 * The conditions `always`, `sometimes` and `eventually` for test functions. While protocols and services are
 * simulated, they get functions of their own. Everywhere else, such as in production, these functions do
 * nothing.
 */

/** A run of `simulate` that conditions are reported to. */
export interface AssertionRecorder {
  /** @param goal as nodes record it */
  recordGoal(goal: string): void;
  /** A condition of `always` was evaluated and true. */
  recordPassed(): void;
  /** @param error thrown if the condition has not come true when the run ends */
  expectEventually(condition: () => unknown, error: Error): void;
}

/** Several tests may run at the same time. */
const runs = new AsyncLocalStorage<AssertionRecorder>();

/** Calls `callback` so that its conditions are reported to this run, even after an `await`. */
export function withAssertions<T>(run: AssertionRecorder, callback: () => T): T {
  return runs.run(run, callback);
}

/** Requires that a condition is true whenever this line is reached. Otherwise the run fails here. */
export function always(name: string, condition: boolean): void {
  const run = runs.getStore();
  if (run === undefined) return;
  if (!evaluateAlways(name, condition))
    throw new CustomProtocolError(`always ${name}: the condition is false`);
  run.recordPassed();
}

/**
 * Marks a place that some run should reach. If no run of a sweep does, the sweep reports it, since it has
 * tested less than intended.
 */
export function sometimes(name: string): void {
  runs.getStore()?.recordGoal(`${SOMETIMES_PREFIX}${name}`);
}

/**
 * Requires that a condition comes true before the run ends. If a node calls this and then crashes, the
 * condition is dropped.
 */
export function eventually(name: string, condition: () => boolean): void {
  runs
    .getStore()
    ?.expectEventually(
      parseEventually(name, condition),
      new CustomProtocolError(`eventually ${name}: the condition never became true`),
    );
}

/**
 * Finds `sometimes('name')`, also as compiled: `(0, library.sometimes)('name')`. Comments and other texts match
 * as a whole, so that calls within them are skipped.
 */
const SOMETIMES_OR_TEXT =
  /\/\/[^\n]*|\/\*[\s\S]*?\*\/|\bsometimes\)?\(\s*(["'`])((?:\\.|(?!\1)[^\\])*)\1|(["'`])(?:\\.|(?!\3)[^\\])*\3/g;

/**
 * Finds the places that a test wants to reach in some run: the names that its source code passes to
 * `sometimes`.
 */
export function findTestGoals(testFunction: unknown): readonly string[] {
  const names = [...`${testFunction}`.matchAll(SOMETIMES_OR_TEXT)].flatMap(([, , name]) =>
    name === undefined ? [] : [name],
  );
  // A name with `${…}` is only known when it is reached.
  const literalNames = names.filter((name) => !name.includes('${'));
  return literalNames.map((name) => `${SOMETIMES_PREFIX}${name.replace(/\\(.)/g, '$1')}`);
}
