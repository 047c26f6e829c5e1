/** The public result types of `run`, and their conversion from the checkers' internal results. */

import type { HistoryEvent } from '../check/history/event.ts';
import type { PointsRow } from '../check/points-table.ts';
import type { JudgedRow } from '../runner/run/judge.ts';
import type { ScenarioResult } from '../runner/run/result.ts';
import { formatTraceLine } from '../runner/run/trace.ts';
import { VERDICT_NAMES } from '../runner/run/verdict.ts';
import type { TraceEvent } from '../sim/trace/event.ts';

/** `undecided` means that no violation was found, but there was too little evidence to pass. */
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
  /** Hash of all events, as 16 hex digits. Identical runs have the same digest. */
  readonly digest: string;
  /** The scenario's expectations in order, followed by the checks that apply to every run. */
  readonly checks: readonly Check[];
  /** The command that reproduces the run. */
  readonly command: string;
  /** Returns an assertion message: what failed, the events that prove it, and how to reproduce the run. */
  explain(): string;
  /** Returns the client operations and their results, in order. Repeats the run to collect them. */
  history(): readonly HistoryEvent[];
  /** Returns all events, in order. Repeats the run to collect them. */
  events(): readonly RunEvent[];
}

/** One check of a run. */
export interface Check {
  /** Name of the checker, such as `register`; `points: …` for graded runs. */
  readonly name: string;
  /** What the scenario expects: `holds`, `broken`, or a `register` model such as `linearizable`. */
  readonly expected: string;
  /** Whether the expectation was met. A check that expects a violation passes if it finds one. */
  readonly verdict: Verdict;
  /** Set if the run had nothing for this check to look at. A check that nobody asked for then still passes. */
  readonly vacuous?: true;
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

/** Maps the internal verdict of a run to the public `Verdict`. */
export function getVerdict({ verdict }: Pick<ScenarioResult, 'verdict'>): Verdict {
  return VERDICT_NAMES[verdict];
}

/** Lists the checks of a run: its expectations, its grading criteria if it is graded, and any impossible state. */
export function listChecks({
  rows,
  points,
  facts,
}: Pick<ScenarioResult, 'rows' | 'points' | 'facts'>): readonly Check[] {
  const states = (facts?.violations ?? []).map(
    ({ kind, why }): Check => ({
      name: 'state',
      expected: 'holds',
      verdict: 'failed',
      why: `${kind}: ${why}`,
      witness: [],
    }),
  );
  return [...rows.map(createExpectationCheck), ...(points?.rows ?? []).map(createPointsCheck), ...states];
}

function createExpectationCheck({ checker, wanted, verdict, met, seen, witness, vacuous }: JudgedRow): Check {
  return {
    name: checker,
    expected: wanted,
    verdict: decideVerdict({ isMet: met, isUndecided: !met && verdict === 'undecided' }),
    ...(vacuous ? { vacuous } : {}),
    why: witness?.why ?? seen,
    witness: (witness?.events ?? []).map(toPlainEvent),
  };
}

function createPointsCheck({ claim, points, earned, gradable, seen }: PointsRow): Check {
  return {
    name: `points: ${claim}`,
    expected: `${points}`,
    verdict: decideVerdict({ isMet: earned === points, isUndecided: !gradable }),
    why: seen,
    witness: [],
  };
}

function decideVerdict({ isMet, isUndecided }: { isMet: boolean; isUndecided: boolean }): Verdict {
  if (isUndecided) return 'undecided';
  return isMet ? 'passed' : 'failed';
}

/** Deep-copies an event into its `trace.ndjson` form, so that the result shares no objects with the run. */
export function toPlainEvent(event: TraceEvent): RunEvent {
  return JSON.parse(formatTraceLine(event)) as RunEvent;
}
