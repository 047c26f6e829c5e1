/**
 * Runs a scenario and names the ways in which it fails, so that shrinking can tell whether a smaller one fails in
 * the same way.
 */
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { InvariantError } from '../lib/assert.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { formatFingerprint } from './fingerprint.ts';
import type { JudgedRow } from './judge.ts';
import { fingerprint } from './judge.ts';
import { judgeRun } from './judge-run.ts';

/** One way in which a run failed. */
export interface Failure {
  /** The same for runs that fail in the same way. */
  readonly fingerprint: string;
  /**
   * The failed checker; undefined if the run itself ended, by an assertion or an error of a custom protocol.
   */
  readonly row: JudgedRow | undefined;
}

/**
 * Runs a scenario and lists its failures.
 * @returns all violations, whether the scenario expects them or not, or the error that ended the run; empty if there
 * are none
 */
export function findFailures(scenario: Scenario): readonly Failure[] {
  let rows: readonly JudgedRow[] = [];
  const earlyEnd = runUntilFailure(() => {
    rows = judgeRun(scenario).rows;
  });
  if (earlyEnd !== undefined) return [earlyEnd];
  const brokenRows = rows.filter(({ verdict }) => verdict === 'broken');
  return brokenRows.map((row) => ({ fingerprint: fingerprint(row), row }));
}

/**
 * Runs a scenario as far as possible. A failed assertion and an error of a custom protocol are failures of the
 * run; all other errors are thrown.
 * @returns what ended it early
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
    return { fingerprint: formatFingerprint({ checker, reason }), row: undefined };
  }
}
