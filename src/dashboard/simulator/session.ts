import { EventReader } from '../../check/formats/event-reader.ts';
import { judgeEvents } from '../../check/judge-events.ts';
import { nodeId } from '../../core/ids.ts';
import { tick as tickOf } from '../../core/time.ts';
import { TIMER_NAMES } from '../../core/timer.ts';
import type { Story } from '../../explore/explain/story.ts';
import { describeSurvival } from '../../explore/explain/survival.ts';
import { findHostState } from '../../explore/host-state.ts';
import { findFailures } from '../../explore/recorded/find-failures.ts';
import type { Finding, RunFindings } from '../../explore/recorded/finding.ts';
import { explainFinding } from '../../explore/recorded/finding-story.ts';
import type { PlayedRun } from '../../explore/recorded/played-run.ts';
import { playScenario } from '../../explore/recorded/played-run.ts';
import type { Holding, RecordCounts, StoredRecords } from '../../explore/recorded/stored-records.ts';
import { canFollow, followRecords } from '../../explore/recorded/stored-records.ts';
import { simulate } from '../../hosted/simulate.ts';
import { must } from '../../lib/assert.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import { describeHistory } from '../../report/terminal/history-report.ts';
import { formatScenario } from '../../scenario/format/format.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatEvent } from '../../trace/format/event.ts';
import { versionName } from '../../trace/format/name.ts';
import { Recorder } from '../../trace/recorder.ts';
import { buildScenario } from './build-scenario.ts';
import type { HostDetail, OpenedRun, RunRequest, Simulator } from './simulator.ts';

/** Simulates runs, keeps them, and answers questions about them. */
export class Session implements Simulator {
  readonly #failuresByRun = new WeakMap<PlayedRun, readonly Finding[]>();
  readonly #recordsByRun = new WeakMap<PlayedRun, StoredRecords>();
  /** The runs by their number, from 1. */
  readonly #runs = new Map<number, PlayedRun>();
  readonly #onProgress: (share: number) => void;
  #lastNumber = 0;

  /** @param onProgress called with the progress of the current run, from 0 to 1 */
  constructor(onProgress: (share: number) => void = () => {}) {
    this.#onProgress = onProgress;
  }

  open(request: RunRequest): OpenedRun {
    const scenario = buildScenario(request);
    const startMs = performance.now();
    const played = playScenario(scenario, request.changes.length > 0, this.#onProgress);
    const tookMs = performance.now() - startMs;
    this.#lastNumber += 1;
    this.#runs.set(this.#lastNumber, played);
    return { run: this.#lastNumber, film: played.playback, tookMs };
  }

  close(run: number): void {
    this.#runs.delete(run);
  }

  words(run: number, from: number, to: number): readonly string[] {
    const texts: string[] = [];
    this.#visit(this.#getRun(run), from, to, (event) => texts.push(formatEvent(event, TIMER_NAMES)));
    return texts;
  }

  wordsOf(run: number, numbers: readonly number[]): readonly string[] {
    const wanted = new Set(numbers);
    const texts: string[] = [];
    this.#visit(this.#getRun(run), numbers[0] ?? 0, (numbers.at(-1) ?? -1) + 1, (event, index) => {
      if (wanted.has(index)) texts.push(formatEvent(event, TIMER_NAMES));
    });
    return texts;
  }

  find(run: number, text: string): Int32Array<ArrayBuffer> {
    const played = this.#getRun(run);
    const searched = text.toLowerCase();
    const matches: number[] = [];
    this.#visit(played, 0, played.playback.log.length, (event, index) => {
      if (formatEvent(event, TIMER_NAMES).toLowerCase().includes(searched)) matches.push(index);
    });
    return Int32Array.from(matches);
  }

  findings(run: number): RunFindings {
    const played = this.#getRun(run);
    const findings = this.#findFailures(played).map(({ events: _, ...finding }) => finding);
    return { findings, survival: describeSurvival(played.trace, played.playback.worldEvents) };
  }

  story(run: number, finding: number): Story | undefined {
    const played = this.#getRun(run);
    const failure = this.#findFailures(played)[finding];
    return failure === undefined ? undefined : explainFinding(played, failure);
  }

  /** Cached, since the page asks for the failures of a run and then for the story of each. */
  #findFailures(played: PlayedRun): readonly Finding[] {
    const failures = this.#failuresByRun.get(played) ?? findFailures(played);
    this.#failuresByRun.set(played, failures);
    return failures;
  }

  holdings(run: number, key: string): readonly Holding[] {
    return this.#followRecords(this.#getRun(run), [key]).holdings.get(key) ?? [];
  }

  /** One extra simulation tracks all keys of the run. With too many keys, each key gets its own simulation. */
  #followRecords(played: PlayedRun, wanted: readonly string[]): StoredRecords {
    const known = this.#recordsByRun.get(played);
    if (known !== undefined && wanted.every((key) => known.holdings.has(key))) return known;
    const { scenario, playback } = played;
    const others = known === undefined && canFollow(scenario, playback.keys) ? playback.keys : [];
    const { counts, holdings } = followRecords(scenario, [...new Set([...wanted, ...others])]);
    const records = { counts, holdings: new Map([...(known?.holdings ?? []), ...holdings]) };
    this.#recordsByRun.set(played, records);
    return records;
  }

  inspect(run: number, node: number, tick: number): HostDetail | undefined {
    const state = findHostState(this.#getRun(run).scenario, tickOf(tick), nodeId(node));
    if (state === undefined) return undefined;
    const records = state.records.map(({ key, value, version }) => ({
      key,
      value,
      version: versionName(version),
    }));
    return { ...state, records };
  }

  recordCounts(run: number): RecordCounts {
    return this.#followRecords(this.#getRun(run), []).counts;
  }

  readHistory(name: string, text: string): HistoryReport {
    const reader = new EventReader();
    reader.push(text.replace(/^\uFEFF/, ''));
    reader.finish();
    const placeOf = (line: number): string => `line ${line}`;
    return describeHistory({ name, judged: judgeEvents(reader.table), placeOf }, reader.table);
  }

  yaml(run: number): string {
    return formatScenario(this.#getRun(run).scenario);
  }

  /** Visits the events `from` … `to - 1`. If the run was too long to keep its events, it is simulated again. */
  #visit(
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
    simulate(scenario, new Recorder({ onEvent }));
  }

  #getRun(run: number): PlayedRun {
    return must(this.#runs.get(run), `run ${run}`);
  }
}
