import type { Testcase } from '../../runner/open/testcase.ts';
import { ActFormatter } from '../../runner/report/terminal/act-formatter.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import type { RunSummary } from '../../runner/report/terminal/run.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { isService } from '../../runner/run/scenario-kind.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { err } from '../output.ts';
import { createActDetails } from './act-details.ts';
import { type FinishedRun, RUN_FORMATTERS } from './run-formatter.ts';
import { RunProgress } from './run-progress.ts';

/** Prints one run to the terminal. */
export class RunPrinter {
  readonly #testcase: Testcase;
  readonly #scenario: Scenario;
  readonly #print: (lines: readonly string[]) => void;
  readonly #paint: Paint;

  constructor(
    testcase: Testcase,
    scenario: Scenario,
    print: (lines: readonly string[]) => void,
    paint: Paint,
  ) {
    this.#testcase = testcase;
    this.#scenario = scenario;
    this.#print = print;
    this.#paint = paint;
  }

  /** Prints the title, and then the acts (faults and requests) as `run` reports them. */
  printDuring<Result>(run: (onRareEvent: (event: RareEvent) => void) => Result): Result {
    const { kind, name } = this.#testcase;
    const scenario = this.#scenario;
    this.#print(RUN_FORMATTERS[kind].formatHead(name, scenario, this.#paint));
    const actFormatter = new ActFormatter(createActDetails(scenario), this.#paint, createWording(scenario));
    const progress = new RunProgress(scenario.endTick);
    const onRareEvent = (event: RareEvent): void => {
      // Maelstrom's built-in services run from the first tick to the last, so there is nothing to tell.
      const lines = 'node' in event && isService(event.node, scenario) ? [] : actFormatter.add(event);
      if (lines.length > 0) err.clearProgress();
      this.#print(lines);
    };

    const result = progress.showDuring(() => run(onRareEvent));
    this.#print(actFormatter.end());
    return result;
  }

  /** Prints the points or verdicts, and returns the run's line in a summary. */
  printResult(run: Omit<FinishedRun, 'scenario'>): RunSummary {
    const formatter = RUN_FORMATTERS[this.#testcase.kind];
    this.#print(formatter.formatResult({ ...run, scenario: this.#scenario }, this.#paint));
    return { ...run.result, score: formatter.formatScore(run.result) };
  }
}
