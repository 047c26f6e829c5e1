import { catchError } from '../../../base/lib/attempt.ts';
import { compareText } from '../../../base/lib/order.ts';
import { tick } from '../../../base/model/time.ts';
import { listHostNames } from '../../../scenario/host-names.ts';
import { refusesRequests, runsStore } from '../../../scenario/own-node.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent, TraceEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { findSignal } from '../../../sim/trace/process-note.ts';
import { StoreTrace } from '../../../store/checks/store-trace.ts';
import { RunGrader } from '../../../store/classic/run-grader.ts';
import { listStabilizations } from '../../../store/facts/stabilizations.ts';
import { resolveSettings } from '../../../store/node/profiles.ts';
import { assignSeats } from '../../../store/simulated/assign-seats.ts';
import { listRemarks } from '../../../store/simulated/idle-settings.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { Recording } from '../../explain/recording.ts';
import { chooseHistoryModel } from '../../run/client-history.ts';
import { FREQUENT_EVENTS } from '../../run/event-kinds.ts';
import { Judge, type JudgedRun } from '../../run/judge.ts';
import { judgeClassic } from '../../run/judge-facts.ts';
import { simulate } from '../../run/simulate.ts';
import { listAddedRequests } from '../../run/stated-results.ts';
import { getScenarioVerdict } from '../../run/verdict.ts';
import { EventLogWriter, recodeMessages } from './event-log-writer.ts';
import { listOperations } from './list-operations.ts';
import type { Playback, RingPlan, RunOutcome, WorldEvent } from './playback.ts';

/** Longer runs do not keep their event objects, to save memory. Explaining their failures takes a rerun. */
const MAX_KEPT_EVENTS = 1_500_000;
/** A flood of messages is shown up to this many events. */
const MAX_FLOOD_EVENTS = 200_000;
/** Number of events between calls to `onProgress`. */
const EVENTS_PER_PROGRESS_REPORT = 65_536;

/** A finished run, with the data that the player displays and the data needed to explain its failures. */
export interface PlayedRun {
  readonly scenario: Scenario;
  readonly playback: Playback;
  readonly judged: JudgedRun;
  /** All events; undefined if there are too many to keep. */
  readonly events: readonly TraceEvent[] | undefined;
  readonly trace: StoreTrace;
  /** Set if an error of the user's code has ended the run. A rerun must stop before `stopTick`. */
  readonly error?: {
    readonly message: string;
    readonly host: number;
    readonly stopTick: number;
    readonly hangs: boolean;
  };
  /** Returns the trace index of an event other than a packet or timer, or -1 if it is not from this run. */
  getEventIndex(event: RareEvent): number;
}

/**
 * Simulates and checks a scenario for the player.
 * @param onProgress called periodically with the completed fraction, from 0 to 1
 */
export function playScenario(scenario: Scenario, onProgress: (share: number) => void = () => {}): PlayedRun {
  const judge = new Judge(scenario);
  const grader = scenario.grading && new RunGrader(scenario.grading, scenario);
  const collector = new RunCollector();
  let eventCount = 0;
  const run = catchError(CustomProtocolError, () =>
    simulate(scenario, {
      onRareEvent: (event) => {
        judge.add(event);
        grader?.add(event);
        collector.addRare(event);
      },
      onEvent: (event) => {
        collector.add(event);
        eventCount += 1;
        if (eventCount % EVENTS_PER_PROGRESS_REPORT === 0)
          onProgress(Math.min(1, event.tick / scenario.endTick));
      },
    }),
  );
  if (run instanceof Error) return collector.finishWithError(scenario, run);
  const { digest, facts } = run;
  return collector.finish({ scenario, judged: judge.end(facts), points: grader?.end(), digest: `${digest}` });
}

/** Converts an existing recording of a simulated or real run for the player. */
export function convertRecording({ events, ...result }: Recording): PlayedRun {
  const collector = new RunCollector();
  for (const event of events) {
    if (isRare(event)) collector.addRare(event);
    collector.add(event);
  }
  return collector.finish(result);
}

/** The inverse of `convertRecording`, given the events that the run may not have kept. */
export function toRecording(
  { scenario, judged, playback }: PlayedRun,
  events: Recording['events'],
): Recording {
  const { points, digest } = playback.outcome;
  return { scenario, events, judged, points, digest };
}

/** Builds a `PlayedRun` from a stream of events. */
class RunCollector {
  readonly #trace = new StoreTrace();
  readonly #indexByRareEvent = new Map<RareEvent, number>();
  readonly #log = new EventLogWriter();
  readonly #worldEvents: WorldEvent[] = [];
  readonly #keys = new Set<string>();
  readonly #events: TraceEvent[] = [];
  #messageCount = 0;

