import type { OperationKind } from '../../core/operation.ts';
import type { LineNumbers } from './line-range.ts';
import type { LogRecord } from './log-record.ts';
import { FIRST_NODE, HEADER, LogReader } from './read-log.ts';

/** One of several consecutive runs in a log. */
export interface LoggedRun extends LineNumbers {
  /**
   * Number of the line that ends with the header of the next run, counted from 1 at the first line of this run.
   * Undefined if the log ends with a newline.
   */
  readonly gluedLine: number | undefined;
  /** The kinds of operations in the run. */
  readonly verbs: ReadonlySet<OperationKind>;
  /** The nodes that failed. */
  readonly failed: ReadonlySet<number>;
}

/** The first record of each run, as some programs write it without an address. */
const UNNAMED_START = /^\[\d+\]\s*APP$/;

/**
 * Finds the runs of a log that arrives in arbitrary chunks. A run begins where a node starts again after a tick above
 * 0. So neither concatenated logs of all nodes nor duplicated lines count as several runs.
 */
export class RunFinder {
  readonly #runs: OpenRun[] = [];
  readonly #reader = new LogReader(
    (record) => this.#add(record),
    (line) => {
      this.#previous = this.#last;
      this.#last = { text: line, number: this.#reader.line };
      if (UNNAMED_START.test(line)) this.#startNode(FIRST_NODE);
    },
  );

  /** The last two lines that are not blank. */
  #previous = { text: '', number: 0 };
  #last = { text: '', number: 0 };

  feed(piece: string): void {
    this.#reader.feed(piece);
  }

  /** @returns the runs in order; empty for a text without records */
  end(): readonly LoggedRun[] {
    this.#reader.end();
    return this.#runs.map((run, i) => ({
      from: run.from,
      before: this.#runs[i + 1]?.from ?? Number.POSITIVE_INFINITY,
      gluedLine: run.gluedLine,
      verbs: run.verbs,
      failed: run.failed,
    }));
  }

  #add(record: LogRecord): void {
    if (record.kind === 'app') this.#startNode(record.node);
    const run = this.#runs.at(-1) ?? this.#beginRun();
    run.hasTicked ||= record.tick > 0;
    if (record.kind === 'operation') run.verbs.add(record.verb);
    if (record.kind === 'failed') run.failed.add(record.node);
  }

  #startNode(node: number): void {
    const last = this.#runs.at(-1);
    const run = last === undefined || (last.hasTicked && last.started.has(node)) ? this.#beginRun() : last;
    run.started.add(node);
  }

  /**
   * The line that ends with the header of the next run, which happens when a log has no trailing newline. Later
   * runs have a header only if the first run does.
   */
  #findGluedLine(run: OpenRun): number | undefined {
    const { text, number } = this.#previous;
    const isGlued = this.#reader.hasHeader && text !== HEADER && text.endsWith(HEADER);
    return isGlued ? number - run.from + 1 : undefined;
  }

  #beginRun(): OpenRun {
    const last = this.#runs.at(-1);
    if (last !== undefined) last.gluedLine = this.#findGluedLine(last);
    const run: OpenRun = {
      // The first run includes the lines before its first record.
      from: this.#runs.length === 0 ? 1 : this.#reader.line,
      verbs: new Set(),
      failed: new Set(),
      started: new Set(),
      hasTicked: false,
      gluedLine: undefined,
    };
    this.#runs.push(run);
    return run;
  }
}

interface OpenRun {
  readonly from: number;
  readonly verbs: Set<OperationKind>;
  readonly failed: Set<number>;
  readonly started: Set<number>;
  /** A record with a tick above 0 has been seen. */
  hasTicked: boolean;
  gluedLine: number | undefined;
}
