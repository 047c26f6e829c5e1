import type { OperationKind } from '../../../base/model/operation.ts';
import type { LineRange } from './line-range.ts';
import type { LogRecord } from './log-record.ts';
import { FIRST_NODE, HEADER, LogReader } from './read-log.ts';

/** The line range of one run within a log, and a summary of what happened in it. */
export interface LoggedRun extends LineRange {
  /**
   * Each log starts with the header line `131`. If this run lacks a trailing newline, the next run's header
   * is stuck to its last line, and this is that line's number (from 1, within the run).
   */
  readonly gluedLine: number | undefined;
  /** The kinds of operations in the run. */
  readonly verbs: ReadonlySet<OperationKind>;
  /** The nodes that failed. */
  readonly failedNodes: ReadonlySet<number>;
}

/** Matches a run's first record, the startup line `APP`, as some programs write it: without an address. */
const START_WITHOUT_ADDRESS = /^\[\d+\]\s*APP$/;

/**
 * Splits a classic `dbg.log` that may contain several concatenated runs, so that each can be graded
 * separately. Call `feed` with chunks of any size, then `end`.
 *
 * A new run starts when a node logs its startup a second time after the clock has advanced. So neither
 * duplicated lines nor per-node logs appended to each other are mistaken for several runs.
 */
export class LogRunSplitter {
  readonly #runs: RunState[] = [];
  readonly #reader = new LogReader(
    (record) => this.#onRecord(record),
    (line) => this.#onLine(line),
  );

  /** The last two nonblank lines. */
  #previousLine = { text: '', number: 0 };
  #currentLine = { text: '', number: 0 };

  feed(chunk: string): void {
    this.#reader.feed(chunk);
  }

  /** Finishes the log and returns its runs in order. A log without records has none. */
  end(): readonly LoggedRun[] {
    this.#reader.end();
    return this.#runs.map((run, runIndex) => ({
      firstLine: run.firstLine,
      endLine: this.#runs[runIndex + 1]?.firstLine ?? Number.POSITIVE_INFINITY,
      gluedLine: run.gluedLine,
      verbs: run.verbs,
      failedNodes: run.failedNodes,
    }));
  }

  /** Called for each nonblank line, before `#onRecord` is called for it. */
  #onLine(line: string): void {
    this.#previousLine = this.#currentLine;
    this.#currentLine = { text: line, number: this.#reader.lineNumber };
    if (START_WITHOUT_ADDRESS.test(line)) this.#onNodeStart(FIRST_NODE);
  }

  #onRecord(record: LogRecord): void {
    if (record.kind === 'app') this.#onNodeStart(record.node);
    const run = this.#runs.at(-1) ?? this.#beginRun();
    run.hasTicked ||= record.tick > 0;
    if (record.kind === 'operation') run.verbs.add(record.verb);
    if (record.kind === 'failed') run.failedNodes.add(record.node);
  }

  #onNodeStart(node: number): void {
    const lastRun = this.#runs.at(-1);
    const isNewRun = lastRun === undefined || (lastRun.hasTicked && lastRun.startedNodes.has(node));
    const run = isNewRun ? this.#beginRun() : lastRun;
    run.startedNodes.add(node);
  }

  /**
   * Called when a new run starts. Returns the `gluedLine` of the run before it. Later runs are assumed to
   * have a header only if the first one does.
   */
  #findGluedLine(run: RunState): number | undefined {
    const { text, number } = this.#previousLine;
    const isGlued = this.#reader.hasHeader && text !== HEADER && text.endsWith(HEADER);
    return isGlued ? number - run.firstLine + 1 : undefined;
  }

  #beginRun(): RunState {
    const lastRun = this.#runs.at(-1);
    if (lastRun !== undefined) lastRun.gluedLine = this.#findGluedLine(lastRun);
    const run: RunState = {
      // The first run includes the lines before its first record.
      firstLine: this.#runs.length === 0 ? 1 : this.#reader.lineNumber,
      verbs: new Set(),
      failedNodes: new Set(),
      startedNodes: new Set(),
      hasTicked: false,
      gluedLine: undefined,
    };
    this.#runs.push(run);
    return run;
  }
}

interface RunState {
  readonly firstLine: number;
  readonly verbs: Set<OperationKind>;
  readonly failedNodes: Set<number>;
  readonly startedNodes: Set<number>;
  /** Whether the run has a record with a tick above 0. */
  hasTicked: boolean;
  gluedLine: number | undefined;
}
