import { must } from '../../../base/lib/assert.ts';
import { nodeId } from '../../../base/model/ids.ts';
import { tick as tickOf } from '../../../base/model/time.ts';
import { EventReader } from '../../../check/formats/event-reader.ts';
import { judgeEvents } from '../../../check/judge-events.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import type { Story } from '../../explain/story.ts';
import { formatWithOwnNode } from '../../open/parse/format-scenario.ts';
import { simulateHostState } from '../../run/host-state.ts';
import { simulate } from '../../run/simulate.ts';
import { describeEvent } from '../../run/trace.ts';
import { findFailures } from '../recording/find-failures.ts';
import type { Finding, RunFindings } from '../recording/finding.ts';
import { explainFinding } from '../recording/finding-story.ts';
import { type PlayedRun, playScenario } from '../recording/played-run.ts';
import type { Holding, RecordCounts, StoredRecords } from '../recording/stored-records.ts';
import {
  canFollowAllKeys,
  formatVisibleVersion,
  simulateStoredRecords,
} from '../recording/stored-records.ts';
import { describeSurvival } from '../recording/survival.ts';
import { createHistoryReport, type HistoryReport } from '../terminal/history-report.ts';
import { type CopySample, sampleCopies } from './sample-copies.ts';
import type { HostDetail, OpenedRun, RunRequest, Simulator } from './simulator.ts';

/**
 * The `Simulator` implementation that runs in a web worker or in `orrery play`. It simulates runs, keeps them in memory,
 * and answers the page's queries about them. See `Simulator` for the method docs.
 */
export class Session implements Simulator {
  readonly #findingsByRun = new WeakMap<PlayedRun, readonly Finding[]>();
  readonly #recordsByRun = new WeakMap<PlayedRun, StoredRecords>();
  readonly #copiesByRun = new WeakMap<PlayedRun, readonly CopySample[]>();
  /** Open runs by ID. IDs start at 1. */
  readonly #runs = new Map<number, PlayedRun>();
  readonly #buildScenario: (request: RunRequest) => Scenario;
  readonly #onProgress: (fraction: number) => void;
  #lastRunId = 0;

  /** @param onProgress called with the progress of the current run, from 0 to 1 */
  constructor(
    buildScenario: (request: RunRequest) => Scenario,
    onProgress: (fraction: number) => void = () => {},
  ) {
    this.#buildScenario = buildScenario;
    this.#onProgress = onProgress;
  }

  open(request: RunRequest): OpenedRun {
    const scenario = this.#buildScenario(request);
    const startMs = performance.now();
    const playedRun = playScenario(scenario, this.#onProgress);
    const tookMs = performance.now() - startMs;
    this.#lastRunId += 1;
    this.#runs.set(this.#lastRunId, playedRun);
    return { run: this.#lastRunId, film: playedRun.playback, tookMs };
  }

  close(runId: number): void {
    this.#runs.delete(runId);
  }

  describeEventRange(runId: number, from: number, to: number): readonly string[] {
    const texts: string[] = [];
    this.#visitEvents(this.#getRun(runId), from, to, (event) => texts.push(describeEvent(event)));
    return texts;
  }

  describeEvents(runId: number, eventIndexes: readonly number[]): readonly string[] {
    const requested = new Set(eventIndexes);
    const texts: string[] = [];
    // The indexes are ascending.
    const [from, to] = [eventIndexes[0] ?? 0, (eventIndexes.at(-1) ?? -1) + 1];
    this.#visitEvents(this.#getRun(runId), from, to, (event, index) => {
      if (requested.has(index)) texts.push(describeEvent(event));
    });
    return texts;
  }

