import type { InjectionKey, Ref, ShallowRef } from 'vue';
import { computed, inject, ref, shallowRef } from 'vue';
import type { Change } from '../../explore/recorded/change.ts';
import { must } from '../../lib/assert.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import type { View } from '../band/view.ts';
import { clampView, followTime, viewAround, zoomView } from '../band/view.ts';
import type { Branch } from '../branches/branch.ts';
import { createBranch } from '../branches/branch.ts';
import { findChangedResults } from '../branches/changed-results.ts';
import { describeChanges } from '../branches/describe-changes.ts';
import type { RunSource } from '../simulator/run-source.ts';
import type { OpenedRun, RunRequest } from '../simulator/simulator.ts';
import { CancelledRun } from '../simulator/simulator-threads.ts';
import type { WorldState } from '../world/world-state.ts';
import { NORMAL_SPEED } from './speeds.ts';

/** How many ticks of a new fork are played automatically: the lead-in, the minimum and the maximum. */
const FORK_TICKS = { before: 10, min: 30, max: 120 };

/** The state of the page: which run is displayed, and at what time. All views render from it. */
export class Player {
  readonly runSource: RunSource;
  /** The testcase of all branches. */
  readonly request: ShallowRef<RunRequest | undefined> = shallowRef();
  readonly branches: ShallowRef<readonly Branch[]> = shallowRef([]);
  readonly shown: ShallowRef<Branch | undefined> = shallowRef();
  /** The branch that is shown for comparison, at the same moment. */
  readonly beside: ShallowRef<Branch | undefined> = shallowRef();
  /** The playback time. Unit: ticks, with fractions. */
  readonly time = ref(0);
  readonly isPlaying = ref(false);
  /** The visible time range. */
  readonly view: ShallowRef<View> = shallowRef({ from: 0, to: 1 });
  /** Unit: ticks per second. */
  readonly speed = ref(NORMAL_SPEED);
  /** The ID of the node whose view of the cluster is displayed; undefined displays the actual state. */
  readonly selectedNode: Ref<number | undefined> = ref();
  readonly key: Ref<string | undefined> = ref();
  /** A checked history, shown instead of a run. */
  readonly history: ShallowRef<HistoryReport | undefined> = shallowRef();
  readonly isBusy = ref(false);
  readonly errorMessage = ref('');
  /** A fork that the user requested but this page cannot run, with the command that can. */
  readonly unavailableFork: ShallowRef<{ readonly name: string; readonly command: string } | undefined> =
    shallowRef();
  /** Progress of the current simulation, from 0 to 1; 0 if none is running. */
  readonly progress = ref(0);
  /** The number of runs in progress. A cancelled one may end after the next one has started. */
  #runsInProgress = 0;
  /** The time at which playing stops. */
  #stopTime = Number.POSITIVE_INFINITY;

  /** The number of events that have happened. */
  readonly at = computed(() => this.shown.value?.times.eventsAt(this.time.value) ?? 0);
  readonly tick = computed(() =>
    Math.min(Math.floor(this.time.value), this.shown.value?.times.lastTick ?? 0),
  );
  readonly world = computed<WorldState | undefined>(() => this.shown.value?.timeline.at(this.at.value));

  constructor(runSource: RunSource) {
    this.runSource = runSource;
    runSource.onProgress = (share) => {
      this.progress.value = share;
    };
  }

  /** The time range of the whole run. */
  get fullRange(): View {
    return { from: 0, to: (this.shown.value?.times.lastTick ?? 0) + 1 };
  }

  get isZoomed(): boolean {
    const { from, to } = this.view.value;
    return to - from < (this.fullRange.to - this.fullRange.from) * 0.999; // Below 1 because of rounding errors.
  }

  /** Sets the visible time range. */
  setView(view: View): void {
    this.view.value = clampView(view, this.fullRange);
  }

  /** Zooms around the playback time. @param factor below 1: zooms in */
  zoom(factor: number): void {
    this.view.value = zoomView(this.view.value, this.time.value, factor, this.fullRange);
  }

  /**
   * Runs a testcase, and shows it instead of the previous one.
   * @param expectedDigest the digest in the link being opened, if any
   */
  async open(request: RunRequest, expectedDigest?: string): Promise<boolean> {
    const isChanged = request.changes.length > 0;
    const opened = await this.#run({ ...request, changes: [] });
    if (opened === undefined) return false;
    const base = createBranch(opened, {
      name: 'as written',
      changes: [],
      forkedAt: undefined,
      expectedDigest: isChanged ? undefined : expectedDigest,
    });
    const baseRequest = { ...request, seed: base.playback.outcome.seed, changes: [] };
    // Nothing is shown before the fork is ready: the unchanged run would be taken for it.
    const fork = await this.#runFork(baseRequest, base, request.changes, expectedDigest);
    for (const { run } of this.branches.value) this.runSource.close(run);
    this.request.value = baseRequest;
    this.history.value = undefined;
    this.branches.value = [base];
    this.shown.value = base;
    this.beside.value = undefined;
    this.selectedNode.value = undefined;
    this.key.value = base.playback.keys[0];
    this.isPlaying.value = false;
    this.time.value = 0;
    if (fork !== undefined) this.#showFork(fork, base);
    this.view.value = this.fullRange;
    return true;
  }

