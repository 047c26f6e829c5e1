import type { Caveat } from '../../base/model/caveat.ts';
import type { CallMeasures } from '../../check/calls/measure-calls.ts';
import type { PointsTable } from '../../check/points-table.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { formatFactWarnings } from './format-facts.ts';
import type { JudgedRow } from './judge.ts';
import type { Coverage } from './recovery/coverage.ts';
import type { Ledger } from './recovery/ledger.ts';
import type { SimulatedRun } from './simulate.ts';
import type { Variation } from './variation.ts';
import type { Verdict } from './verdict.ts';

/** Incremented on each incompatible change to `result.json`. */
const SCHEMA_VERSION = 1;

type SkippedAction = Extract<RareEvent, { kind: 'act-skipped' }>;

/**
 * The result fields shared by both kinds of testcase: YAML scenarios, and classic `*.conf` files that are
 * graded by points.
 */
export interface CommonResult extends Variation, SimulatedRun {
  readonly testcase: string;
  /** The testcase's path relative to the run's output folder; undefined for a bundled testcase. */
  readonly file: string | undefined;
  readonly title: string;
  readonly seed: number;
  /** The version of Orrery. */
  readonly version: string;
  readonly verdict: Verdict;
  /** Scenario actions that could not be carried out. */
  readonly skipped: readonly SkippedAction[];
  /** Notes for the user that do not affect the verdict. */
  readonly remarks: readonly string[];
}

/** The result of a classic testcase. */
export interface ClassicResult extends CommonResult {
  /** What the points leave open. */
  readonly rows?: readonly JudgedRow[];
  readonly points: PointsTable;
}

/** Counts of client requests by outcome (`counts.operations` in the JSON). Each retry counts as a request. */
export interface RequestCounts {
  /** The total number of requests. */
  readonly asked: number;
  readonly ok: number;
  /** In a simulated store, the reads among `ok` that found no value. Its checkers do not count those as successes. */
  readonly notFound?: number;
  readonly failed: number;
  /** The writes among `failed` whose condition did not hold, such as a create of a key that exists. */
  readonly refused?: number;
  /** Requests with no reply, or with a reply that does not say whether they took effect. */
  readonly unknown: number;
}

/** The result of a scenario. */
export interface ScenarioResult extends CommonResult {
  /** The scenario's own description and the reference that it is based on. */
  readonly why: string;
  readonly source: string;
  /** One row per checker. */
  readonly rows: readonly JudgedRow[];
  readonly requestCounts: RequestCounts;
  /** Statistics of client calls to external programs under test; undefined if the scenario runs none. */
  readonly calls?: CallMeasures | undefined;
  /** Undefined unless the scenario has rounds, or a time for recovery. */
  readonly tested?: Coverage | undefined;
  readonly ledger?: Ledger | undefined;
  readonly caveats?: readonly Caveat[] | undefined;
  /** Undefined unless the scenario is graded. */
  readonly points: PointsTable | undefined;
}

/**
 * Formats `result.json` for a classic testcase. It contains no timestamps or machine-specific paths, so the
 * same testcase, seed and version produce identical bytes everywhere.
 */
export function formatClassicJson(result: ClassicResult): string {
  const { testcase, file, title, digest, messages } = result;
  return toJsonText({
    schema: SCHEMA_VERSION,
    testcase,
    file,
    title,
    ...getRunFields(result),
    points: getPointsFields(result.points),
    counts: { events: digest.events, messages },
    ...getDiagnosticFields(result),
  });
}

/**
 * Formats `result.json` for a scenario.
 * @param formatEvent converts an event of a witness (the evidence for a failure) to JSON
 */
export function formatScenarioJson(
  result: ScenarioResult,
  formatEvent: (event: RareEvent) => unknown,
): string {
  const { testcase, file, title, why, source, digest, messages, requestCounts, points, calls } = result;
  return toJsonText({
    schema: SCHEMA_VERSION,
    testcase,
    file,
    title,
    why,
    source,
    ...getRunFields(result),
    claims: result.rows.map(({ witness, ...row }) => ({
      ...row,
      witness: witness && { ...witness, events: witness.events.map(formatEvent) },
    })),
    tested: result.tested,
    caveats: result.caveats,
    points: points && getPointsFields(points),
    counts: {
      events: digest.events,
      // `undelivered` is omitted: scenarios can duplicate packets, so sent minus received is not the number
      // lost.
      messages: { sent: messages.sent, received: messages.received },
      operations: requestCounts,
      ledger: result.ledger,
      ...(calls === undefined ? {} : { calls: { ...calls, latency: Object.fromEntries(calls.latency) } }),
    },
    ...getDiagnosticFields(result),
  });
}

/** Returns the fields that identify a run and its verdict. */
function getRunFields({
  seed,
  loss,
  set,
  protocol,
  allowLostKeys,
  version,
  verdict,
  digest,
}: CommonResult): object {
  return { seed, loss, set, protocol, allowLostKeys, version, verdict, digest: digest.toString() };
}

function getPointsFields({ earned, total, rows }: PointsTable): object {
  return { earned, total, rows };
}

/** Returns the fields that help to diagnose a run. */
function getDiagnosticFields({ skipped, remarks, digest, facts }: CommonResult): object {
  return {
    design: facts?.design,
    facts: facts?.figures,
    warnings: facts && formatFactWarnings(facts),
    violations: facts?.violations,
    skipped: skipped.map(({ tick, act, reason }) => ({ tick, act, reason })),
    remarks,
    checkpoints: digest.checkpoints,
  };
}

function toJsonText(content: object): string {
  return `${JSON.stringify(content, undefined, 2)}\n`;
}
