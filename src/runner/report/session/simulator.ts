import type { Story } from '../../explain/story.ts';
import type { HostState } from '../../run/host-state.ts';
import type { ScenarioChange } from '../recording/change.ts';
import type { RunFindings } from '../recording/finding.ts';
import type { Playback } from '../recording/playback.ts';
import type { Holding, RecordCounts } from '../recording/stored-records.ts';
import type { HistoryReport } from '../terminal/history-report.ts';
import type { CopySample } from './sample-copies.ts';

/** What to simulate: a testcase, its seed, and changes to it. */
export interface RunRequest {
  /** The name of the testcase file. Its extension determines how the text is parsed. */
  readonly file: string;
  readonly text: string;
  /** The file of an own node, which `orrery play` serves. */
  readonly protocol?: string | undefined;
  /** Set if `text` is what these flags of `play` have made of a testcase, with the keys and faults of one seed. */
  readonly flags?: string | undefined;
  /** Overrides the testcase's seed, if set. */
  readonly seed: number | undefined;
  /** Faults to add or remove. An added fault uses the syntax of `faults` in a scenario file. */
  readonly changes: readonly ScenarioChange[];
}

/**
 * The state of a host and of its node at the end of a tick. `identity` is the node ID, and `own` the state of
 * a custom protocol as JSON.
 */
export interface HostDetail
  extends Pick<HostState, 'identity' | 'state' | 'members' | 'memberTable' | 'own'> {
  /** `clock`, `timers` and `records` are unavailable if a recorded run does not contain them. */
  readonly clock?: HostState['clock'];
  readonly timers?: HostState['timers'];
  readonly records?: readonly StoredValue[];
}

/** A stored record, formatted for display. */
export interface StoredValue {
  readonly key: string;
  /** null for a tombstone. */
  readonly value: string | null;
  readonly version: string;
}

/** A run that was simulated or loaded. The field names are part of the released worker protocol. */
export interface OpenedRun {
  /** The run ID to pass to later calls. */
  readonly run: number;
  /** The data that the player displays. */
  readonly film: Playback;
  /** How long it took to simulate and check the run. */
  readonly tookMs: number;
}

/** The API that the simulator's web worker exposes to the page. `runId` is the ID returned by `open`. */
export interface Simulator {
  /** Simulates a testcase. Throws if it is invalid. */
  open(request: RunRequest): OpenedRun;
  /** Frees the memory of a run. */
  close(runId: number): void;
  /** Returns the descriptions of the events with indexes in [from, to). */
  describeEventRange(runId: number, from: number, to: number): readonly string[];
  /** Returns the descriptions of the given events. The indexes must be ascending. */
  describeEvents(runId: number, eventIndexes: readonly number[]): readonly string[];
  /** Returns the indexes of the events whose description contains `text`, ignoring case. */
  searchEvents(runId: number, text: string): Int32Array<ArrayBuffer>;
  /** Returns the failed operations and violated checks of a run. */
  getFindings(runId: number): RunFindings;
  /** Explains a finding step by step, given its index in the result of `getFindings`. */
  explainFinding(runId: number, findingIndex: number): Story | undefined;
  /** Returns each change to a key's record on any node, in time order; undefined if not recorded. */
  getKeyHistory(runId: number, key: string): readonly Holding[] | undefined;
  /** Returns the number of records on each host over time; undefined if not recorded. */
  getRecordCounts(runId: number): RecordCounts | undefined;
  /** Returns how many copies the keys have over time; empty if that is not known. */
  getCopySamples(runId: number): readonly CopySample[];
  /** Returns the state of a node at the end of a tick. */
  inspectNode(runId: number, nodeId: number, tick: number): HostDetail | undefined;
  /** Returns the run as a YAML testcase, including its changes. */
  exportScenario(runId: number): string;
  /** Parses and checks an operation history recorded from any system. Throws if it is malformed. */
  checkHistory(name: string, text: string): HistoryReport;
}
