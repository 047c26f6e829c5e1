/** The search of `orrery race`: plays the flow, learns what each request does, and then tries them together. */
import { runInOrder } from '../../base/os/run-in-order.ts';
import type { DataRules } from '../../check/races/normalize.ts';
import type { RacePlan } from '../../sim/scenario/services.ts';
import type { RaceExecutor } from './executors.ts';
import type { Profile, Survey } from './experiment.ts';
import type { CutPlan, PairPlan, RaceFinding, RecordedFinding, TrialRecord } from './finding.ts';
import { Gaps, SECOND_HOST } from './gaps.ts';
import { planTrials } from './plan.ts';
import type { RaceTask, TaskResult } from './tasks.ts';

export const DEFAULT_BUDGET_MS = 600_000;

export interface SearchOptions {
  readonly executors: readonly RaceExecutor[];
  readonly only: RacePlan;
  /** No task is begun after this much real time. */
  readonly budgetMs: number;
  /** The keys of findings that do not fail the run, and of gaps that do not keep it from passing. */
  readonly accepted: ReadonlySet<string>;
  /** Called with the first finding of each cause that is not mild, as soon as all earlier tasks are done. */
  readonly onFinding?: (finding: RaceFinding, record: TrialRecord) => void;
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
  readonly #deadline: number;
  readonly #groups = new Map<string, RaceGroup>();
  readonly #gaps: Gaps;
  /** By the position of each request that has been tried on two hosts. */
  readonly #copiedHosts = new Map<number, number>();
  #triedCount = 0;
  #runCount = 0;
  #doneCount = 0;
  #taskCount = 0;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#gaps = new Gaps(options.accepted);
    this.#deadline = performance.now() + options.budgetMs;
  }

  async run(): Promise<RaceResult> {
    // Each executor needs the flow, so all play it at the same time.
    const [first] = await Promise.all(
      this.#options.executors.map((executor) => executor.run({ kind: 'survey' })),
    );
    const survey = first?.survey;
    if (survey === undefined) this.#gaps.add(first?.error ?? '');
    else await this.#search(survey);
    const findings = [...this.#groups.values()];
    const hasFailed = findings.some(({ isMild, isAccepted }) => !isMild && !isAccepted);
    const otherVerdict = this.#triedCount === 0 || this.#gaps.isIncomplete ? 'undecided' : 'passed';
    return {
      verdict: hasFailed ? 'failed' : otherVerdict,
      findings,
      requestCount: survey?.requests.length ?? 0,
      triedCount: this.#triedCount,
      runCount: this.#runCount,
      stores: survey?.stores ?? [],
      notTried: this.#gaps.lines,
    };
  }

  async #search(survey: Survey): Promise<void> {
    const { requests, restless } = survey;
    const { only } = this.#options;
    const gaps = this.#gaps;
    const profiles: (Profile | undefined)[] = [];
    let generatedColumns: readonly string[] | undefined;
    const isDone = await this.#runTasks(
      survey,
      [{ kind: 'generated' } as const, ...requests.map((_, index) => ({ kind: 'profile', index }) as const)],
      (task, result) => {
        if (task.kind === 'profile') profiles[task.index] = result.profile;
        else generatedColumns = result.generatedColumns;
        if (result.error === undefined) return;
        if (task.kind === 'profile') gaps.addError(requests[task.index], result.error);
        else gaps.add(`the flow under another seed: ${result.error}`);
      },
    );
    gaps.addSurvey(survey, profiles, only);
    // Without these columns, generated values would be taken for differences.
    if (!isDone || generatedColumns === undefined) return;
    if (generatedColumns.length > 0)
      gaps.note(`comparing new values of generated columns: ${generatedColumns.join(', ')}`);
    const rules = { restless, generatedColumns };
    const { alone, mixed } = planTrials(survey, profiles, only);
    if (!(await this.#tryPlans(alone, survey, rules))) return;
    // A request that makes its own copy wait, as in a server with one worker, would make most others wait too.
    const plans = mixed.map((plan) => {
      const copiedHost = this.#copiedHosts.get(plan.held);
      return copiedHost === undefined ? plan : { ...plan, copiedHost };
    });
    await this.#tryPlans(plans, survey, rules);
  }

  /** Tries plans, and then those that they lead to. Returns whether there was time for all. */
  async #tryPlans(
    plans: readonly (PairPlan | CutPlan)[],
    survey: Survey,
    rules: DataRules,
  ): Promise<boolean> {
    const gaps = this.#gaps;
    const next: PairPlan[] = [];
    const isDone = await this.#runTasks(
      survey,
      plans.map((plan) => ({ kind: 'try', plan, rules }) as const),
      ({ plan }, { isTried, findings = [], followUps = [], notes = [], error }) => {
        const copiedHost = plan.kind === 'pair' ? plan.copiedHost : undefined;
        if (error !== undefined && copiedHost === undefined)
          return gaps.addError(survey.requests[plan.held], error);
        if (error !== undefined)
          return gaps.add(
            `a second host, since on one host a request waits for the other: ${error}`,
            SECOND_HOST,
          );
        if (copiedHost !== undefined) this.#copiedHosts.set(plan.held, copiedHost);
        if (isTried) this.#triedCount += 1;
        for (const note of notes) gaps.note(note);
        for (const finding of findings) this.#add(finding);
        for (const followUp of followUps)
          if (followUp.copiedHost !== undefined && gaps.isSkipped(SECOND_HOST)) gaps.note('a second host');
          else next.push(followUp);
      },
    );
    return isDone && (next.length === 0 || this.#tryPlans(next, survey, rules));
  }

  /**
   * Runs tasks on all executors, and hands over their results in the order of the tasks.
   * @returns whether there was time for all
   */
  async #runTasks<Task extends RaceTask>(
    survey: Survey,
    tasks: readonly Task[],
    onResult: (task: Task, result: TaskResult) => void,
  ): Promise<boolean> {
    this.#taskCount += tasks.length;
    const startedCount = await runInOrder(tasks, {
      workers: this.#options.executors.map((executor) => (task: Task) => executor.run(task)),
      shouldStop: () => performance.now() >= this.#deadline,
      onResult: (task, result) => {
        this.#runCount += result.trialCount;
        onResult(task, result);
        this.#options.onProgress?.(++this.#doneCount, this.#taskCount);
      },
    });
    if (startedCount < tasks.length) this.#gaps.addLackOfTime(tasks.slice(startedCount), survey);
    return startedCount === tasks.length;
  }

  #add({ record, ...finding }: RecordedFinding): void {
    const { key, isMild, title } = finding;
    const group = this.#groups.get(key);
    if (group === undefined || (group.isMild && !isMild)) {
      const isAccepted = this.#options.accepted.has(key);
      this.#groups.set(key, { ...finding, isAccepted, alsoShownBy: [] });
      if (!isMild && !isAccepted) this.#options.onFinding?.(finding, record);
    } else if (group.isMild === isMild && group.title !== title && !group.alsoShownBy.includes(title))
      this.#groups.set(key, { ...group, alsoShownBy: [...group.alsoShownBy, title] });
  }
}
