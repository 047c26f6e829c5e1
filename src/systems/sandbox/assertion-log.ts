import { toGoal } from '../../scenario/goal.ts';
import type { HostEffects } from '../../sim/world/hosted-node.ts';

/** Records the `always` and `sometimes` assertions of one node or process, and keeps its `eventually` conditions. */
export class AssertionLog {
  readonly #getTrace: () => Pick<HostEffects, 'note'> | undefined;
  /** Each is traced only the first time that it passes. */
  readonly #passed = new Set<string>();
  #pending: readonly { readonly condition: () => unknown; readonly error: Error }[] = [];

  /** @param getTrace returns undefined while nothing can be traced */
  constructor(getTrace: () => Pick<HostEffects, 'note'> | undefined) {
    this.#getTrace = getTrace;
  }

  recordPassed(assertion: string): void {
    const trace = this.#passed.has(assertion) ? undefined : this.#getTrace();
    if (trace === undefined) return;
    this.#passed.add(assertion);
    trace.note({ kind: 'claim-held', claim: assertion });
  }

  recordReached(assertion: string): void {
    this.#getTrace()?.note({ kind: 'goal-reached', goal: toGoal(assertion) });
  }

  /** @param place the assertion's position in the user's files */
  recordFailed(assertion: string, place: string): void {
    this.#getTrace()?.note({ kind: 'claim-failed', claim: assertion, place });
  }

  expectEventually(condition: () => unknown, error: Error): void {
    this.#pending = [...this.#pending, { condition, error }];
  }

  /** Drops the `eventually` conditions that are true. Returns the error of the first that is still false. */
  pollEventually(): Error | undefined {
    if (this.#pending.length > 0) this.#pending = this.#pending.filter(({ condition }) => !condition());
    return this.#pending[0]?.error;
  }
}
