/** The search of `orrery race`: plays the flow, learns what each request does, and then tries them together. */

import { Budget } from '../../base/os/budget.ts';
import { AcceptedKeys } from '../../runner/search/accepted/accepted-keys.ts';
import type { RaceSchedule } from '../plan/race-schedule.ts';
import { DEFAULT_IDLE_MS, type RacePlan, type RaceSettings } from '../plan/services.ts';
import { createSavedDeclarer, type RouteDeclarer } from './declared-routes.ts';
import type { RaceExecutor } from './executors.ts';
import { hasFairSteps, isPlannedCast } from './fair-schedule.ts';
import type { RaceFinding, RecordedFinding, TrialRecord } from './finding.ts';
import { withConclusion } from './finding-scenario.ts';
import { type KnownRequest, listKnownRequests } from './operations.ts';
import type { Survey, SurveyedRequest } from './play/survey.ts';
import { chooseRequests, listSuspects } from './search/choose-requests.ts';
import {
  addPlanned,
  addTrial,
  type FlowCoverage,
  learn,
  listTried,
  NO_COVERAGE,
  type RaceCoverage,
} from './search/coverage.ts';
import { FindingGroups, type RaceGroup } from './search/finding-groups.ts';
import { Gaps, SECOND_HOST } from './search/gaps.ts';
import { isWanted, MAX_ALIKE, planTrials } from './search/plan.ts';
import { type Order, TaskQueue } from './search/task-queue.ts';
import { nameState, Trials } from './search/trials.ts';
import { pairWithItself } from './strategies/pairs.ts';
import type { RaceDepth } from './strategies/strategy.ts';
import type { RaceTask, TaskResult } from './tasks.ts';
import type { Knowledge } from './trial.ts';

export const DEFAULT_BUDGET_MS = 600_000;
/** Before every priority of a trial. */
const EARLY_RANK = -1;
const STOPPED = 'all further trials, since the search was stopped';

export interface SearchOptions {
  readonly executors: readonly RaceExecutor[];
  readonly only: RacePlan;
  readonly settings?: RaceSettings | undefined;
  readonly depth?: RaceDepth | undefined;
  /** The search ends after this much real time. */
  readonly budgetMs: number;
  readonly signal?: AbortSignal | undefined;
  /** The keys of findings that do not fail the run, and of gaps that do not keep it from passing. */
  readonly accepted: ReadonlySet<string>;
  /**
   * Called as soon as a cause fails the search, and again if a trial that is earlier in the plan shows it too.
   * @param soFar the result if the search were stopped now
   */
  readonly onFinding?: (finding: RaceFinding, record: TrialRecord, soFar: RaceResult) => void;
  /** Compares the flow with the known operations of the application, or returns why it cannot. */
  readonly readKnownRoutes?: ((survey: Survey) => Promise<KnownRoutes | string | undefined>) | undefined;
  /** Gets a function that measures the progress. */
  readonly onProgress?: (measure: () => RaceProgress) => void;
}

export interface KnownRoutes {
  readonly coverage: FlowCoverage;
  readonly declare: RouteDeclarer;
}

export interface RaceProgress {
  readonly phase: 'survey' | 'profiles' | 'trials';
  /** Of requests or schedules. Those that are left are estimated. */
  readonly doneCount: number;
  readonly leftCount: number;
  readonly phaseMs: number;
  readonly budgetLeftMs: number;
}

export interface RaceResult {
  /** `undecided` if nothing could be tried, or if a search without a finding was cut short or missed data. */
  readonly verdict: 'passed' | 'failed' | 'undecided';
  readonly findings: readonly RaceGroup[];
  readonly requestCount: number;
  /** Pairs of requests, and requests that were cut off. */
  readonly triedCount: number;
  readonly runCount: number;
  readonly stores: readonly string[];
  /** What was left out, each as a sentence. */
  readonly notTried: readonly string[];
  /** Of the simulator, such as a host name that no service has. */
  readonly warnings?: readonly string[];
  readonly coverage?: RaceCoverage;
}

export async function findRaces(options: SearchOptions): Promise<RaceResult> {
  try {
    return await new Search(options).run();
  } finally {
    for (const executor of options.executors) executor.close();
  }
}

class Search {
  readonly #options: SearchOptions & { readonly depth: RaceDepth };
  readonly #budget: Budget;
  readonly #queue: TaskQueue;
  readonly #groups: FindingGroups;
  readonly #trials: Trials;
  /** These two lack what the trials have added. */
  readonly #gaps: Gaps;
  #coverage = NO_COVERAGE;
  #survey: Survey | undefined;

