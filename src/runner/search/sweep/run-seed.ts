/**
 * Runs one seed of a sweep and reduces it to an outcome. Each failure becomes a fingerprint, a text that is
 * equal for runs that fail in the same way. A check is vacuous if the run gave it nothing to judge.
 */

import { must } from '../../../base/lib/assert.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import { isMissed, type PointsRow } from '../../../check/points-table.ts';
import { listStateLines } from '../../../check/recovery/states.ts';
import { runsStore } from '../../../scenario/own-node.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { toShortage } from '../../../systems/process/shortage.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { repeatIfBusy, ShortageError, TracerError } from '../../../systems/sandbox/tracer-error.ts';
import {
  type Failure,
  identifyError,
  identifyRow,
  replayLoss,
  runToIdentify,
} from '../../explain/identity/failures.ts';
import { createWording } from '../../run/create-wording.ts';
import { formatFingerprint } from '../../run/failure-identity.ts';
import { withoutIdleRows } from '../../run/idle-rows.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { listUnjudgedLoss } from '../../run/judge-facts.ts';
import { gradeRun } from '../../run/judge-run.ts';
import { listIdleActions } from '../../run/recovery/coverage.ts';
import type { RunFacts } from '../../run/simulate.ts';
import { tallyRun } from '../../run/tally.ts';
import type { Variation } from '../../run/variation.ts';
import { formatKey } from '../accepted/failure-key.ts';
import { formatReleasedSweepKey, listPreviousKeys } from '../accepted/released-keys.ts';
import { type KeyPair, NO_DIGEST, type SeedOutcome } from './batch.ts';
import { countFacts } from './fact-tally.ts';

/** A classic testcase is graded by points; a scenario is judged by its expectations. */
export interface SweptTestcase extends Variation {
  readonly kind: 'classic' | 'scenario';
  readonly build: (seed: number) => Scenario;
}

interface SeedContext {
  /** The checkers that earlier seeds have failed. They only change the cost of the run. */
  readonly failedCheckers?: readonly string[];
  /** Called before a possible second run. */
  readonly onRepeat?: (() => void) | undefined;
  /**
   * Called if other checkers than `failedCheckers` fail, whose failures may take another run to identify. An outcome
   * with the same digest stands for this run.
   */
  readonly repeatFor?: (checkers: readonly string[]) => SeedOutcome | undefined;
}

/** Runs and judges a testcase under one seed. Any error but a `ShortageError` becomes that seed's failure. */
export function runSeed(
  { kind, build, set }: SweptTestcase,
  seed: number,
  context: SeedContext = {},
): SeedOutcome {
  let scenario: Scenario | undefined;
  try {
    scenario = build(seed);
    if (set !== undefined && runsStore(scenario)) scenario = { ...scenario, isExperiment: true };
    const built = scenario;
    const outcome = repeatIfBusy(() =>
      kind === 'classic' ? runClassic(built) : runScenario(built, context),
    );
    return outcome.facts && set === undefined
      ? { ...outcome, facts: { ...outcome.facts, seedFacts: [] } }
      : outcome;
  } catch (thrown) {
    const error = toShortage(thrown);
    if (error instanceof ShortageError) throw error;
    // A bug in the user's protocol is an ordinary failure, not a simulator crash.
    if (error instanceof CustomProtocolError && scenario !== undefined) {
      const pair = toKeyPair(identifyError(scenario, error), error);
      return { verdict: 'broken', failures: [pair[0]], releasedKeys: [pair], vacuous: [], digest: NO_DIGEST };
    }
    if (error instanceof TracerError) {
      const failures = [formatKey({ checker: 'tracer', kind: error.message.replaceAll(/\d+/g, '#') })];
      return { verdict: 'undecided', failures, vacuous: [], digest: NO_DIGEST };
    }
    const failures = [formatKey({ checker: 'crash', cause: [String(error)] })];
    return { verdict: 'crashed', failures, vacuous: [], digest: NO_DIGEST };
  }
}

function toKeyPair({ identity }: Failure, source: JudgedRow | CustomProtocolError): KeyPair {
  return [formatKey(identity), [formatReleasedSweepKey(source), ...listPreviousKeys(identity)]];
}

