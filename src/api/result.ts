/** The result of `run` as users of the library see it, and its conversion from the rows of the checkers. */
import type { HistoryEvent } from '../check/history/event.ts';
import type { PointsRow } from '../check/points/points-table.ts';
import { formatTraceLine } from '../cli/trace-line.ts';
import type { JudgedRow } from '../explore/judge.ts';
import type { ScenarioResult } from '../report/result.ts';
import type { TraceEvent } from '../trace/event.ts';

/** `undecided`: nothing contradicts the check, but there was not enough to prove it. */
export type Verdict = 'passed' | 'failed' | 'undecided';

/** The result of one run. */
export interface RunResult {
  /** Whether every check passed. An undecided check has not passed. */
  readonly passed: boolean;
  /** The worst verdict of all checks. */
  readonly verdict: Verdict;
  /** The title of the scenario. */
  readonly title: string;
  /** The seed of the run. */
  readonly seed: number;
  /** Sixteen hexadecimal digits over all events. Equal runs have equal digests. */
  readonly digest: string;
  /** The expectations of the scenario in their order, followed by the checks of every run. */
  readonly checks: readonly Check[];
  /** The command that reproduces the run. */
  readonly command: string;
  /**
   * Text for the message of an assertion: what failed, the few events that prove it, and how to reproduce them.
   */
  explain(): string;
  /** The operations of clients with their results, in order. Repeats the run. */
  history(): readonly HistoryEvent[];
  /** All events in order. Repeats the run. */
  events(): readonly RunEvent[];
}

/** One check of a run. */
export interface Check {
  /** Name of the checker, such as `register`; `points: …` for graded runs. */
  readonly name: string;
  /** The expectation of the scenario: `holds`, `broken`, or a model of `register` such as `linearizable`. */
  readonly expected: string;
  /**
   * The verdict on the expectation: if the scenario expects a violation and there is one, the check has passed.
   */
  readonly verdict: Verdict;
  /** The reason in one sentence. */
  readonly why: string;
  /** The few events that prove a violation; empty if there is none. */
  readonly witness: readonly RunEvent[];
}

/** An event of a run, as in a line of `trace.ndjson`. */
export interface RunEvent {
  readonly tick: number;
  readonly kind: string;
  readonly [field: string]: unknown;
}

const VERDICTS = { holds: 'passed', broken: 'failed', undecided: 'undecided' } as const;

/** Translates the verdict of a run to the words of the library. */
export function getVerdict({ verdict }: Pick<ScenarioResult, 'verdict'>): Verdict {
  return VERDICTS[verdict];
}

/** The checks of a run: its expectations, and its points if it is graded. */
export function listChecks({ rows, points }: Pick<ScenarioResult, 'rows' | 'points'>): readonly Check[] {
  return [...rows.map(createExpectationCheck), ...(points?.rows ?? []).map(createPointsCheck)];
}

function createExpectationCheck({ checker, wanted, verdict, met, seen, witness }: JudgedRow): Check {
  return {
    name: checker,
    expected: wanted,
    verdict: met ? 'passed' : verdict === 'undecided' ? 'undecided' : 'failed',
    why: witness?.why ?? seen,
    witness: (witness?.events ?? []).map(toPlainEvent),
  };
}

function createPointsCheck({ claim, points, earned, gradable, seen }: PointsRow): Check {
  return {
    name: `points: ${claim}`,
    expected: `${points}`,
    verdict: !gradable ? 'undecided' : earned === points ? 'passed' : 'failed',
    why: seen,
    witness: [],
  };
}

/** Copies an event, so that the result shares no objects with the run. */
export function toPlainEvent(event: TraceEvent): RunEvent {
  return JSON.parse(formatTraceLine(event)) as RunEvent;
}
