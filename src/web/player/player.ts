import { computed, type InjectionKey, inject, type Ref, ref, type ShallowRef, shallowRef } from 'vue';
import { must } from '../../base/lib/assert.ts';
import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import type { OpenedRun, RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import { type Branch, createBranch } from '../branches/branch.ts';
import { findChangedResults } from '../branches/changed-results.ts';
import { describeChanges } from '../branches/describe-changes.ts';
import type { ArgsOf, RunMethod, RunSource } from '../simulator/run-source.ts';
import { CancelledRun } from '../simulator/simulator-threads.ts';
import type { WorldState } from '../world/world-state.ts';
import { NORMAL_SPEED } from './speeds.ts';
import { clampView, followTime, type TimeRange, viewAround, zoomView } from './time-range.ts';

/** Limits for auto-playing a new fork: the time before a late effect and after it, and the length. */
const FORK_TICKS = { leadIn: 10, leadOut: 5, min: 30, max: 120 };

/**
 * The reactive state of the run player: which run is displayed, at what time, and what is selected.
 * Components get it with `usePlayer` and render from it.
 *
 * A branch is one run of the open testcase: either the original, or a fork that reruns it with added or
 * removed faults.
 */
export class Player {
  readonly runSource: RunSource;
  /** The open testcase and its seed, shared by all branches. */
  readonly request: ShallowRef<RunRequest | undefined> = shallowRef();
  /** The original run, followed by its forks. */
  readonly branches: ShallowRef<readonly Branch[]> = shallowRef([]);
  readonly currentBranch: ShallowRef<Branch | undefined> = shallowRef();
  /** The branch displayed next to the current one for comparison, at the same playback time. */
  readonly comparedBranch: ShallowRef<Branch | undefined> = shallowRef();
  /** The playback time in fractional ticks. */
  readonly time = ref(0);
  readonly isPlaying = ref(false);
  readonly visibleRange: ShallowRef<TimeRange> = shallowRef({ from: 0, to: 1 });
  /** The playback speed in ticks per second. */
  readonly speed = ref(NORMAL_SPEED);
  /** The ID of the node whose view of the cluster is displayed; undefined displays the actual state. */
  readonly selectedNode: Ref<number | undefined> = ref();
  /** The key whose replicas are highlighted. */
  readonly selectedKey: Ref<string | undefined> = ref();
  /** The nodes that the selected failure of membership is about. */
  readonly markedNodes: ShallowRef<readonly number[]> = shallowRef([]);
  /** A checked history, shown instead of a run. */
  readonly history: ShallowRef<HistoryReport | undefined> = shallowRef();
  readonly isBusy = ref(false);
  readonly errorMessage = ref('');
  /** A fork that the user requested but this page cannot run, with the shell command that can, if any. */
  readonly unavailableFork = shallowRef<{ readonly name: string; readonly command: string | undefined }>();
  /** Progress of the current simulation, from 0 to 1; 0 if none is running. */
  readonly progress = ref(0);
  /** Can exceed 1, since a canceled run may settle after the next has started. */
  #runsInProgress = 0;
  /** The time at which playback pauses automatically. */
  #stopTime = Number.POSITIVE_INFINITY;

  /** The number of events up to the playback time. */
  readonly playedEventCount = computed(() => this.currentBranch.value?.times.eventsAt(this.time.value) ?? 0);
  readonly tick = computed(() =>
    Math.min(Math.floor(this.time.value), this.currentBranch.value?.times.lastTick ?? 0),
  );
  /** The state of all nodes and links at the playback time. */
  readonly world = computed<WorldState | undefined>(() =>
    this.currentBranch.value?.timeline.stateAt(this.playedEventCount.value),
  );
  readonly outcome = computed(() => this.currentBranch.value?.playback.outcome);
  /** The operations whose result differs between the compared and the current branch. */
  readonly changedResults = computed(() => {
    const [current, compared] = [this.currentBranch.value, this.comparedBranch.value];
    return current && compared
      ? findChangedResults(compared.playback.operations, current.playback.operations)
      : [];
  });

  constructor(runSource: RunSource) {
    this.runSource = runSource;
    runSource.onProgress = (fraction) => {
      this.progress.value = fraction;
    };
  }

  get originalBranch(): Branch | undefined {
    return this.branches.value[0];
  }

  /** The time range of the whole run. */
  get fullRange(): TimeRange {
    return { from: 0, to: (this.currentBranch.value?.times.lastTick ?? 0) + 1 };
  }

  get isZoomed(): boolean {
    const { from, to } = this.visibleRange.value;
    // The factor allows for rounding errors.
    return to - from < (this.fullRange.to - this.fullRange.from) * 0.999;
  }

  /** Calls a `Simulator` method for the current branch. Returns undefined if no run is open. */
  query<M extends RunMethod>(method: M, ...args: ArgsOf<M>): Promise<ReturnType<Simulator[M]>> | undefined {
    const branch = this.currentBranch.value;
    return branch && this.runSource.call(method, branch.runId, ...args);
  }

  getNodeName(nodeId: number): string {
    return getNodeName(this.currentBranch.value?.playback ?? { names: [] }, nodeId);
  }

  /** Selects a node, or clears the selection if the node is already selected. */
  toggleNode(nodeId: number): void {
    this.selectedNode.value = this.selectedNode.value === nodeId ? undefined : nodeId;
  }

  setVisibleRange(view: TimeRange): void {
    this.visibleRange.value = clampView(view, this.fullRange);
  }

  /** Zooms around the playback time. A factor below 1 zooms in. */
  zoom(factor: number): void {
    this.visibleRange.value = zoomView(this.visibleRange.value, this.time.value, factor, this.fullRange);
  }

  /**
   * Runs a testcase and displays it, closing all previous branches. If the request has changes, both the
   * original run and the fork are opened.
   * @param expectedDigest the digest in the link being opened, if any
   * @returns false if the original run failed or was canceled
   */
  async open(request: RunRequest, expectedDigest?: string): Promise<boolean> {
    const hasChanges = request.changes.length > 0;
    const opened = await this.#run({ ...request, changes: [] });
    if (opened === undefined) return false;
    const original = createBranch(opened, {
      name: 'as written',
      changes: [],
      forkedAt: undefined,
      expectedDigest: hasChanges ? undefined : expectedDigest,
    });
    // Pin the seed that the original run used, so that forks differ from it only by their changes.
    const originalRequest = { ...request, seed: original.playback.outcome.seed, changes: [] };
    // Update the UI only after the fork is ready, or the user would mistake the original run for it.
    const fork = await this.#runFork(originalRequest, original, request.changes, expectedDigest);
    for (const { runId } of this.branches.value) this.runSource.close(runId);
    this.request.value = originalRequest;
    this.history.value = undefined;
    this.branches.value = [original];
    this.currentBranch.value = original;
    this.comparedBranch.value = undefined;
    this.selectedNode.value = undefined;
    this.selectedKey.value = original.playback.keys[0];
    this.isPlaying.value = false;
    this.time.value = 0;
    if (fork !== undefined) this.#showFork(fork, original);
    this.visibleRange.value = this.fullRange;
    return true;
  }

  /**
   * Reruns the current branch with additional changes, then plays the part where clients first see a
   * difference.
   * @param label the text of the button that requested the fork
   */
  async fork(addedChanges: readonly ScenarioChange[], label: string): Promise<void> {
    if (!this.runSource.canFork) {
      this.unavailableFork.value = { name: label, command: this.runSource.formatForkCommand?.(addedChanges) };
      return;
    }
    const [request, parent] = [this.request.value, this.currentBranch.value];
    if (request === undefined || parent === undefined) return;
    const fork = await this.#runFork(request, parent, addedChanges);
    if (fork === undefined) return;
    this.#showFork(fork, parent);
    this.#playFirstEffect(fork.forkedAt ?? 0);
  }

  /** Plays from where a fork departs from its parent until the first operation whose result has changed. */
  #playFirstEffect(forkedAt: number): void {
    const operation = this.changedResults.value[0]?.after;
    // The first effect on clients may come long after the change.
    const isLate = operation !== undefined && operation.from > forkedAt + FORK_TICKS.max;
    const from = isLate ? operation.from - FORK_TICKS.leadIn : forkedAt;
    const effectEnd = (operation?.to ?? 0) + FORK_TICKS.leadOut;
    this.playThrough(from, Math.min(from + FORK_TICKS.max, Math.max(from + FORK_TICKS.min, effectEnd)));
  }

  /** Checks an operation history and displays it instead of the run. */
  async openHistory(name: string, text: string): Promise<void> {
    this.isPlaying.value = false;
    this.isBusy.value = true;
    this.errorMessage.value = '';
    try {
      this.history.value = await this.runSource.checkHistory(name, text);
    } catch (error) {
      this.errorMessage.value = `${name}: ${error instanceof Error ? error.message : String(error)}`;
    } finally {
      this.isBusy.value = false;
    }
  }

  /** Displays the original run, without a comparison. */
  showOriginal(): void {
    this.comparedBranch.value = undefined;
    this.currentBranch.value = this.originalBranch;
  }

  /** Runs a fork of `parent`. Returns undefined if there are no changes, or if it failed or was canceled. */
  async #runFork(
    request: RunRequest,
    parent: Branch,
    addedChanges: readonly ScenarioChange[],
    expectedDigest?: string,
  ): Promise<Branch | undefined> {
    if (addedChanges.length === 0) return undefined;
    const changes = [...parent.changes, ...addedChanges];
    const forkedAt = Math.min(...addedChanges.map(({ at }) => at));
    const opened = await this.#run({ ...request, changes });
    if (opened === undefined) return undefined;
    const name = describeChanges(addedChanges, parent.playback, /* playback */ opened.film);
    return createBranch(opened, { name, changes, forkedAt, expectedDigest });
  }

  #showFork(fork: Branch, parent: Branch): void {
    this.branches.value = [...this.branches.value, fork];
    this.comparedBranch.value = parent;
    this.currentBranch.value = fork;
  }

  /** Switches to another branch, keeping the playback time. Switching to the compared one swaps the two. */
  switchTo(branch: Branch): void {
    if (this.comparedBranch.value === branch) this.comparedBranch.value = this.currentBranch.value;
    this.currentBranch.value = branch;
  }

  /** Seeks to a time, clamped to the length of the run. */
  goTo(time: number): void {
    const endTime = this.fullRange.to;
    this.time.value = Math.max(0, Math.min(time, endTime));
    if (this.time.value >= endTime) this.isPlaying.value = false;
    this.visibleRange.value = followTime(this.visibleRange.value, this.time.value, this.fullRange);
  }

  /** Pauses playback and seeks to a time. */
  pauseAt(time: number): void {
    this.isPlaying.value = false;
    this.goTo(time);
  }

  /** Advances the time while playing. */
  advance(ticks: number): void {
    const nextTime = Math.min(this.time.value + ticks, this.#stopTime);
    if (nextTime >= this.#stopTime) this.isPlaying.value = false;
    this.goTo(nextTime);
  }

  /** Zooms in on a time range and plays it. */
  playThrough(from: number, to: number): void {
    this.setVisibleRange(viewAround(from, to, this.fullRange));
    this.goTo(from);
    this.#stopTime = to;
    this.isPlaying.value = true;
  }

  /** Seeks to the time at which `eventCount` events have happened. */
  goToEventCount(eventCount: number): void {
    const times = this.currentBranch.value?.times;
    if (times !== undefined) this.goTo(times.timeOf(eventCount));
  }

  /** Seeks to just after the event with this index. */
  goPastEvent(eventIndex: number): void {
    this.goToEventCount(eventIndex + 1);
  }

  /** Pauses and moves by `count` events; backward if negative. */
  stepEvent(count: number): void {
    this.isPlaying.value = false;
    this.goToEventCount(this.playedEventCount.value + count);
  }

  /** Pauses and moves by `count` tick boundaries; backward if negative. */
  stepTick(count: number): void {
    this.isPlaying.value = false;
    this.goTo(count > 0 ? Math.floor(this.time.value) + count : Math.ceil(this.time.value) + count);
  }

  /** Plays or pauses. At the end of the run, playing starts over. */
  togglePlay(): void {
    this.#stopTime = Number.POSITIVE_INFINITY;
    const endTime = this.fullRange.to;
    if (!this.isPlaying.value && this.time.value >= endTime) this.time.value = 0;
    this.isPlaying.value = !this.isPlaying.value;
  }

  /** Opens a run while tracking the busy state. Returns undefined if it was canceled or failed. */
  async #run(request: RunRequest): Promise<OpenedRun | undefined> {
    this.#runsInProgress += 1;
    this.isBusy.value = true;
    this.errorMessage.value = '';
    try {
      return await this.runSource.open(request);
    } catch (error) {
      // Cancellation is not an error: the user asked for it or started another run.
      if (!(error instanceof CancelledRun))
        this.errorMessage.value = error instanceof Error ? error.message : String(error);
      return undefined;
    } finally {
      this.#runsInProgress -= 1;
      this.isBusy.value = this.#runsInProgress > 0;
      if (this.#runsInProgress === 0) this.progress.value = 0;
    }
  }
}

export const PLAYER: InjectionKey<Player> = Symbol('player');

/** Returns the `Player` provided by an ancestor component. */
export function usePlayer(): Player {
  return must(inject(PLAYER), 'the player');
}