  constructor({ depth = 'default', ...options }: SearchOptions) {
    const saved = options.only.accepted;
    const accepted = saved ? new AcceptedKeys([...options.accepted, ...saved]) : options.accepted;
    this.#options = { ...options, accepted, depth };
    this.#gaps = new Gaps(accepted);
    this.#groups = new FindingGroups(accepted);
    this.#budget = new Budget(options.budgetMs, options.signal);
    this.#queue = new TaskQueue(options.executors, this.#budget);
    this.#trials = new Trials({
      queue: this.#queue,
      groups: this.#groups,
      mayCopyHosts: !this.#gaps.isSkipped(SECOND_HOST),
      onFinding: (finding, order) => this.#add(finding, order),
    });
  }

  async run(): Promise<RaceResult> {
    if (await this.#search()) return this.#conclude('complete');
    return this.#conclude(this.#budget.isStopped ? 'stopped' : 'out-of-time');
  }

  /** Returns whether there was time for all. */
  async #search(): Promise<boolean> {
    const { only, accepted, depth, settings = {} } = this.#options;
    const { schedule } = only;
    if (!(await this.#playFlow())) return false;
    const survey = this.#survey;
    if (survey === undefined) return true;
    const known = await this.#options.readKnownRoutes?.(survey);
    if (typeof known === 'string') this.#gaps.note(`listing what the flow lacks: ${known}`);
    else this.#coverage = { ...this.#coverage, ...known?.coverage };
    this.#groups.declare = typeof known === 'object' ? known.declare : createSavedDeclarer(only);
    const idleMs = settings.idle ?? (depth === 'quick' ? undefined : DEFAULT_IDLE_MS);
    const isNeeded = ({ route }: SurveyedRequest, index: number): boolean =>
      (idleMs !== undefined && index === survey.requests.length - 1) ||
      schedule?.actors.some(({ request }) => request === index) === true ||
      settings.unordered?.some((name) => name.split('#')[0] === route) === true;
    const chosen = chooseRequests(survey.requests, MAX_ALIKE[depth], isNeeded);
    const requests = await this.#profile(survey, chosen, idleMs);
    if (requests === undefined) return false;
    const { knowledge, coverage } = learn(survey, requests, accepted, depth);
    this.#gaps.addSurvey(survey, requests, only);
    this.#gaps.addSettings(settings, requests);
    this.#coverage = {
      ...this.#coverage,
      ...coverage,
      repeatedCount: survey.requests.length - chosen.length,
    };
    if (schedule !== undefined) {
      if (
        isWanted(schedule, requests, only) &&
        isPlannedCast(schedule, requests, survey, settings) &&
        hasFairSteps(schedule)
      )
        await this.#repeat(schedule, knowledge);
      else this.#gaps.note('the saved schedule, which does not fit this flow or is incomplete');
      if (this.#groups.list().length > 0) return true;
    }
    const { trials, dropped } = planTrials(requests, only, depth, settings);
    this.#coverage = addPlanned(this.#coverage, 0, dropped);
    this.#beginPhase('trials', () => this.#trials.countSchedules());
    return this.#trials.run(trials, knowledge);
  }

  /** Each worker needs the flow, so all play it at the same time. The search goes on with the first that is ready. */
  #playFlow(): Promise<boolean> {
    let first: TaskResult | undefined;
    this.#beginPhase('survey', () => [0, 1]);
    for (const worker of this.#options.executors.keys())
      this.#addEarlyTask({ kind: 'survey' }, `worker ${worker}`, [], (result) => {
        if (first === undefined && result.kind === 'gap') this.#gaps.add(result.error);
        first ??= result;
        if (first.kind === 'survey') this.#survey = first.survey;
      });
    return this.#queue.work(() => first === undefined);
  }

  /** The suspects come first. Each operation is tried as soon as its name is known. Returns undefined if the time ends. */
  async #profile(
    survey: Survey,
    chosen: readonly number[],
    idleMs: number | undefined,
  ): Promise<readonly KnownRequest[] | undefined> {
    const { requests } = survey;
    const suspects = this.#options.only.schedule === undefined ? listSuspects(requests) : [];
    const results = new Map<number, TaskResult>();
    const listKnown = (positions: readonly number[]): readonly KnownRequest[] =>
      listKnownRequests(
        requests,
        requests.map((_, index) => {
          const result = results.get(index);
          return positions.includes(index) && result?.kind === 'profile' ? result.profile : undefined;
        }),
      );
    this.#beginPhase('profiles', () => [results.size, chosen.length - results.size]);
    for (const index of chosen) {
      const isNamesake = (other: number): boolean =>
        requests[other]?.route === requests[index]?.route &&
        requests[other]?.procedure === requests[index]?.procedure;
      const [namesakes, own] = [chosen.filter(isNamesake), suspects.filter(isNamesake)];
      const turn = own.length > 0 ? suspects.findIndex(isNamesake) : suspects.length;
      const early = own.length > 0 || this.#options.only.schedule ? own : namesakes.slice(0, 1);
      this.#addEarlyTask(
        { kind: 'profile', index, ...(index === requests.length - 1 && { idleMs }) },
        nameState({ before: index }),
        [turn, index],
        (result) => {
          results.set(index, result);
          if (namesakes.every((other) => results.has(other)))
            for (const one of early) this.#tryWithItself(survey, listKnown(namesakes), one, [turn, one]);
        },
      );
    }
    const isDone = await this.#queue.work(({ task }) => task.kind !== 'survey');
    for (const index of chosen) {
      const result = results.get(index);
      if (result?.kind === 'gap') this.#gaps.addError(requests[index], result.error);
    }
    return isDone ? listKnown(chosen) : undefined;
  }

  /** Tries the likeliest hold before the other profiles are known. Its trial repeats that later, with all of them. */
  #tryWithItself(survey: Survey, known: readonly KnownRequest[], index: number, order: Order): void {
    const { only, accepted, depth } = this.#options;
    const cast = pairWithItself(index);
    if (!known.some((request) => request.index === index && request.isWriter) || !isWanted(cast, known, only))
      return;
    const { knowledge } = learn(survey, known, accepted, depth);
    // Any other table may still turn out to be a log.
    const isRead = ({ table }: { readonly table: string }): boolean => knowledge.readTables.includes(table);
    this.#addEarlyTask({ kind: 'try', cast, knowledge }, nameState(cast.from), order, (result) => {
      for (const finding of result.kind === 'trial' ? result.trial.findings : [])
        if (!finding.isMild && (finding.differences.length === 0 || finding.differences.some(isRead)))
          this.#add(finding, [EARLY_RANK, ...order]);
    });
  }

  /** If a saved schedule no longer fails, the code may only have moved, so that is no pass. */
  async #repeat(schedule: RaceSchedule, knowledge: Knowledge): Promise<void> {
    this.#addEarlyTask({ kind: 'repeat', schedule, knowledge }, nameState(schedule.from), [], (result) => {
      if (result.kind !== 'trial') return;
      const { trial } = result;
      if (!trial.findings.some((finding) => !finding.isMild && !this.#groups.isAccepted(finding))) return;
      this.#coverage = addTrial(addPlanned(this.#coverage, 1), trial);
      for (const finding of trial.findings) this.#add(finding, []);
    });
    await this.#queue.work(({ task }) => task.kind === 'repeat');
  }

  #addEarlyTask(task: RaceTask, state: string, order: Order, onResult: (result: TaskResult) => void): void {
    this.#queue.add({ task, state, order, onResult, getRank: () => EARLY_RANK });
  }

  #beginPhase(phase: RaceProgress['phase'], count: () => readonly [done: number, left: number]): void {
    const beganAt = performance.now();
    this.#options.onProgress?.(() => {
      const [doneCount, leftCount] = count();
      return {
        phase,
        doneCount,
        leftCount,
        phaseMs: performance.now() - beganAt,
        budgetLeftMs: this.#budget.leftMs,
      };
    });
  }

  #add(recorded: RecordedFinding, order: Order): void {
    const finding = this.#groups.add(recorded, order);
    if (finding !== undefined && recorded.record !== undefined)
      this.#options.onFinding?.(finding, withConclusion(recorded.record, finding), this.#conclude('stopped'));
  }

  #conclude(end: 'complete' | 'stopped' | 'out-of-time'): RaceResult {
    const survey = this.#survey;
    const gaps = this.#gaps.copy();
    let coverage = addPlanned(this.#coverage, this.#trials.plannedCount);
    const { steps } = this.#trials;
    for (const step of steps) {
      if (survey !== undefined) gaps.addStep(survey, step);
      if (step.kind === 'trial') coverage = addTrial(coverage, step.trial);
    }
    if (this.#trials.hasSkippedCopy) gaps.note('a second host');
    if (end === 'stopped') gaps.add(STOPPED);
    if (end === 'out-of-time') gaps.addLackOfTime(this.#queue.unfinished.map(({ task }) => task));
    const findings = this.#groups.list();
    const hasFailed = findings.some(({ isMild, isAccepted }) => !isMild && !isAccepted);
    const otherVerdict = coverage.trials.done === 0 || gaps.isIncomplete ? 'undecided' : 'passed';
    return {
      verdict: hasFailed ? 'failed' : otherVerdict,
      findings,
      requestCount: survey?.requests.length ?? 0,
      // A trial that is cut short has been tried if it has shown something.
      triedCount: coverage.trials.done || Math.min(findings.length, 1),
      runCount: this.#queue.runCount,
      stores: survey?.stores.map(({ name, kind }) => `${name} (${kind})`) ?? [],
      notTried: gaps.lines,
      warnings: survey?.warnings ?? [],
      coverage: {
        ...coverage,
        depth: this.#options.depth,
        tried: listTried(steps),
        isComplete: !gaps.isIncomplete,
      },
    };
  }
}
