/**
 * Runs one seed of a sweep and reduces it to an outcome. Each failure becomes a fingerprint, a text that is
 * equal for runs that fail in the same way. A check is vacuous if the run gave it nothing to judge.
 */

import { must } from '../../../base/lib/assert.ts';
import { maskKey, maskStart, maskText } from '../../../base/os/secrets.ts';
import { isMissed, type PointsRow } from '../../../check/points-table.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import { formatFingerprint, parseFingerprint } from '../../run/fingerprint.ts';
import { withoutIdleRows } from '../../run/idle-rows.ts';
import { fingerprint } from '../../run/judge.ts';
import { gradeRun, runAndJudge } from '../../run/judge-run.ts';
import { crashedOutcome, NO_DIGEST, type SeedOutcome } from './batch.ts';

/** A classic testcase is graded by points; a scenario is judged by its expectations. */
export interface SweptTestcase {
  readonly kind: 'classic' | 'scenario';
  readonly build: (seed: number) => Scenario;
}

/** Runs and judges a testcase under one seed. Never throws: an error becomes that seed's failure. */
export function runSeed({ kind, build }: SweptTestcase, seed: number): SeedOutcome {
  try {
    const scenario = build(seed);
    return kind === 'classic' ? runClassic(scenario) : runScenario(scenario);
  } catch (error) {
    // A bug in the user's protocol is an ordinary failure, not a simulator crash.
    if (error instanceof CustomProtocolError) {
      const failures = [identifyError('protocol', error.message)];
      return { verdict: 'broken', failures, vacuous: [], digest: NO_DIGEST };
    }
    if (error instanceof TracerError) {
      const failures = [identifyError('tracer', error.message)];
      return { verdict: 'undecided', failures, vacuous: [], digest: NO_DIGEST };
    }
    return crashedOutcome(parseFingerprint(identifyError('crash', error)).reason);
  }
}

/** Runs a classic testcase, which passes unless its log misses points. */
function runClassic(scenario: Scenario): SeedOutcome {
  const { points, digest } = gradeRun(scenario);
  const { rows, gradable } = must(points, 'points of a classic testcase');
  const missedRows = rows.filter(isMissed);
  return {
    verdict: missedRows.length === 0 ? 'passed' : 'broken',
    failures: missedRows.map(identifyPointsRow),
    // If no points at all could be graded, every criterion was vacuous.
    vacuous: gradable === 0 ? rows.map(identifyPointsRow) : [],
    digest,
  };
}

function identifyPointsRow({ claim }: PointsRow): string {
  return formatFingerprint({ checker: 'points', reason: claim });
}

/** Runs a scenario, and judges it by its expectations and, if it is graded, its points. */
function runScenario(scenario: Scenario): SeedOutcome {
  const { judged, points, digest, unreachedGoals, tested } = runAndJudge(scenario);
  const checks = withoutIdleRows(judged.rows);
  const missedPoints = points?.rows.filter(isMissed) ?? [];
  const vacuous = [
    ...checks.filter((check) => check.vacuous).map(({ checker }) => checker),
    ...unreachedGoals,
  ];
  const unmetChecks = checks.filter((check) => !check.met && check.verdict !== 'undecided');
  const failures = [
    ...unmetChecks.map((check) => maskKey(fingerprint(check))),
    ...missedPoints.map(identifyPointsRow),
  ];
  const outcome = { vacuous, digest, ...(tested && { tested }) };
  if (failures.length > 0) return { verdict: 'broken', failures, ...outcome };
  // A check that could not decide counts as a milder kind of failure.
  const undecided = checks
    .filter((check) => check.verdict === 'undecided' && !check.vacuous)
    .map(fingerprint);
  return { verdict: undecided.length > 0 ? 'undecided' : 'passed', failures: undecided, ...outcome };
}

/** Error messages are truncated to keep the journal small. Their beginnings are enough to tell them apart. */
const MAX_ERROR_LENGTH = 200;

/** Replaces numbers, such as ticks and node IDs, with `#`, so that similar errors fall into one group. */
function identifyError(checker: string, error: unknown): string {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const format = (start: string): string =>
    formatFingerprint({ checker, reason: start.replaceAll(/\d+/g, '#') });
  return maskKey(
    format(text.slice(0, MAX_ERROR_LENGTH)),
    maskText(format(maskStart(text, MAX_ERROR_LENGTH))),
  );
}
