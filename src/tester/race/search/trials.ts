/** Runs the planned trials, one schedule at a time, and those that they lead to. */
import type { RaceCast } from '../../plan/race-schedule.ts';
import type { RecordedFinding } from '../finding.ts';
import { PRIORITY } from '../strategies/strategy.ts';
import type { TaskOutcome } from '../tasks.ts';
import type { Knowledge, TrialProgress } from '../trial.ts';
import type { FindingGroups } from './finding-groups.ts';
import type { RankedTrial } from './plan.ts';
import { compareOrders, type Order, type QueuedTask, type TaskQueue } from './task-queue.ts';

export interface TrialsOptions {
  readonly queue: TaskQueue;
  readonly groups: FindingGroups;
  readonly mayCopyHosts: boolean;
  readonly onFinding: (finding: RecordedFinding, order: Order) => void;
}

/** What has come of one task. */
export type TrialStep = TaskOutcome & {
  readonly cast: RaceCast;
  readonly names: readonly string[];
  readonly order: Order;
};

interface OpenTrial extends RankedTrial {
  readonly knowledge: Knowledge;
  /** Its place in the plan, and then among the follow-ups of that trial. */
  readonly place: Order;
  /** The follow-ups that it has had, as JSON. */
  readonly followUps: Set<string>;
}

export function nameState({ before, copiedHost }: RaceCast['from']): string {
  return copiedHost === undefined ? `request ${before}` : `host ${copiedHost}`;
}

export function nameActors({ actors }: RaceCast, { names }: Knowledge): readonly string[] {
  return actors.map(({ request, job }) => `${job === undefined ? '' : 'the job after '}${names[request]}`);
}

export class Trials {
  plannedCount = 0;
  hasSkippedCopy = false;
  readonly #options: TrialsOptions;
  readonly #steps: TrialStep[] = [];

  constructor(options: TrialsOptions) {
    this.#options = options;
  }

  get steps(): readonly TrialStep[] {
    return this.#steps.toSorted((a, b) => compareOrders(a.order, b.order));
  }

  /** Trials that have not begun are taken to be as long as the others. */
  countSchedules(): readonly [done: number, left: number] {
    const begun = this.#options.queue.unfinished.flatMap(
      ({ task }) => (task.kind === 'try' && task.progress) || [],
    );
    const leftCount = begun.reduce((sum, { laterCount }) => sum + laterCount + 1, 0);
    const begunCount =
      begun.length +
      this.#steps.filter((step) => step.kind !== 'trial' || step.trial.state.kind === 'done').length;
    const doneCount = this.#steps.length;
    const meanLength = begunCount === 0 ? 1 : (doneCount + leftCount) / begunCount;
    return [doneCount, leftCount + Math.round((this.plannedCount - begunCount) * meanLength)];
  }

  /** Returns whether there was time for all. */
  async run(trials: readonly RankedTrial[], knowledge: Knowledge): Promise<boolean> {
    const { queue, groups } = this.#options;
    const confirmedKeys = groups.listUnmaskedKeys();
    const all = trials.map(
      (trial, index): OpenTrial => ({
        ...trial,
        knowledge: { ...knowledge, confirmedKeys },
        place: [index],
        followUps: new Set(),
      }),
    );
    this.plannedCount = all.length;
    for (const trial of all) if (!isLaterPair(trial)) this.#add(trial);
    const isDone = await queue.work((item) => isTry(item) && item.getRank() <= PRIORITY.likely);
    // Idle workers have gone ahead, and what they have found must not count yet.
    const likely = this.steps
      .filter((step) => step.kind === 'trial')
      .filter(({ order: [priority = 0] }) => priority <= PRIORITY.likely);
    const found = likely
      .flatMap(({ trial }) => trial.findings)
      .flatMap(({ key, isMild }) => (isMild ? [] : [key]));
    const later = { ...knowledge, confirmedKeys: [...new Set([...confirmedKeys, ...found])] };
    // A request that makes its own copy wait, as in a server with one worker, would make most others wait too.
    const copies = new Map(
      likely.flatMap(({ cast: { from } }) => (from.copiedHost ? [[from.before, from.copiedHost]] : [])),
    );
    for (const { cast, ...trial } of all.filter(isLaterPair)) {
      const copiedHost = copies.get(cast.from.before);
      const from = copiedHost === undefined ? cast.from : { ...cast.from, copiedHost };
      this.#add({ ...trial, knowledge: later, cast: { ...cast, from } });
    }
    return isDone && queue.work(isTry);
  }

  #add(open: OpenTrial, progress?: TrialProgress): void {
    const { queue, groups, onFinding } = this.#options;
    const { cast, knowledge, priority, place } = open;
    const order = [priority, cast.from.before, place.length, ...place, progress?.outcomes.length ?? 0];
    const names = nameActors(cast, knowledge);
    queue.add({
      task: { kind: 'try', cast, knowledge, progress },
      getRank: () => (isLaterPair(open) && groups.isRacing(names[0]) ? PRIORITY.variant : priority),
      order,
      state: nameState(cast.from),
      onResult: (result) => {
        if (result.kind !== 'trial') return void this.#steps.push({ ...result, cast, names, order });
        const { findings, followUps = [], state } = result.trial;
        const trial = {
          ...result.trial,
          findings: findings.map((finding) => ({ ...finding, record: undefined })),
        };
        this.#steps.push({ kind: 'trial', trial, cast, names, order });
        for (const followUp of followUps) this.#follow(open, followUp);
        if (state.kind === 'open')
          this.#add({ ...open, priority: Math.max(priority, state.priority) }, state);
        for (const finding of findings) onFinding(finding, order);
      },
    });
  }

  #follow(parent: OpenTrial, cast: RaceCast): void {
    const { followUps, place, priority } = parent;
    const isSkipped = cast.from.copiedHost !== undefined && !this.#options.mayCopyHosts;
    this.hasSkippedCopy ||= isSkipped;
    if (isSkipped || followUps.has(JSON.stringify(cast))) return;
    followUps.add(JSON.stringify(cast));
    this.plannedCount += 1;
    this.#add({
      ...parent,
      cast,
      priority: Math.max(priority, PRIORITY.likely),
      place: [...place, followUps.size],
      followUps: new Set(),
    });
  }
}

function isLaterPair({ priority }: RankedTrial): boolean {
  return priority > PRIORITY.likely && priority !== PRIORITY.cut;
}

/** A slow worker may still be playing the flow. */
function isTry({ task }: QueuedTask): boolean {
  return task.kind === 'try';
}