  /** Must be called before `add` for each rare event: all but the high-volume ones, such as packets. */
  addRare(event: RareEvent): void {
    this.#trace.add(event);
    this.#indexByRareEvent.set(event, this.#log.length);
    if (isWorldEvent(event)) this.#worldEvents.push({ at: this.#log.length, event });
    if (event.kind === 'requested') this.#keys.add(event.operation.key);
  }

  add(event: TraceEvent): void {
    this.#log.add(event);
    if (event.kind === 'sent') this.#messageCount += 1;
    // Keep one event more than the limit, so that `finish` can tell that it was exceeded.
    if (this.#events.length <= MAX_KEPT_EVENTS) this.#events.push(event);
  }

  /** Throws the error if no node has caused it, or the run is too long to show. */
  finishWithError(scenario: Scenario, error: CustomProtocolError): PlayedRun {
    const { origin, kind } = error.facts;
    const events = kind === 'endless-loop' ? this.#events.slice(0, MAX_FLOOD_EVENTS) : this.#events;
    if (origin === undefined || events.length > MAX_KEPT_EVENTS) throw error;
    const stopTick = events.at(-1)?.tick ?? 0;
    const shown = { ...scenario, endTick: tick(stopTick + 1) };
    const run = convertRecording({
      scenario: shown,
      events,
      judged: { rows: [], met: 'no' },
      points: undefined,
      digest: '',
    });
    return {
      ...run,
      scenario,
      error: { message: error.message, host: origin.host, stopTick, hangs: kind === 'endless-loop' },
    };
  }

  finish({ scenario, judged, points, digest }: Omit<Recording, 'events'>): PlayedRun {
    // A classic testcase is judged by its points alone, so it shows no checker rows.
    const isClassic = points !== undefined && scenario.expectations.length === 0;
    const { source, seed, endTick, hosts } = scenario;
    const getEventIndex = (event: RareEvent): number => this.#indexByRareEvent.get(event) ?? -1;
    const outcome: RunOutcome = {
      title: scenario.title,
      why: scenario.why,
      source,
      seed,
      endTick,
      remarks: listRemarks(scenario),
      messages: this.#messageCount,
      facts: judged.facts,
      points,
      verdict: getScenarioVerdict(isClassic ? judgeClassic(scenario, judged.facts) : judged, points),
      digest,
      events: this.#log.length,
      hosts: hosts.length,
      rows: isClassic ? [] : judged.rows.map(({ witness, ...row }) => ({ ...row, why: witness?.why ?? '' })),
    };
    const log = this.#log.finish();
    const added = listAddedRequests(scenario);
    const playback: Playback = {
      outcome,
      worldEvents: this.#worldEvents,
      log,
      ring: createRingPlan(scenario),
      keys: [...this.#keys].sort(compareText),
      names: listHostNames(scenario),
      operations: listOperations(this.#trace, getEventIndex).map((bar) =>
        added.has(bar.request) ? { ...bar, isAdded: true } : bar,
      ),
      stabilizations: listStabilizations(this.#trace, resolveSettings(scenario)).map(
        ({ event, lastTick, text }) => ({
          eventIndex: getEventIndex(event),
          from: event.tick,
          to: lastTick + 1,
          text,
        }),
      ),
      hasRegisters: chooseHistoryModel(scenario) === 'register',
      runsStore: runsStore(scenario),
      ...(refusesRequests(scenario) && { refusesRequests: true }),
      ...(scenario.protocol?.ownNode && {
        ownNode: scenario.protocol.file.split('/').findLast(Boolean) ?? '/',
        messageKinds: recodeMessages(log, this.#events),
      }),
    };
    const events = this.#events.length > MAX_KEPT_EVENTS ? undefined : this.#events;
    return { scenario, playback, judged, events, trace: this.#trace, getEventIndex };
  }
}

/** Whether `Recorder` would pass the event to `onRareEvent`. Suspicions are as frequent as packets. */
function isRare(event: TraceEvent): event is RareEvent {
  if (event.kind === 'noted')
    return event.note.kind !== 'member-suspected' && event.note.kind !== 'member-cleared';
  return !(FREQUENT_EVENTS as readonly string[]).includes(event.kind);
}

export function findOperationTimeout(scenario: Scenario): number {
  return resolveSettings(scenario).operationTimeoutTicks;
}

function createRingPlan(scenario: Scenario): RingPlan {
  const { replicas, quorum, tokensPerNode, agreedRing } = resolveSettings(scenario);
  const seats = assignSeats(scenario.hosts);
  return { replicas, quorum, tokensPerNode, isAgreed: agreedRing, seats };
}

/** Whether the event changes how the player draws the hosts and links: a fault, a signal or a new ring. */
function isWorldEvent(event: RareEvent): boolean {
  if (event.kind === 'noted') return event.note.kind === 'epoch-adopted' || findSignal(event) !== undefined;
  if (event.kind === 'node-copied' || event.kind === 'disk-damaged' || event.kind === 'act-skipped')
    return true;
  return readFaultChange(event) !== undefined;
}
