import { computed, type InjectionKey, inject, type Ref, ref, type ShallowRef, shallowRef } from 'vue';
import { must } from '../../base/lib/assert.ts';
import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import type { RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import {
  type Branch,
  type Fork,
  findBranch,
  listForks,
  openBranch,
  type ShownFinding,
} from '../branches/branch.ts';
import { compareOperations } from '../branches/changed-results.ts';
import { type ArgsOf, CancelledRun, type RunMethod, type RunSource } from '../simulator/run-source.ts';
import { listFaultIntervals } from '../world/fault-intervals.ts';
import { NORMAL_SPEED } from './speeds.ts';
import type { Tab } from './tabs.ts';
import { clampView, followTime, type TimeRange, viewAround, zoomView } from './time-range.ts';

/** Each fork holds a thread, and a link runs all of them again. */
const MAX_FORKS = 50;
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
  /** The file of the own node that `orrery play` serves, whether or not the open run has it. */
  readonly servedNode = ref<string>();
  /** The original run, followed by its forks. */
  readonly branches: ShallowRef<readonly Branch[]> = shallowRef([]);
  readonly currentBranch: ShallowRef<Branch | undefined> = shallowRef();
  /** The digest that the link has promised for the current branch. */
  readonly expectedDigest = ref<string>();
  readonly tab = ref<Tab>('story');
  /** The lesson that narrates the original run, by its index and that of its step. */
  readonly lesson = shallowRef<{ readonly index: number; readonly step: number }>();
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
  /** One of the current branch's findings. */
  readonly selectedFinding = shallowRef<ShownFinding>();
  /** A checked history, shown instead of a run. */
  readonly history: ShallowRef<HistoryReport | undefined> = shallowRef();
  readonly isBusy = ref(false);
  /** Why the user's last action has failed. */
  readonly error = shallowRef<Error>();
  /** A fork that the user requested but this page cannot run, with the shell command that can, if any. */
  readonly unavailableFork = shallowRef<{ readonly name: string; readonly command: string | undefined }>();
  /** Progress of the current simulation, from 0 to 1; 0 if none is running. */
  readonly progress = ref(0);
  /** Only the latest call of `#load` takes effect. */
  #lastLoadId = 0;
  /** The time at which playback pauses automatically. */
  #stopTime = Number.POSITIVE_INFINITY;

  /** The number of events up to the playback time. */
  readonly playedEventCount = computed(() => this.currentBranch.value?.times.eventsAt(this.time.value) ?? 0);
  readonly tick = computed(() =>
    Math.min(Math.floor(this.time.value), this.currentBranch.value?.times.lastTick ?? 0),
  );
  /** The state of all nodes and links at the playback time. */
  readonly world = computed(() => this.branch.timeline.stateAt(this.playedEventCount.value));
  readonly outcome = computed(() => this.currentBranch.value?.playback.outcome);
  /** How the operations of the current fork differ from those of its parent. */
  readonly comparison = computed(() => {
    const branch = this.currentBranch.value;
    return branch?.parent && compareOperations(branch.parent.playback, branch.playback);
  });
  /** The nodes that the selected failure of membership is about. */
  readonly markedNodes = computed(() => this.selectedFinding.value?.markedNodes ?? []);
  /** A finding's `moment` is the number of events up to and including the failure. */
  readonly findingsInOrder = computed(() => this.branch.findings.toSorted((a, b) => a.moment - b.moment));

  constructor(runSource: RunSource) {
    this.runSource = runSource;
    runSource.onProgress = (fraction) => {
      this.progress.value = fraction;
    };
  }

  /** The current branch, for the views, which exist only once a run is open. */
  get branch(): Branch {
    return must(this.currentBranch.value, 'an open run');
  }

  get originalBranch(): Branch {
    return must(this.branches.value[0], 'an open run');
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
    return getNodeName(this.branch.playback, nodeId);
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
   * Displays a testcase with the request's changes at its first failure. Afterwards only the original run, the
   * `forks` and the requested run are open.
   * @returns false if a run failed or was canceled
   */
  open(request: RunRequest, forks: readonly Fork[] = []): Promise<boolean> {
    return this.#load(request, forks, (branch) => {
      this.history.value = undefined;
      this.lesson.value = undefined;
      this.selectedNode.value = undefined;
      this.selectedKey.value = branch.playback.keys[0];
      this.visibleRange.value = this.fullRange;
      const fault = listFaultIntervals(branch.playback).find(({ from }) => from >= branch.forkedAt);
      // A fault has taken effect at the end of its tick.
      this.pauseAt(fault === undefined ? branch.forkedAt : fault.from + 1);
      this.selectFinding(this.selectedFinding.value);
    });
  }

  /** Opens a testcase that the user has chosen. The classic ones and those of the tutorial keep the own node. */
  openFile(file: string, text: string): Promise<boolean> {
    const protocol = /\.conf$|^own-node\//.test(file) ? this.servedNode.value : undefined;
    return this.open({ file, text, protocol, seed: undefined, changes: [] });
  }

  /**
   * Reruns a branch with additional changes, then plays the part where clients first see a difference.
   * @param label the text of the button that requested the fork
   */
  async fork(parent: Branch, added: readonly ScenarioChange[], label: string): Promise<void> {
    if (!this.runSource.canFork) {
      this.unavailableFork.value = { name: label, command: this.runSource.formatForkCommand?.(added) };
      return;
    }
    const request = { ...must(this.request.value, 'a testcase'), changes: [...parent.changes, ...added] };
    const branches = this.branches.value;
    const forks = [...listForks(branches), { parent: branches.indexOf(parent), added }];
    await this.#load(request, forks, ({ forkedAt }) => this.#playFirstEffect(forkedAt));
  }

  /** Makes these the open branches. It simulates those that are not open yet, and changes the page only then. */
  async #load(request: RunRequest, forks: readonly Fork[], show: (branch: Branch) => void): Promise<boolean> {
    this.#lastLoadId += 1;
    const loadId = this.#lastLoadId;
    const previous = this.branches.value;
    const reusable = isSameTestcase(request, this.request.value) ? previous : [];
    const branches: Branch[] = [];
    const { file, text, protocol, flags, seed } = request;
    // Forks get the seed that the original run has used.
    const toRequest = (changes: readonly ScenarioChange[]): RunRequest => ({
      file,
      text,
      protocol,
      flags,
      seed: branches[0]?.playback.outcome.seed ?? seed,
      changes,
    });
    this.isBusy.value = true;
    this.error.value = undefined;
    try {
      if (forks.length > MAX_FORKS)
        throw new Error(`a run can have ${MAX_FORKS} forks; go back, or open the testcase again`);
      const [original, requested] = [
        { parent: -1, added: [] },
        { parent: 0, added: request.changes },
      ];
      for (const { parent: index, added } of [original, ...forks, requested]) {
        const parent = branches[index];
        const changes = [...(parent?.changes ?? []), ...added];
        if (findBranch(branches, changes) !== undefined) continue;
        const siblings = reusable.filter((branch) => branch.parent === parent);
        branches.push(
          findBranch(siblings, changes) ?? (await openBranch(this.runSource, toRequest(changes), parent)),
        );
        if (loadId !== this.#lastLoadId) return false;
      }
      const branch = must(findBranch(branches, request.changes), 'the requested branch');
      this.request.value = toRequest([]);
      this.branches.value = branches;
      this.switchTo(branch);
      show(branch);
      return true;
    } catch (error) {
      if (loadId === this.#lastLoadId && !(error instanceof CancelledRun)) this.error.value = error as Error;
      return false;
    } finally {
      for (const branch of [...previous, ...branches])
        if (!this.branches.value.includes(branch)) this.runSource.close(branch.runId);
      if (loadId === this.#lastLoadId) this.isBusy.value = false;
      this.progress.value = 0;
    }
  }

  /** Plays from where a fork departs from its parent until the first operation whose result has changed. */
  #playFirstEffect(forkedAt: number): void {
    const operation = this.comparison.value?.changed[0]?.after;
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
    this.error.value = undefined;
    try {
      this.history.value = await this.runSource.checkHistory(name, text);
    } catch (error) {
      this.error.value = new Error(`${name}: ${(error as Error).message}`);
    } finally {
      this.isBusy.value = false;
    }
  }

  /** Switches to a branch, keeping the playback time. A failure that ended before a fork says nothing about it. */
  switchTo(branch: Branch): void {
    this.currentBranch.value = branch;
    this.selectedFinding.value = branch.findings.find(
      ({ to, isLostKey }) => isLostKey || to >= branch.forkedAt,
    );
    this.expectedDigest.value = undefined;
    this.setVisibleRange(this.visibleRange.value);
    this.goTo(this.time.value);
  }

  /** Selects a finding and seeks to it. */
  selectFinding(finding: ShownFinding | undefined): void {
    if (finding === undefined) return;
    this.selectedFinding.value = finding;
    if (finding.key !== undefined || finding.markedNodes) this.selectedKey.value = finding.key;
    if (this.branch.playback.ownNode)
      this.setVisibleRange(viewAround(finding.from, finding.to + 1, this.fullRange));
    this.goToEventCount(finding.moment);
  }

  /** Selects the next (1) or previous (-1) finding from the playback time, and wraps around at either end. */
  stepFinding(direction: 1 | -1): void {
    const findings = direction === 1 ? this.findingsInOrder.value : this.findingsInOrder.value.toReversed();
    const [selected, playedCount] = [this.selectedFinding.value, this.playedEventCount.value];
    // Several findings can share a moment, as the keys that one crash has lost do.
    const next =
      selected?.moment === playedCount
        ? findings[findings.indexOf(selected) + 1]
        : findings.find(({ moment }) => (moment - playedCount) * direction > 0);
    this.selectFinding(next ?? findings[0]);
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

  /** Pauses at the time at which `eventCount` events have happened. */
  goToEventCount(eventCount: number): void {
    this.pauseAt(this.branch.times.timeOf(eventCount));
  }

  /** Pauses just after the event with this index. */
  goPastEvent(eventIndex: number): void {
    this.goToEventCount(eventIndex + 1);
  }

  /** Pauses and moves by `count` events; backward if negative. */
  stepEvent(count: number): void {
    this.goToEventCount(this.playedEventCount.value + count);
  }

  /** Pauses and moves by `count` tick boundaries; backward if negative. */
  stepTick(count: number): void {
    this.pauseAt(count > 0 ? Math.floor(this.time.value) + count : Math.ceil(this.time.value) + count);
  }

  /** Plays or pauses. At the end of the run, playing starts over. */
  togglePlay(): void {
    this.#stopTime = Number.POSITIVE_INFINITY;
    const endTime = this.fullRange.to;
    if (!this.isPlaying.value && this.time.value >= endTime) this.time.value = 0;
    this.isPlaying.value = !this.isPlaying.value;
  }
}

function isSameTestcase(a: RunRequest, b: RunRequest | undefined): boolean {
  return a.file === b?.file && a.text === b.text && a.protocol === b.protocol && a.seed === b.seed;
}

export const PLAYER: InjectionKey<Player> = Symbol('player');

/** Returns the `Player` provided by an ancestor component. */
export function usePlayer(): Player {
  return must(inject(PLAYER), 'the player');
}
