/** The search of `orrery race`: plays the flow, learns what each request does, and then tries them together. */

import { Budget } from '../../base/os/budget.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import type { RaceCast, RaceSchedule } from '../../sim/scenario/race-schedule.ts';
import type { RacePlan } from '../../sim/scenario/services.ts';
import { addPlanned, addTrial, learn, NO_COVERAGE, type RaceCoverage } from './coverage.ts';
import type { RaceExecutor } from './executors.ts';
import { hasFairSteps, isPlannedCast } from './fair-schedule.ts';
import type { RaceFinding, RecordedFinding, TrialRecord } from './finding.ts';
import { Gaps, SECOND_HOST } from './gaps.ts';
import { listKnownRequests } from './operations.ts';
import { isWanted, planTrials } from './plan.ts';
import type { Survey } from './play/survey.ts';
import type { Profile } from './profile.ts';
import type { RaceTask, TaskResult } from './tasks.ts';
import type { Knowledge, TrialResult } from './trial.ts';

export const DEFAULT_BUDGET_MS = 600_000;
const STOPPED = 'all further trials, since the search was stopped';

export interface SearchOptions {
  readonly executors: readonly RaceExecutor[];
  readonly only: RacePlan;
  /** No task is begun after this much real time. */
  readonly budgetMs: number;
  readonly signal?: AbortSignal | undefined;
  /** The keys of findings that do not fail the run, and of gaps that do not keep it from passing. */
  readonly accepted: ReadonlySet<string>;
  /**
   * Called with the first finding of each cause that is not mild, as soon as all earlier tasks are done.
   * @param soFar the result if the search were stopped now
   */
  readonly onFinding?: (finding: RaceFinding, record: TrialRecord, soFar: RaceResult) => void;
  readonly onProgress?: (doneCount: number, taskCount: number) => void;
}

/** The findings of one cause. The fields are those of its first, or of its first that is not mild. */
export interface RaceGroup extends RaceFinding {
  readonly isAccepted: boolean;
  /** The titles of the other trials that show it. */
  readonly alsoShownBy: readonly string[];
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
  readonly #options: SearchOptions;
  readonly #budget: Budget;
  readonly #groups = new Map<string, RaceGroup>();
  readonly #gaps: Gaps;
  /** By the position of each request that has been tried on two hosts. */
  readonly #copiedHosts = new Map<number, number>();
  #survey: Survey | undefined;
  #coverage = NO_COVERAGE;
  #runCount = 0;
  #doneCount = 0;
  #taskCount = 0;

  constructor(options: SearchOptions) {
    const accepted = new Set([...options.accepted, ...(options.only.accepted ?? [])]);
    this.#options = { ...options, accepted };
    this.#gaps = new Gaps(accepted);
    this.#budget = new Budget(options.budgetMs, options.signal);
  }

