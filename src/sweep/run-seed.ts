import type { PointsRow } from '../check/points/points-table.ts';
import { isMissed } from '../check/points/points-table.ts';
import { runAndJudge } from '../explore/explain/recording.ts';
import { formatFingerprint } from '../explore/fingerprint.ts';
import { fingerprint } from '../explore/judge.ts';
import { RunGrader } from '../explore/run-grader.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { simulate } from '../hosted/simulate.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { Recorder } from '../trace/recorder.ts';
import type { SeedOutcome } from './batch.ts';
import { crashedOutcome } from './batch.ts';

/** A testcase of a sweep. A classic one is judged by points, a scenario by its expectations. */
export interface SweptTestcase {
  readonly kind: 'classic' | 'scenario';
  readonly build: (seed: number) => Scenario;
}

/** Runs and judges a testcase under one seed. An error becomes a failure of that seed. */
export function runSeed({ kind, build }: SweptTestcase, seed: number): SeedOutcome {
  try {
    const scenario = build(seed);
    return kind === 'classic' ? runClassic(scenario) : runScenario(scenario);
  } catch (error) {
    // The bug is in the user's protocol, not in the simulator.
    if (error instanceof CustomProtocolError)
      return {
        ...crashedOutcome(''),
        verdict: 'broken',
        failures: [`protocol: ${normalizeError(error.message)}`],
      };
    return crashedOutcome(normalizeError(error));
  }
}

/** Runs a classic testcase, and judges it by the points that its log earns. */
function runClassic(scenario: Scenario): SeedOutcome {
  const { grading } = scenario;
  if (grading === undefined) throw new Error('a classic testcase without a subject');
  const grader = new RunGrader(grading);
  const recorder = new Recorder({ onRareEvent: (event) => grader.add(event) });
  simulate(scenario, recorder);
  const { rows, gradable } = grader.end();
  const missed = rows.filter(isMissed);
  return {
    verdict: missed.length === 0 ? 'passed' : 'broken',
    failures: missed.map(formatMissedPoints),
    vacuous: gradable === 0 ? rows.map(formatMissedPoints) : [],
    digest: `${recorder.digest}`,
  };
}

function formatMissedPoints({ claim }: PointsRow): string {
  return formatFingerprint({ checker: 'points', reason: claim });
}

/** Runs a scenario, and judges it by its expectations, and by points too if it is graded. */
function runScenario(scenario: Scenario): SeedOutcome {
  const { judged, points, digest, unreachedGoals } = runAndJudge(scenario);
  const { rows } = judged;
  const missedPoints = points?.rows.filter(isMissed) ?? [];
  const vacuous = [...rows.filter((row) => row.vacuous).map(({ checker }) => checker), ...unreachedGoals];
  const undecided = rows.filter((row) => row.verdict === 'undecided' && !row.vacuous);
  const unmet = rows.filter((row) => !row.met && row.verdict !== 'undecided');
  const broken = [...unmet.map(fingerprint), ...missedPoints.map(formatMissedPoints)];
  if (broken.length > 0) return { verdict: 'broken', failures: broken, vacuous, digest };
  if (undecided.length > 0)
    return { verdict: 'undecided', failures: undecided.map(fingerprint), vacuous, digest };
  return { verdict: 'passed', failures: [], vacuous, digest };
}

/** Longer messages would fill the journal, and their beginnings differ. */
const MAX_ERROR_LENGTH = 200;

/** Replaces numbers such as ticks and nodes, so that errors of the same kind are grouped. */
function normalizeError(error: unknown): string {
  const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return text.slice(0, MAX_ERROR_LENGTH).replaceAll(/\d+/g, '#');
}