  /**
   * Forks the current run: runs it again with further changes, and plays the part in which clients notice them.
   * @param label the text of the button that requested the fork
   */
  async fork(added: readonly Change[], label: string): Promise<boolean> {
    const from = this.shown.value;
    if (this.runSource.commandFor !== undefined) {
      this.unavailableFork.value = { name: label, command: this.runSource.commandFor(added) };
      return false;
    }
    const request = this.request.value;
    if (request === undefined || from === undefined) return false;
    const fork = await this.#runFork(request, from, added);
    if (fork === undefined) return false;
    this.#showFork(fork, from);
    const [first] = findChangedResults(from.playback.operations, fork.playback.operations);
    const forkedAt = fork.forkedAt ?? 0;
    // The first effect on clients may come long after the change.
    const isLate = first !== undefined && first.now.from > forkedAt + FORK_TICKS.max;
    const begin = isLate ? first.now.from - FORK_TICKS.before : forkedAt;
    const end = begin + FORK_TICKS.max;
    this.playThrough(begin, Math.min(end, Math.max(begin + FORK_TICKS.min, (first?.now.to ?? 0) + 5)));
    return true;
  }

  /** Checks a history, and shows it. */
  async openHistory(name: string, text: string): Promise<void> {
    this.isPlaying.value = false;
    this.isBusy.value = true;
    this.errorMessage.value = '';
    try {
      this.history.value = await this.runSource.readHistory(name, text);
    } catch (error) {
      this.errorMessage.value = `${name}: ${error instanceof Error ? error.message : String(error)}`;
    } finally {
      this.isBusy.value = false;
    }
  }

  /** Shows the run of the testcase without a comparison. */
  showOriginal(): void {
    this.beside.value = undefined;
    this.shown.value = this.branches.value[0];
  }

  /** @returns undefined if there are no changes, or the run failed or was cancelled */
  async #runFork(
    request: RunRequest,
    from: Branch,
    added: readonly Change[],
    expectedDigest?: string,
  ): Promise<Branch | undefined> {
    if (added.length === 0) return undefined;
    const changes = [...from.changes, ...added];
    const forkedAt = Math.min(...added.map(({ at }) => at));
    const opened = await this.#run({ ...request, changes });
    if (opened === undefined) return undefined;
    const name = describeChanges(added, from.playback, opened.film);
    return createBranch(opened, { name, changes, forkedAt, expectedDigest });
  }

  #showFork(fork: Branch, from: Branch): void {
    this.branches.value = [...this.branches.value, fork];
    this.beside.value = from;
    this.shown.value = fork;
  }

  /** Shows another branch, at the same moment. */
  show(branch: Branch): void {
    if (this.beside.value === branch) this.beside.value = this.shown.value;
    this.shown.value = branch;
  }

  /** Seeks to a time, clamped to the length of the run. */
  goTo(time: number): void {
    const last = (this.shown.value?.times.lastTick ?? 0) + 1;
    this.time.value = Math.max(0, Math.min(time, last));
    if (this.time.value >= last) this.isPlaying.value = false;
    this.view.value = followTime(this.view.value, this.time.value, this.fullRange);
  }

  /** Advances the time while playing. */
  advance(ticks: number): void {
    const next = Math.min(this.time.value + ticks, this.#stopTime);
    if (next >= this.#stopTime) this.isPlaying.value = false;
    this.goTo(next);
  }

  /** Zooms in on a time range, and plays it. */
  playThrough(from: number, to: number): void {
    this.setView(viewAround(from, to, this.fullRange));
    this.goTo(from);
    this.#stopTime = to;
    this.isPlaying.value = true;
  }

  /** Shows the moment at which this number of events have happened. */
  goToEvent(at: number): void {
    const times = this.shown.value?.times;
    if (times !== undefined) this.goTo(times.momentOf(at));
  }

  stepEvent(by: number): void {
    this.isPlaying.value = false;
    this.goToEvent(this.at.value + by);
  }

  stepTick(by: number): void {
    this.isPlaying.value = false;
    this.goTo(by > 0 ? Math.floor(this.time.value) + by : Math.ceil(this.time.value) + by);
  }

  togglePlay(): void {
    this.#stopTime = Number.POSITIVE_INFINITY;
    const last = (this.shown.value?.times.lastTick ?? 0) + 1;
    if (!this.isPlaying.value && this.time.value >= last) this.time.value = 0;
    this.isPlaying.value = !this.isPlaying.value;
  }

  async #run(request: RunRequest): Promise<OpenedRun | undefined> {
    this.#runsInProgress += 1;
    this.isBusy.value = true;
    this.errorMessage.value = '';
    try {
      return await this.runSource.open(request);
    } catch (error) {
      // The user cancelled it, or has started another run.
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

/** The player of the page, in any component below it. */
export function usePlayer(): Player {
  return must(inject(PLAYER), 'the player');
}
