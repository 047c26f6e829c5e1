import { computed, type InjectionKey, inject, ref, shallowRef } from 'vue';
import { must } from '../../../base/lib/assert.ts';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import type { TimeView } from '../../../web/band/use-time-zoom.ts';
import {
  clampView,
  followTime,
  type TimeRange,
  viewAround,
  zoomView,
} from '../../../web/player/time-range.ts';
import type { Lane } from '../../services/explain/traffic/run-traffic.ts';
import { foldSteps, type StepRow, selectSteps } from '../../services/explain/traffic/select-steps.ts';
import { listSteps, type Step } from '../../services/explain/traffic/steps.ts';
import type { ServicesRun } from '../../services/recording/services-run.ts';

/** The letters of the lanes that stand side by side, and their colours. */
const LETTERS = 'ABCDEF';
const COLORS = ['node-0', 'node-3', 'node-2', 'node-5', 'node-4', 'node-7'];

export interface ShownLane {
  readonly lane: Lane;
  readonly letter: string;
  /** The name of a CSS variable, without its dashes. */
  readonly color: string;
}

/** What the page of services shows of its run: which steps, which of them in detail, and which time. */
export class ServicesView implements TimeView {
  readonly run: ServicesRun;
  readonly steps: readonly Step[];
  readonly failure: Step | undefined;
  readonly fullRange: TimeRange;
  readonly visibleRange = shallowRef<TimeRange>({ from: 0, to: 1 });
  readonly selected = shallowRef<Step>();
  /** Whether all steps are listed, and not only those of `lanes`. */
  readonly showsAll = ref(true);
  /** While it is not empty, the steps of the whole run that contain it are listed. */
  readonly query = ref('');
  readonly #laneIds = shallowRef<readonly number[]>([]);
  readonly #openedIds = shallowRef<ReadonlySet<number>>(new Set());
  #searchTexts: readonly string[] | undefined;

  readonly lanes = computed((): readonly ShownLane[] =>
    this.#laneIds.value.flatMap((id, index) => {
      const lane = this.run.traffic.lanes[id];
      return lane ? [{ lane, letter: LETTERS.charAt(index), color: COLORS[index] ?? '' }] : [];
    }),
  );
  readonly isSideBySide = computed(() => !this.showsAll.value && this.query.value === '');
  readonly #listed = computed(() => {
    if (this.isSideBySide.value) return selectSteps(this.run.traffic, this.steps, this.#laneIds.value);
    return this.query.value === '' ? this.steps : this.#search(this.query.value.toLowerCase());
  });
  readonly rows = computed((): readonly StepRow[] => {
    const { traffic } = this.run;
    return this.isSideBySide.value && this.#laneIds.value === traffic.focus?.lanes
      ? foldSteps(traffic, this.#listed.value, this.#openedIds.value)
      : this.#listed.value.map((step) => ({ step }));
  });

  constructor(run: ServicesRun) {
    this.run = run;
    this.steps = listSteps(run.traffic);
    this.failure = this.steps.find(({ kind }) => kind === 'failure');
    this.fullRange = { from: 0, to: Math.max(run.endMs, this.steps.at(-1)?.at.tick ?? 0) + 1 };
    this.visibleRange.value = this.fullRange;
    this.showFailure();
  }

  get isZoomed(): boolean {
    const { from, to } = this.visibleRange.value;
    // The factor allows for rounding errors.
    return to - from < this.fullRange.to * 0.999;
  }

  get canAddLane(): boolean {
    return this.#laneIds.value.length < LETTERS.length;
  }

  setVisibleRange(range: TimeRange): void {
    this.visibleRange.value = clampView(range, this.fullRange);
  }

  /** A factor below 1 zooms in, around the selected step if that is in sight. */
  zoom(factor: number): void {
    const range = this.visibleRange.value;
    const time = this.selected.value?.at.tick ?? -1;
    const center = time >= range.from && time <= range.to ? time : (range.from + range.to) / 2;
    this.visibleRange.value = zoomView(range, center, factor, this.fullRange);
  }

  findShownLane(id: number | undefined): ShownLane | undefined {
    return this.lanes.value.find(({ lane }) => lane.id === id);
  }

  showFailure(): void {
    if (this.failure === undefined) return;
    const { focus } = this.run.traffic;
    const { tick } = this.failure.at;
    this.#laneIds.value = focus?.lanes ?? [];
    this.#openedIds.value = new Set();
    this.showsAll.value = focus === undefined;
    this.query.value = '';
    this.selected.value = this.failure;
    this.visibleRange.value = viewAround(focus?.from.tick ?? tick, tick, this.fullRange);
  }

  showLanes(): void {
    this.query.value = '';
    this.showsAll.value = this.#laneIds.value.length === 0;
  }

  showAll(): void {
    this.query.value = '';
    this.showsAll.value = true;
    this.visibleRange.value = this.fullRange;
  }

  /** Puts a lane beside the others, or takes it away. */
  toggleLane(id: number): void {
    const ids = this.#laneIds.value;
    if (ids.includes(id)) this.#laneIds.value = ids.filter((other) => other !== id);
    else if (this.canAddLane) this.#laneIds.value = [...ids, id].sort((a, b) => a - b);
    this.showLanes();
  }

  /** Shows a step in detail. If the list does not have it, the list changes to the whole run. */
  select(step: Step | undefined): void {
    if (step === undefined) return;
    if (!this.#listed.value.includes(step)) {
      this.query.value = '';
      this.showsAll.value = true;
    }
    if (this.isSideBySide.value) this.#openedIds.value = new Set(this.#openedIds.value).add(step.id);
    this.selected.value = step;
    this.visibleRange.value = followTime(this.visibleRange.value, step.at.tick, this.fullRange);
  }

  /** Moves the selection by a number of listed steps, and stops at the ends of the list. */
  move(distance: number): void {
    const listed = this.#listed.value;
    const id = this.selected.value?.id ?? -1;
    const position = findPartitionPoint(listed.length, (index) => (listed[index]?.id ?? 0) < id);
    // A selection that is not listed stands between two steps.
    const start = listed[position]?.id !== id && distance > 0 ? position - 1 : position;
    this.select(listed[Math.max(0, Math.min(listed.length - 1, start + distance))]);
  }

  #search(query: string): readonly Step[] {
    const { exchanges, lanes } = this.run.traffic;
    this.#searchTexts ??= this.steps.map(({ text, result, remark, source, host, lane = -1, exchange = -1 }) =>
      [text, result, remark, source, host, lanes[lane]?.title, exchanges[exchange]?.text]
        .join('\n')
        .toLowerCase(),
    );
    return this.steps.filter(({ id }) => this.#searchTexts?.[id]?.includes(query));
  }
}

export const SERVICES_VIEW: InjectionKey<ServicesView> = Symbol('services view');

export function useServicesView(): ServicesView {
  return must(inject(SERVICES_VIEW), 'the view of services');
}
