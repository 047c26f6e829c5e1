import type { Scenario } from '../../../scenario/scenario.ts';
import type { RaceActor, RaceSchedule, RaceStart } from '../../plan/race-schedule.ts';
import { subtract, type TableChange } from '../../services/traffic/stored-data.ts';
import type { ControlKind } from '../check/noise.ts';
import type { Observation } from '../check/observation.ts';
import type { TrialRecord } from '../finding.ts';
import type { Baseline } from '../stores/stores.ts';
import { type Flow, type FlowRequest, recordFlow, UntestableError } from './flow.ts';
import { FlowRun, type RunSettings } from './flow-run.ts';
import { addUnexplainedWrites, narrowSqliteWrites, observe } from './observe.ts';
import { RecentResults } from './recent-results.ts';
import { type Recording, recordRun } from './record.ts';
import type { Detail } from './session.ts';
import { requireNamed, StepRunner } from './steps.ts';
import { varyRequest } from './variants.ts';

/** How long a run waits after the last statement, without and with work in the background. */
const QUIET_MS = 500;
const QUIET_WITH_POLLERS_MS = 2500;
const IDLE_MS = 12_000;
/** A control starts this much later, so that both seconds and milliseconds differ. */
export const CONTROL_DELAY_MS = 1237;
export const MAX_KEPT_STARTS = 256;

/** What an application does without any request. */
export interface Idling {
  /** The shapes of its statements. */
  readonly background: ReadonlySet<string>;
  /** The tables that gain or lose rows, and the columns of other tables that change. */
  readonly restless: readonly string[];
}

export interface PlayedRun {
  readonly observation: Observation;
  readonly record?: TrialRecord | undefined;
}

/** One scenario with its recorded flow, on which schedules are played. */
export class Stage {
  readonly scenario: Scenario;
  readonly flow: Flow;
  readonly idling: Idling;
  runCount = 0;
  readonly #settings: RunSettings;
  readonly #reached = new Set<number>();
  readonly #baselines = new RecentResults<Baseline>(MAX_KEPT_STARTS);

