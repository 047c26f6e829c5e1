import { join } from 'node:path';
import { toPlainText } from '../../base/lib/terminal-codes.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { maskText } from '../../base/os/secrets.ts';
import { OUTPUT_FILE } from '../../runner/open/run-folder.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { ActFormatter } from '../../runner/report/terminal/act-formatter.ts';
import { fitSections } from '../../runner/report/terminal/fit-sections.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import type { RunSummary } from '../../runner/report/terminal/run.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import type { Played } from '../../runner/run/improviser.ts';
import { isService } from '../../runner/run/scenario-kind.ts';
import type { RunListeners } from '../../runner/run/simulate.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { listRemarks } from '../../store/simulated/idle-settings.ts';
import type { FailureText } from '../../tester/cli/run/format-failed-run.ts';
import { RunProgress } from '../../tester/cli/run/run-progress.ts';
import { findScripts } from '../../tester/plan/scenario.ts';
import { err } from '../output.ts';
import { createActDetails } from './act-details.ts';
import { type FinishedRun, RUN_FORMATTERS } from './run-formatter.ts';

const MAX_FAILURE_LINES = 60;

/** Prints one run to the terminal. */
export class RunPrinter {
  readonly #testcase: Testcase;
  readonly #scenario: Scenario;
  readonly #print: (lines: readonly string[]) => void;
  readonly #paint: Paint;
  readonly #notes: readonly string[];
  #head: readonly string[] = [];
  /** The acts of a cluster wait for the verdict, since a failure needs most of the screen. */
  readonly #heldActs: string[] = [];

  constructor(
    testcase: Testcase,
    scenario: Scenario,
    print: (lines: readonly string[]) => void,
    paint: Paint,
    notes: readonly string[] = [],
  ) {
    this.#notes = notes;
    this.#testcase = testcase;
    this.#scenario = scenario;
    this.#print = print;
    this.#paint = paint;
  }

  /** Prints the title, and then the acts (faults and requests) as `run` reports them. */
  printDuring<Result>(run: (listeners: Pick<RunListeners, 'onRareEvent' | 'onPlayed'>) => Result): Result {
    const { kind, name } = this.#testcase;
    const scenario = this.#scenario;
    const remarks = [...listRemarks(scenario), ...this.#notes];
    this.#head = RUN_FORMATTERS[kind].formatHead(name, { ...scenario, remarks }, this.#paint);
    this.#print(this.#head);
    const printActs = this.#isCluster
      ? (lines: readonly string[]) => void this.#heldActs.push(...lines)
      : this.#print;
    const createFormatter = (played: Scenario): ActFormatter =>
      new ActFormatter(createActDetails(played), this.#paint, createWording(played));
    const actFormatter = createFormatter(scenario);
    // The details of a fault are in its act, which a script chooses only during the run.
    const heldEvents: RareEvent[] | undefined = findScripts(scenario) && [];
    const onPlayed = (played: Played): void => {
      const formatter = createFormatter(played.scenario);
      printActs([...(heldEvents ?? []).flatMap((event) => formatter.add(event)), ...formatter.end()]);
    };
    const progress = new RunProgress(scenario.endTick);
    const onRareEvent = (event: RareEvent): void => {
      if (heldEvents && event.kind === 'noted' && event.note.kind === 'said') return;
      if (heldEvents) return void heldEvents.push(event);
      // Maelstrom's built-in services run from the first tick to the last, so there is nothing to tell.
      const lines = 'node' in event && isService(event.node, scenario) ? [] : actFormatter.add(event);
      if (lines.length > 0 && !this.#isCluster) err.clearProgress();
      printActs(lines);
    };

    try {
      const result = progress.showDuring(() => run({ onRareEvent, onPlayed }));
      printActs(actFormatter.end());
      return result;
    } catch (error) {
      this.#print(this.#heldActs);
      throw error;
    }
  }

  get #isCluster(): boolean {
    return this.#scenario.workload?.target !== undefined && this.#scenario.recoveryTicks !== undefined;
  }

  /** Like `printResult`, followed by the story of the failure. For a cluster it fits a screen, and a file has the rest. */
  printFailure(finished: Omit<FinishedRun, 'scenario'>, tell: () => FailureText): RunSummary {
    if (!this.#isCluster) {
      const summary = this.printResult(finished);
      const { story, evidence = [], footer } = tell();
      this.#print([...story, ...evidence, ...footer]);
      return summary;
    }
    const { formatResult, formatScore } = RUN_FORMATTERS.scenario;
    const run = { ...finished, scenario: this.#scenario };
    const { story, evidence = [], footer, told } = tell();
    const [acts, full] = [this.#heldActs, formatResult(run, this.#paint)];
    const path = join(run.folder, OUTPUT_FILE);
    const all = [...this.#head, ...acts, ...full, ...story, ...evidence, ...footer];
    writeFile(
      path,
      `${all.map((line) => maskText(toPlainText(line))).join('\n')}\n`,
      'choose another folder with --out DIR',
    );
    const result = formatResult({ ...run, told }, this.#paint);
    this.#print(
      fitSections(
        [acts, result, story, evidence, footer],
        [acts, evidence, story, result, footer],
        MAX_FAILURE_LINES - this.#head.length,
        path,
      ),
    );
    return { ...run.result, score: formatScore(run.result) };
  }

  /** Prints the points or verdicts, and returns the run's line in a summary. */
  printResult(run: Omit<FinishedRun, 'scenario'>): RunSummary {
    const formatter = RUN_FORMATTERS[this.#testcase.kind];
    this.#print(this.#heldActs);
    this.#print(formatter.formatResult({ ...run, scenario: this.#scenario }, this.#paint));
    const state = run.result.facts?.violations.length ? ', impossible state' : '';
    return { ...run.result, score: formatter.formatScore(run.result) + state };
  }
}