  searchEvents(runId: number, text: string): Int32Array<ArrayBuffer> {
    const playedRun = this.#getRun(runId);
    const query = text.toLowerCase();
    const matches: number[] = [];
    this.#visitEvents(playedRun, 0, playedRun.playback.log.length, (event, index) => {
      if (describeEvent(event).toLowerCase().includes(query)) matches.push(index);
    });
    return Int32Array.from(matches);
  }

  getFindings(runId: number): RunFindings {
    const playedRun = this.#getRun(runId);
    // Omit each finding's events, which the page does not need. `survival` is the headline if nothing failed.
    const findings = this.#getCachedFindings(playedRun).map(({ events: _, ...finding }) => finding);
    return { findings, survival: describeSurvival(playedRun) };
  }

  explainFinding(runId: number, findingIndex: number): Story | undefined {
    const playedRun = this.#getRun(runId);
    const finding = this.#getCachedFindings(playedRun)[findingIndex];
    return finding === undefined ? undefined : explainFinding(playedRun, finding);
  }

  /** Cached, because the page first requests the list and then has entries of it explained. */
  #getCachedFindings(playedRun: PlayedRun): readonly Finding[] {
    return this.#findingsByRun.getOrInsertComputed(playedRun, () => findFailures(playedRun));
  }

  getKeyHistory(runId: number, key: string): readonly Holding[] {
    return this.#followRecords(this.#getRun(runId), [key]).holdings.get(key) ?? [];
  }

  /**
   * Re-simulates the run to track what each node stores for the `requested` keys, and caches the result. The
   * first call tracks all keys at once, unless there are too many; then each new key costs another
   * simulation.
   */
  #followRecords(playedRun: PlayedRun, requested: readonly string[]): StoredRecords {
    const cached = this.#recordsByRun.get(playedRun);
    if (cached !== undefined && requested.every((key) => cached.holdings.has(key))) return cached;
    const { scenario, playback, error } = playedRun;
    const extraKeys = cached === undefined && canFollowAllKeys(scenario, playback.keys) ? playback.keys : [];
    const { counts, holdings } = simulateStoredRecords(scenario, [...new Set([...requested, ...extraKeys])], {
      ...error,
      asksReplicas: !error?.hangs,
    });
    const records = { counts, holdings: new Map([...(cached?.holdings ?? []), ...holdings]) };
    this.#recordsByRun.set(playedRun, records);
    return records;
  }

  inspectNode(runId: number, node: number, tick: number): HostDetail | undefined {
    const { scenario, error } = this.#getRun(runId);
    const lastTick = Math.min(tick, (error?.stopTick ?? Infinity) - 1);
    if (lastTick < 0) return undefined;
    const state = simulateHostState(scenario, tickOf(lastTick), nodeId(node));
    if (state === undefined) return undefined;
    const records = state.records.map((record) => ({
      key: record.key,
      value: record.value,
      version: formatVisibleVersion(record),
    }));
    return { ...state, records };
  }

  getRecordCounts(runId: number): RecordCounts {
    return this.#followRecords(this.#getRun(runId), []).counts;
  }

  getCopySamples(runId: number): readonly CopySample[] {
    const playedRun = this.#getRun(runId);
    const samples =
      this.#copiesByRun.get(playedRun) ?? sampleCopies(playedRun.scenario, playedRun.error?.stopTick);
    this.#copiesByRun.set(playedRun, samples);
    return samples;
  }

  checkHistory(name: string, text: string): HistoryReport {
    const reader = new EventReader();
    reader.push(text);
    reader.finish();
    const formatLocation = (line: number): string => `line ${line}`;
    return createHistoryReport({ name, result: judgeEvents(reader.table), formatLocation }, reader.table);
  }

  exportScenario(runId: number): string {
    return formatWithOwnNode(this.#getRun(runId).scenario);
  }

  /** Calls `visitor` for the events in [from, to). Simulates again if they did not fit into memory. */
  #visitEvents(
    { scenario, events }: PlayedRun,
    from: number,
    to: number,
    visitor: (event: TraceEvent, index: number) => void,
  ): void {
    if (events !== undefined) {
      for (let index = Math.max(0, from); index < Math.min(to, events.length); index += 1)
        visitor(must(events[index], `event ${index}`), index);
      return;
    }
    let index = 0;
    const onEvent = (event: TraceEvent): void => {
      if (index >= from && index < to) visitor(event, index);
      index += 1;
    };
    simulate(scenario, { onEvent });
  }

  #getRun(runId: number): PlayedRun {
    return must(this.#runs.get(runId), `run ${runId}`);
  }
}
