import type { Testcase } from '../../runner/open/testcase.ts';
import { ActFormatter } from '../../runner/report/terminal/act-formatter.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import type { RunSummary } from '../../runner/report/terminal/run.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import type { ScenarioResult } from '../../runner/run/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { listRemarks } from '../../store/simulated/idle-settings.ts';
import { createActDetails } from './act-details.ts';
import { type FinishedRun, RUN_FORMATTERS } from './run-formatter.ts';

export type TestcaseToRun = Testcase & { readonly sideEffects?: string | undefined };

export type PrintedRun = RunSummary & Pick<ScenarioResult, 'facts'>;

/** Prints one run to the terminal. */
export class RunPrinter {
  readonly #testcase: TestcaseToRun;
  readonly #scenario: Scenario;
  readonly #print: (lines: readonly string[]) => void;
  readonly #paint: Paint;

  constructor(
    testcase: TestcaseToRun,
    scenario: Scenario,
    print: (lines: readonly string[]) => void,
    paint: Paint,
  ) {
    this.#testcase = testcase;
    this.#scenario = scenario;
    this.#print = print;
    this.#paint = paint;
  }

  /** Prints the title, and returns its lines. */
  printHead(moreLines: readonly string[] = []): readonly string[] {
    const { kind, name, sideEffects } = this.#testcase;
    const remarks = [
      ...listRemarks(this.#scenario),
      ...(sideEffects ? [`this run also has ${sideEffects}`] : []),
    ];
    const head = RUN_FORMATTERS[kind].formatHead(
      name,
      { ...this.#scenario, remarks },
      this.#paint,
      moreLines,
    );
    this.#print(head);
    return head;
  }

  /** Prints the acts (faults and requests) as `run` reports them. */
  printActs<Result>(run: (onRareEvent: (event: RareEvent) => void) => Result): Result {
    const formatter = createActFormatter(this.#scenario, this.#paint);
    const result = run((event) => this.#print(formatter.add(event)));
    this.#print(formatter.end());
    return result;
  }

  /** Prints the points or verdicts, and returns the run's line in a summary. */
  printResult(run: Omit<FinishedRun, 'scenario'>): PrintedRun {
    const formatter = RUN_FORMATTERS[this.#testcase.kind];
    this.#print(formatter.formatResult({ ...run, scenario: this.#scenario }, this.#paint));
    const state = run.result.facts?.violations.length ? ', impossible state' : '';
    return { ...run.result, score: formatter.formatScore(run.result) + state };
  }
}

export function createActFormatter(scenario: Scenario, paint: Paint): ActFormatter {
  return new ActFormatter(createActDetails(scenario), paint, createWording(scenario));
}