/** Runs a classic testcase, which passes unless its log misses points or its state is impossible. */
function runClassic(scenario: Scenario): SeedOutcome {
  const { points, digest, facts } = gradeRun(scenario);
  const { rows, gradable } = must(points, 'points of a classic testcase');
  const failures = [...rows.filter(isMissed).map(identifyPointsRow), ...identifyViolations(facts)];
  const reasons = listUnjudgedLoss(scenario, facts).map(
    (row) => [formatKey(identifyRow(scenario, row, undefined).identity), row.seen] as const,
  );
  const isOpen = failures.length === 0 && reasons.length > 0;
  return {
    verdict: failures.length === 0 ? 'passed' : 'broken',
    failures,
    ...(isOpen && { verdict: 'undecided', failures: reasons.map(([key]) => key), reasons }),
    // If no points at all could be graded, every criterion was vacuous.
    vacuous: gradable === 0 ? rows.map(identifyPointsRow) : [],
    digest,
    ...(facts && { facts: countFacts(facts, scenario.seed) }),
  };
}

function identifyPointsRow({ claim }: PointsRow): string {
  return formatFingerprint({ checker: 'points', kind: claim });
}

function identifyViolations(facts: RunFacts | undefined): readonly string[] {
  return (facts?.violations ?? []).map(({ kind }) => formatFingerprint({ checker: 'state', kind }));
}

/** Runs a scenario, and judges it by its expectations and, if it is graded, its points. */
function runScenario(
  scenario: Scenario,
  { failedCheckers = [], onRepeat, repeatFor }: SeedContext,
): SeedOutcome {
  const run = runToIdentify(scenario, failedCheckers);
  const { judged, points, digest, unreachedGoals, tested, watched } = run;
  // Only an explainer runs a seed again.
  if (judged.met === 'no' && scenario.system?.code?.explainer) onRepeat?.();
  const checks = withoutIdleRows(judged.rows);
  const missedPoints = points?.rows.filter(isMissed) ?? [];
  const vacuous = [...tallyRun(run).idle, ...unreachedGoals, ...listIdleActions(tested)];
  const unmetChecks = checks.filter((check) => !check.met && check.verdict !== 'undecided');
  const newCheckers = unmetChecks
    .map(({ checker }) => checker)
    .filter((name) => !failedCheckers.includes(name));
  const repeated = newCheckers.length > 0 ? repeatFor?.(newCheckers) : undefined;
  if (repeated?.digest === digest && repeated.verdict === 'broken') return repeated;
  const toKey = (check: JudgedRow): string => formatKey(identifyRow(scenario, check, watched).identity);
  const releasedKeys = unmetChecks.map((check) =>
    toKeyPair(identifyRow(scenario, check, watched ?? replayLoss(scenario, check)), check),
  );
  const failures = [
    ...releasedKeys.map(([key]) => key),
    ...missedPoints.map(identifyPointsRow),
    ...identifyViolations(judged.facts),
  ];
  const outcome = {
    vacuous,
    digest,
    ...(judged.facts && { facts: countFacts(judged.facts, scenario.seed) }),
    ...(tested && { tested: maskSecrets(tested) }),
    ...(judged.caveats && { caveats: maskSecrets(judged.caveats) }),
  };
  const states = unmetChecks.flatMap((check) => {
    const lines = listStateLines(check.witness, createWording(scenario));
    return lines.length === 0 ? [] : [[toKey(check), lines.join('\n')] as const];
  });
  if (failures.length > 0)
    return {
      verdict: 'broken',
      failures,
      releasedKeys,
      ...(states.length > 0 && { reasons: states }),
      ...outcome,
    };
  // A check that could not decide counts as a milder kind of failure.
  const undecided = checks.filter((check) => check.verdict === 'undecided' && !check.vacuous);
  const reasons = undecided.map((check) => [toKey(check), maskSecrets(check.seen)] as const);
  if (reasons.length === 0) return { verdict: 'passed', failures: [], ...outcome };
  return { verdict: 'undecided', failures: reasons.map(([key]) => key), reasons, ...outcome };
}
