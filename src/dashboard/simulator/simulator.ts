import type { Story } from '../../explore/explain/story.ts';
import type { HostState } from '../../explore/host-state.ts';
import type { Change } from '../../explore/recorded/change.ts';
import type { RunFindings } from '../../explore/recorded/finding.ts';
import type { Playback } from '../../explore/recorded/playback.ts';
import type { Holding, RecordCounts } from '../../explore/recorded/stored-records.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';

/** What to simulate: a testcase, its seed, and changes to it. */
export interface RunRequest {
  /** The name of the testcase file. Its extension determines how the text is parsed. */
  readonly file: string;
  readonly text: string;
  /** undefined: the seed of the testcase. */
  readonly seed: number | undefined;
  /** Further entries for `faults`, as in a scenario file. */
  readonly changes: readonly Change[];
}

/** The state of a host and of its node at the end of a tick. */
export interface HostDetail extends Pick<HostState, 'identity' | 'state' | 'members' | 'own'> {
  /** The clock, timers and records are undefined for a recorded run, of which only the events are known. */
  readonly clock?: HostState['clock'];
  readonly timers?: HostState['timers'];
  readonly records?: readonly StoredValue[];
}

/** A record as text. */
export interface StoredValue {
  readonly key: string;
  /** null: a tombstone. */
  readonly value: string | null;
  readonly version: string;
}

/** A run that was simulated or loaded. */
export interface OpenedRun {
  /** The number that identifies the run in later calls. */
  readonly run: number;
  /** Has the name that it had in the replies of the worker in 0.1.0. */
  readonly film: Playback;
  /** The time to simulate and check the run. Unit: milliseconds. */
  readonly tookMs: number;
}

/** The calls of the page to the simulator. `run` is the number from `open`. */
export interface Simulator {
  /** Simulates a testcase. @throws InvalidTestcase */
  open(request: RunRequest): OpenedRun;
  /** Frees the memory of a run. */
  close(run: number): void;
  /** The texts of the events with the numbers `from` … `to - 1`. */
  words(run: number, from: number, to: number): readonly string[];
  /** The failures of a run. */
  findings(run: number): RunFindings;
  /** The steps that led to a failure. @param finding its index in `findings` */
  story(run: number, finding: number): Story | undefined;
  /** The numbers of the events whose text contains this one. Case is ignored. */
  find(run: number, text: string): Int32Array<ArrayBuffer>;
  /** The texts of some events. @param numbers ascending */
  wordsOf(run: number, numbers: readonly number[]): readonly string[];
  /** What each node stored of a key, in the order of time; undefined if it was not recorded. */
  holdings(run: number, key: string): readonly Holding[] | undefined;
  inspect(run: number, node: number, tick: number): HostDetail | undefined;
  /** undefined if they were not recorded. */
  recordCounts(run: number): RecordCounts | undefined;
  /** Checks a history of any system. @throws HistoryError */
  readHistory(name: string, text: string): HistoryReport;
  /** The run as a testcase file, with its changes. */
  yaml(run: number): string;
}
