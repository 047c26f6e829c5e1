/** Judges a run: applies the checkers that its scenario expects, and those that apply to every run. */
import type { CallMeasures } from '../check/calls/measure-calls.ts';
import { measureCalls } from '../check/calls/measure-calls.ts';
import type { HistoryEvent } from '../check/history/event.ts';
import type { History } from '../check/history/history.ts';
import { TraceIndex } from '../check/trace/trace-index.ts';
import type { TraceWitness } from '../check/trace/witness.ts';
import type { CheckerName, Expectation } from '../scenario/expectation.ts';
import {
  PROTOCOL_CHECKERS,
  REQUIRED_SERVICE_CHECKERS,
  REQUIRED_STORE_CHECKERS,
} from '../scenario/expectation.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { SERVICES } from '../scenario/services.ts';
import type { RareEvent } from '../trace/event.ts';
import { ClientHistory, chooseHistoryFamily } from './client-history.ts';
import { formatFingerprint } from './fingerprint.ts';
import { collectCalls } from './judge-calls.ts';
import { CHECKER_FUNCTIONS, expectedReads } from './judge-checks.ts';

/** The verdict of one checker, and whether it is the expected one. */
export interface JudgedRow {
  readonly checker: CheckerName;
  /** `holds`, `broken`, or for `register` the model that must hold. */
  readonly wanted: string;
  readonly verdict: 'holds' | 'broken' | 'undecided';
  readonly met: boolean;
  /** True if the verdict is undecided because nothing happened to which the expectation applies. */
  readonly vacuous?: true;
  /** Summary of the checked events, such as `3 acknowledged writes`. */
  readonly seen: string;
  readonly witness?: TraceWitness;
}

export interface JudgedRun {
  readonly rows: readonly JudgedRow[];
  /** `undecided`: no expectation is violated, but not every checker could decide. */
  readonly met: 'yes' | 'no' | 'undecided';
}

/** Checks one run of a scenario. Pass it every rare event in order, then call `end` once. */
export class Judge {
  readonly #scenario: Scenario;
  readonly #clients: ClientHistory;
  readonly #trace = new TraceIndex();

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#clients = new ClientHistory(chooseHistoryFamily(scenario));
  }

  /** @returns the event as a line of the history, if clients see it */
  add(event: RareEvent): HistoryEvent | undefined {
    this.#trace.add(event);
    return this.#clients.add(event);
  }

  /** The history of the clients so far. */
  history(): History {
    return this.#clients.history();
  }

  /** Statistics of calls to programs; undefined if hosts run none. */
  measureCalls(): CallMeasures | undefined {
    return this.#scenario.protocol?.speaks === undefined
      ? undefined
      : measureCalls(collectCalls(this.#trace, this.#scenario));
  }

  /** The verdicts: first on the expectations of the scenario, in order, then on what must always hold. */
  end(): JudgedRun {
    const rows = listExpectations(this.#scenario).map((expectation) => this.#row(expectation));
    return { rows, met: combineMet(rows) };
  }

  #row({ checker, wanted }: Expectation): JudgedRow {
    const run = { trace: this.#trace, clients: this.#clients, scenario: this.#scenario, wanted };
    const { verdict, seen } = CHECKER_FUNCTIONS[checker](run);
    const met = verdict.kind === (wanted === 'broken' ? 'broken' : 'holds');
    const row = { checker, wanted, verdict: verdict.kind, met };
    if (verdict.kind === 'broken') return { ...row, seen, witness: verdict.witness };
    if (verdict.kind === 'holds') return { ...row, seen };
    return { ...row, seen: verdict.reason, ...(verdict.vacuous ? { vacuous: true } : {}) };
  }
}

/** Checks a finished run by its events. */
export function judge(scenario: Scenario, events: Iterable<RareEvent>): JudgedRun {
  const run = new Judge(scenario);
  for (const event of events) run.add(event);
  return run.end();
}

/** Formats the kind of a failure. Runs that fail in the same way have the same text. */
export function fingerprint({ checker, verdict, witness }: JudgedRow): string {
  return formatFingerprint({ checker, reason: witness?.kind ?? verdict });
}

function listExpectations(scenario: Scenario): readonly Expectation[] {
  const { expectations, protocol } = scenario;
  // Calls to programs have their own checkers.
  if (protocol?.speaks !== undefined && !usesStore(scenario)) return expectations;
  const expected = new Set(expectations.map(({ checker }) => checker));
  const expectsReads = expectedReads(scenario).size > 0;
  const requiredCheckers: readonly CheckerName[] = expectsReads
    ? ['expected-reads', ...REQUIRED_STORE_CHECKERS]
    : REQUIRED_STORE_CHECKERS;
  // Services without assertions are only checked by other expectations, if there are any.
  const judgesAssertions = protocol?.program?.hasAlways === true || expectations.length === 0;
  const requiredByProtocol =
    protocol?.file === SERVICES && judgesAssertions
      ? [...REQUIRED_SERVICE_CHECKERS, ...requiredCheckers]
      : requiredCheckers;
  const furtherCheckers = requiredByProtocol.filter(
    (checker) => !expected.has(checker) && (protocol === undefined || PROTOCOL_CHECKERS.includes(checker)),
  );
  return [...expectations, ...furtherCheckers.map((checker) => ({ checker, wanted: 'holds' }))];
}

function usesStore({ workload, acts }: Scenario): boolean {
  return workload !== undefined || acts.some(({ kind }) => kind === 'request');
}

function combineMet(rows: readonly JudgedRow[]): JudgedRun['met'] {
  if (rows.some(({ met, verdict }) => !met && verdict !== 'undecided')) return 'no';
  return rows.every(({ met }) => met) ? 'yes' : 'undecided';
}
