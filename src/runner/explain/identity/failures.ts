/** Fingerprints the failures of a run, so that the shrinker can tell whether two runs fail alike. */

import { InvariantError } from '../../../base/lib/assert.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { formatFingerprint } from '../../run/fingerprint.ts';
import { fingerprint, type JudgedRow } from '../../run/judge.ts';
import { judgeRun } from '../../run/judge-run.ts';

/** One way in which a run failed. */
export interface Failure {
  /** Identifies the kind of failure: runs that fail in the same way have equal fingerprints. */
  readonly fingerprint: string;
  /** The failed checker's result. Undefined if an assertion or a custom protocol error aborted the run. */
  readonly row: JudgedRow | undefined;
  /** Set if something had not happened yet when the run ended, such as the condition of an `eventually`. */
  readonly isLiveness?: true;
}

/**
 * Runs a scenario and returns all checker violations, whether or not the scenario expects them. If an error
 * aborts the run, that error is the only failure.
 */
export function findFailures(scenario: Scenario): readonly Failure[] {
  let rows: readonly JudgedRow[] = [];
  const abortFailure = runUntilFailure(() => {
    rows = judgeRun(scenario).rows;
  });
  if (abortFailure !== undefined) return [abortFailure];
  const brokenRows = rows.filter(({ verdict }) => verdict === 'broken');
  return brokenRows.map((row) => ({ fingerprint: fingerprint(row), row }));
}

/**
 * Calls `run` once, and returns the failed assertion or custom protocol error that aborts it, if any.
 * @throws any other error
 */
export function runUntilFailure(run: () => void): Failure | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    const isAssertion = error instanceof InvariantError;
    if (!isAssertion && !(error instanceof CustomProtocolError)) throw error;
    // Strip numbers, which vary between runs that fail in the same way.
    const reason = error.message.replaceAll(/\d+/g, '#');
    const checker = isAssertion ? 'assertion' : 'protocol';
    const isLiveness = error instanceof CustomProtocolError && error.facts.kind === 'liveness';
    return {
      fingerprint: formatFingerprint({ checker, reason }),
      row: undefined,
      ...(isLiveness && { isLiveness }),
    };
  }
}
