/** Lists the failures of a run, each with its identity. */

import { type InvariantError, must } from '../../../base/lib/assert.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { describeProcess, type FailureIdentity, formatFingerprint } from '../../run/failure-identity.ts';
import type { Played } from '../../run/improviser.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { playRun, type RunVerdicts } from '../../run/judge-run.ts';
import { runUntilFailure } from '../../run/run-until-failure.ts';
import type { Explainer, WatchedRun } from '../explainer.ts';

/** One way in which a run failed. */
export interface Failure {
  readonly identity: FailureIdentity;
  /** The identity as text. */
  readonly fingerprint: string;
  /** The failed checker's result. Undefined for an impossible state, and if an assertion or a custom protocol error aborted the run. */
  readonly row: JudgedRow | undefined;
  /** Set if something had not happened yet when the run ended, such as the condition of an `eventually`. */
  readonly isLiveness?: true;
  /** The digest of its run, if `findFailures` has seen that to its end. */
  readonly digest?: string;
}

/**
 * Runs a scenario and returns all checker violations, whether or not the scenario expects them. If an error
 * aborts the run, that error is the only failure.
 * @param checker omits the violations of other checkers
 */
export function findFailures(scenario: Scenario, checker?: string): readonly Failure[] {
  return identifyRun(scenario, checker).failures;
}

/** Like `findFailures`, together with what was played. */
export function identifyRun(scenario: Scenario, checker?: string): Played & { failures: readonly Failure[] } {
  const run = { scenario, failures: [] as readonly Failure[] };
  const error = runUntilFailure(() => {
    const { judged, watched, digest } = runToIdentify(scenario, [checker], (all) => Object.assign(run, all));
    run.failures = judged.rows
      .filter((row) => row.verdict === 'broken' && row.checker === (checker ?? row.checker))
      .map((row) => ({ ...identifyRow(scenario, row, watched ?? replayLoss(scenario, row)), digest }));
    const states = (checker ?? 'state') === 'state' ? (judged.facts?.violations ?? []) : [];
    run.failures = [
      ...run.failures,
      ...states.map(({ kind }) => ({ ...createFailure({ checker: 'state', kind }), digest })),
    ];
  });
  return error === undefined ? run : { ...run, failures: [identifyError(scenario, error)] };
}

/** Runs and judges a scenario. If one of the checkers that are likely to fail needs a trail, this run already records it. */
export function runToIdentify(
  scenario: Scenario,
  likelyCheckers: readonly (string | undefined)[],
  onPlayed?: (played: Played) => void,
): RunVerdicts & { readonly watched: WatchedRun | undefined } {
  const explainer = likelyCheckers.map((checker) => findTrailExplainer(scenario, checker)).find(Boolean);
  const watched = explainer?.follow(scenario, onPlayed);
  const { outcome } = watched ?? playRun(scenario, { onPlayed });
  if (outcome instanceof Error) throw outcome;
  return { ...outcome, watched };
}

/** Simulates the scenario again if the row has a lost write, since `identifyRow` must follow its value. */
export function replayLoss(scenario: Scenario, { checker, witness }: JudgedRow): WatchedRun | undefined {
  return witness && findTrailExplainer(scenario, checker)?.follow(scenario);
}

export function identifyRow(scenario: Scenario, row: JudgedRow, watched: WatchedRun | undefined): Failure {
  const { checker, verdict, witness } = row;
  const kind = witness?.kind ?? verdict;
  const explainer = findTrailExplainer(scenario, checker);
  if (witness === undefined || explainer === undefined) {
    const { node, cause, previousCause } = witness ?? {};
    return createFailure({ checker, kind, ...describeProcess(scenario, node), cause, previousCause }, row);
  }
  const cause = explainer.findCause(must(watched, 'the run of a lost write'), witness);
  return createFailure({ checker, kind, ...cause }, row);
}

export function identifyError(scenario: Scenario, error: InvariantError | CustomProtocolError): Failure {
  if (!(error instanceof CustomProtocolError))
    return createFailure({ checker: 'assertion', cause: [error.message] });
  const { kind, origin, end, cause = [error.problem], previousCause } = error.facts;
  return {
    ...createFailure({
      checker: 'protocol',
      kind: end,
      ...describeProcess(scenario, origin?.host),
      cause,
      previousCause,
    }),
    ...(kind === 'liveness' && { isLiveness: true }),
  };
}

function createFailure(identity: FailureIdentity, row?: JudgedRow): Failure {
  return { identity, fingerprint: formatFingerprint(identity), row };
}

/** Returns the system's explainer, if a failure of this checker needs a trail. */
function findTrailExplainer(scenario: Scenario, checker: string | undefined): Explainer | undefined {
  const explainer = scenario.system?.code?.explainer;
  return explainer?.needsTrail(scenario, checker) ? explainer : undefined;
}
