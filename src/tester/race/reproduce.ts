/** Finds the run that the scenario of a finding stands for: that of its schedule, or else the first of its search. */
import { must } from '../../base/lib/assert.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { RaceSchedule } from '../plan/race-schedule.ts';
import { createSavedDeclarer, withDeclaredRoute } from './declared-routes.ts';
import { createExecutor, type RaceExecutor } from './executors.ts';
import { DEFAULT_BUDGET_MS, findRaces, type RaceResult } from './find-races.ts';
import type { RaceFinding, TrialRecord } from './finding.ts';
import { SimulatedPlayer } from './play/player.ts';
import type { Knowledge } from './trial.ts';

export interface FailingRun {
  readonly finding: RaceFinding;
  readonly schedule: RaceSchedule;
  readonly record: TrialRecord;
}

export class Reproduction {
  readonly #scenario: Scenario;
  readonly #player: SimulatedPlayer;
  readonly #executor: RaceExecutor;
  #knowledge: Knowledge | undefined;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#player = new SimulatedPlayer(scenario);
    this.#executor = createExecutor(scenario, this.#player);
  }

  /** Returns the result of the search if nothing fails. */
  async find(accepted: ReadonlySet<string>): Promise<FailingRun | RaceResult> {
    const found: FailingRun[] = [];
    const controller = new AbortController();
    const run: RaceExecutor['run'] = (task) => {
      if ('knowledge' in task) this.#knowledge = task.knowledge;
      return this.#executor.run(task);
    };
    const result = await findRaces({
      executors: [{ run, close: () => {} }],
      only: this.#scenario.race ?? {},
      settings: this.#scenario.raceSettings,
      budgetMs: DEFAULT_BUDGET_MS,
      signal: controller.signal,
      accepted,
      onFinding: (finding, record) => {
        found.push({ finding, record, schedule: must(finding.schedule, 'a schedule') });
        controller.abort();
      },
    });
    return found[0] ?? result;
  }

  /** Plays another schedule, once `find` has found one. Returns undefined if it passes, or does not fit. */
  async judge(schedule: RaceSchedule): Promise<RaceFinding | undefined> {
    const knowledge = must(this.#knowledge, 'the profiles');
    const result = await this.#executor.run({ kind: 'repeat', schedule, knowledge });
    const found = result.kind === 'trial' ? result.trial.findings.find(({ isMild }) => !isMild) : undefined;
    return found && withDeclaredRoute(found, createSavedDeclarer(this.#scenario.race ?? {}));
  }

  listEvents(schedule: RaceSchedule): Promise<readonly TraceEvent[]> {
    return runInMacrotask(() => must(this.#player.record(schedule).record?.trace, 'the events'));
  }

  [Symbol.dispose](): void {
    this.#executor.close();
  }
}