  /**
   * @param idling if it is known from the same application
   * @throws UntestableError
   */
  constructor(scenario: Scenario, idling?: Idling) {
    this.flow = recordFlow(scenario);
    this.scenario = this.flow.scenario;
    this.idling = idling ?? this.#watchIdling();
    const { background } = this.idling;
    this.#settings = {
      scenario: this.scenario,
      background,
      quietMs: background.size > 0 ? QUIET_WITH_POLLERS_MS : QUIET_MS,
    };
  }

  /** Returns the requests of actors, each with the host to which it goes. */
  getRequests(actors: readonly RaceActor[]): readonly FlowRequest[] {
    const { hosts } = this.scenario;
    const first = this.flow.requests[actors[0]?.request ?? 0];
    return actors.map(({ request: index, field, variant, elsewhere }) => {
      const recorded = requireNamed(this.flow.requests[index], 'request');
      const request = field === undefined ? recorded : varyRequest(recorded, field, variant);
      const service = hosts[request.server - 1]?.process?.service;
      const other = hosts.find(
        ({ number, process }) => elsewhere && process?.service === service && number !== first?.server,
      );
      return { ...request, server: other?.number ?? request.server };
    });
  }

  getBaseline(from: RaceStart): Baseline {
    return this.#baselines.get([from.before, from.repeats], () =>
      this.flow.stores.readBaseline((use) => this.#visit(from, 'full', ({ session }) => use(session))),
    );
  }

  /** @param mode a kind of control, or whether the run is recorded for a report */
  play({ from, actors, steps }: RaceSchedule, mode: ControlKind | 'plain' | 'recorded'): PlayedRun {
    const { stores, services } = this.flow;
    const requests = this.getRequests(actors);
    const baseline = this.getBaseline(from);
    // A duration that an overlap changes must move in a control too. Steps with fixed times would miss their mark.
    const isSlowed = mode === 'all' && steps.every((step) => 'start' in step || 'settle' in step);
    const { seen, readings, recording, retried } = this.#visit(
      from,
      mode === 'recorded' ? 'full' : 'brief',
      (run) => {
        if (mode === 'all') stores.advanceSequences(run.session);
        if (mode === 'clock') run.session.play(CONTROL_DELAY_MS);
        run.session.tracksOrigins = mode === 'recorded';
        stores.watchFiles(run.session);
        run.begin();
        const runner = new StepRunner(run, requests);
        const readings: ReturnType<Baseline['readChanges']>[] = [];
        let recording: Recording | undefined;
        for (const step of steps) {
          // The page ends where the harm is done.
          if (mode === 'recorded' && 'restart' in step) recording ??= recordRun(runner);
          if ('retry' in step) readings.push(baseline.readChanges(run.session));
          if (isSlowed && 'start' in step) run.session.slowHandOffs();
          runner.take(step);
          // All schedules of a job begin with the same wait for it.
          if (mode === 'plain' && step === steps[1] && 'until' in step && step.until > IDLE_MS)
            run.session.saveSnapshot();
        }
        if (mode === 'recorded') recording ??= recordRun(runner);
        const seen = observe(runner, actors.length, {
          services,
          requests: this.flow.requests,
          getFootprint: (live) => stores.getFootprint(live),
        });
        return {
          seen: { ...seen, logLineCount: stores.countLogLines(run.session) },
          readings: [...readings, baseline.readChanges(run.session)],
          recording,
          retried: runner.retried,
        };
      },
    );
    const [changes = [], later] = readings.map((read) => read());
    const isQuiet = ({ name }: TableChange): boolean =>
      !this.idling.restless.some((other) => `${other}.`.startsWith(`${name}.`));
    const statements = addUnexplainedWrites(
      narrowSqliteWrites(seen.statements, changes),
      changes.filter(isQuiet),
    ).map((statement, index) => ({
      ...statement,
      ...recording?.origins[index],
    }));
    const retry = later && retried && { retry: { status: retried.status ?? null, changes: later } };
    return { observation: { ...seen, statements, changes, ...retry }, record: recording?.record };
  }

  #watchIdling(): Idling {
    const settings = { scenario: this.scenario, background: new Set<string>(), quietMs: QUIET_MS };
    const visit = <Result>(use: (run: FlowRun) => Result): Result =>
      this.#use(new FlowRun(settings), (run) => {
        run.playFlow(0);
        // The application may never be quiet, so this does not wait for that.
        run.session.play(QUIET_WITH_POLLERS_MS);
        return use(run);
      });
    const baseline = this.flow.stores.readBaseline((use) => visit(({ session }) => use(session)));
    const { background, read } = visit((run) => {
      this.flow.stores.watchFiles(run.session);
      run.begin();
      run.session.play(IDLE_MS);
      run.requireTestWaits();
      return {
        background: new Set(run.statements.map(({ exchange }) => exchange.shape)),
        read: baseline.readChanges(run.session),
      };
    });
    const restless = read().flatMap(({ name, added, removed, lifetime }) => {
      if (lifetime === 'expires-soon' || (lifetime === 'expires-late' && added.length === 0)) return [];
      if (added.length !== removed.length) return [name];
      return subtract(added.flat(), removed.flat()).map(([column]) => `${name}.${column}`);
    });
    return { background, restless: [...new Set(restless)] };
  }

  /** Brings a run to a start state, and releases it afterwards. */
  #visit<Result>({ before, repeats = 0 }: RaceStart, detail: Detail, use: (run: FlowRun) => Result): Result {
    const request = requireNamed(this.flow.requests[before], 'request');
    return this.#use(new FlowRun(this.#settings, detail), (run) => {
      run.playFlow(before, before < this.flow.requests.length - 1 && !this.#reached.has(before));
      this.#reached.add(before);
      run.settle();
      this.flow.stores.logIn(run.session);
      // Otherwise a short hold may push a request into the next second, which changes data that is grouped by time.
      run.session.play(1000 - (run.session.now % 1000));
      run.session.saveSnapshot();
      for (let count = 0; count < repeats; count += 1) {
        run.send(request);
        run.awaitResponses();
        run.settle();
      }
      if (repeats > 0) run.session.saveSnapshot();
      return use(run);
    });
  }

  #use<Result>(run: FlowRun, use: (run: FlowRun) => Result): Result {
    this.runCount += 1;
    try {
      const result = use(run);
      for (const event of run.session.rareEvents)
        if (event.kind === 'noted' && event.note.kind === 'not-simulated')
          throw new UntestableError(event.note.text);
      return result;
    } finally {
      run.session.close();
    }
  }
}