  async run(): Promise<RaceResult> {
    const { executors, signal } = this.#options;
    // Each executor needs the flow, so all play it at the same time.
    const [first] = await Promise.all(executors.map((executor) => executor.run({ kind: 'survey' }))).catch(
      (error: unknown) => (signal?.aborted ? [] : Promise.reject(error)),
    );
    this.#survey = first?.survey;
    if (first?.error !== undefined) this.#gaps.add(first.error);
    if (this.#survey !== undefined) await this.#search(this.#survey);
    return this.#conclude(this.#budget);
  }

  #conclude({ isStopped }: { readonly isStopped: boolean }): RaceResult {
    const survey = this.#survey;
    const findings = [...this.#groups.values()];
    const hasFailed = findings.some(({ isMild, isAccepted }) => !isMild && !isAccepted);
    const otherVerdict =
      isStopped || this.#coverage.trials.done === 0 || this.#gaps.isIncomplete ? 'undecided' : 'passed';
    return {
      verdict: hasFailed ? 'failed' : otherVerdict,
      findings,
      requestCount: survey?.requests.length ?? 0,
      triedCount: this.#coverage.trials.done,
      runCount: this.#runCount,
      stores: survey?.stores.map(({ name, kind }) => `${name} (${kind})`) ?? [],
      notTried: [...this.#gaps.lines, ...(isStopped ? [STOPPED] : [])],
      coverage: this.#coverage,
    };
  }

  async #search(survey: Survey): Promise<void> {
    const { only, accepted } = this.#options;
    const profiles: (Profile | undefined)[] = [];
    const isDone = await this.#runTasks(
      survey.requests.map((_, index) => ({ kind: 'profile', index }) as const),
      ({ index }, { profile, error }) => {
        profiles[index] = profile;
        if (error !== undefined) this.#gaps.addError(survey.requests[index], error);
      },
    );
    if (!isDone) return;
    const requests = listKnownRequests(survey.requests, profiles);
    const { knowledge, coverage } = learn(survey, requests, accepted);
    this.#gaps.addSurvey(survey, requests, only);
    this.#coverage = coverage;
    const { schedule } = only;
    if (schedule !== undefined) {
      if (
        !isWanted(schedule, requests, only) ||
        !isPlannedCast(schedule, requests, survey) ||
        !hasFairSteps(schedule)
      )
        this.#gaps.note('the saved schedule, which does not fit this flow or is incomplete');
      else if (await this.#repeat(schedule, knowledge)) return;
    }
    const { rounds, dropped } = planTrials(requests, only);
    this.#coverage = addPlanned(coverage, rounds.flat().length, dropped);
    for (const round of rounds) {
      // A request that makes its own copy wait, as in a server with one worker, would make most others wait too.
      const casts = round.map((cast) => {
        const copiedHost = this.#copiedHosts.get(cast.from.before);
        return copiedHost === undefined ? cast : { ...cast, from: { ...cast.from, copiedHost } };
      });
      if (!(await this.#tryAll(casts, survey, knowledge))) return;
    }
  }

  /** Returns whether a saved schedule still fails. If not, the code may only have moved, so that is no pass. */
  async #repeat(schedule: RaceSchedule, knowledge: Knowledge): Promise<boolean> {
    await this.#runTasks([{ kind: 'repeat', schedule, knowledge }], (_, { trial }) => {
      if (!trial?.findings.some((finding) => !finding.isMild && !this.#isAccepted(finding))) return;
      this.#coverage = addPlanned(this.#coverage, 1);
      this.#addTrial(trial);
    });
    return this.#groups.size > 0;
  }

  /** Makes trials, and then those that they lead to. Returns whether there was time for all. */
  async #tryAll(casts: readonly RaceCast[], survey: Survey, knowledge: Knowledge): Promise<boolean> {
    const gaps = this.#gaps;
    const next: RaceCast[] = [];
    const isDone = await this.#runTasks(
      casts.map((cast) => ({ kind: 'try', cast, knowledge }) as const),
      ({ cast }, { trial, error = '' }) => {
        const { before, copiedHost } = cast.from;
        if (trial === undefined && copiedHost === undefined)
          return gaps.addError(survey.requests[before], error);
        if (trial === undefined)
          return gaps.add(
            `a second host, since on one host a request waits for the other: ${error}`,
            SECOND_HOST,
          );
        if (copiedHost !== undefined) this.#copiedHosts.set(before, copiedHost);
        this.#addTrial(trial);
        for (const followUp of trial.followUps ?? [])
          if (followUp.from.copiedHost !== undefined && gaps.isSkipped(SECOND_HOST))
            gaps.note('a second host');
          else next.push(followUp);
      },
    );
    this.#coverage = addPlanned(this.#coverage, next.length);
    return isDone && (next.length === 0 || this.#tryAll(next, survey, knowledge));
  }

  #addTrial(trial: TrialResult): void {
    this.#coverage = addTrial(this.#coverage, trial);
    for (const note of trial.notes ?? []) this.#gaps.note(note);
    for (const finding of trial.findings) this.#add(finding);
  }

  #isAccepted({ key, widerKeys }: RecordedFinding): boolean {
    return [key, ...widerKeys].some((one) => this.#options.accepted.has(one));
  }

  /**
   * Runs tasks on all executors, and hands over their results in the order of the tasks.
   * @returns whether there was time for all
   */
  async #runTasks<Task extends RaceTask>(
    tasks: readonly Task[],
    onResult: (task: Task, result: TaskResult) => void,
  ): Promise<boolean> {
    this.#taskCount += tasks.length;
    const doneCount = await runInOrder(tasks, {
      workers: this.#options.executors.map((executor) => (task: Task) => executor.run(task)),
      signal: this.#options.signal,
      shouldStop: () => this.#budget.isSpent,
      onResult: (task, result) => {
        this.#runCount += result.runCount;
        onResult(task, result);
        this.#options.onProgress?.(++this.#doneCount, this.#taskCount);
      },
    });
    if (doneCount < tasks.length && !this.#budget.isStopped) this.#gaps.addLackOfTime(tasks.slice(doneCount));
    return doneCount === tasks.length;
  }

  #add(recorded: RecordedFinding): void {
    const { record, widerKeys: _, ...finding } = recorded;
    const { key, isMild, title } = finding;
    const group = this.#groups.get(key);
    if (group === undefined || (group.isMild && !isMild)) {
      const isAccepted = this.#isAccepted(recorded);
      this.#groups.set(key, { ...finding, isAccepted, alsoShownBy: [] });
      if (!isMild && !isAccepted && record !== undefined)
        this.#options.onFinding?.(finding, record, this.#conclude({ isStopped: true }));
    } else if (group.isMild === isMild && group.title !== title && !group.alsoShownBy.includes(title))
      this.#groups.set(key, { ...group, alsoShownBy: [...group.alsoShownBy, title] });
  }
}
