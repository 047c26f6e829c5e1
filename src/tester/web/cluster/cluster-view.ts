import { ref, shallowRef } from 'vue';
import type { TimeView } from '../../../web/band/use-time-zoom.ts';
import {
  clampView,
  followTime,
  MIN_VIEW_TICKS,
  type TimeRange,
  viewAround,
  zoomView,
} from '../../../web/player/time-range.ts';
import type { ClusterRun } from '../../services/recording/cluster-run.ts';
import type { ServicesRun } from '../../services/recording/services-run.ts';

/** The state of the page of a cluster: the visible time, and the moment whose log lines are shown. */
export class ClusterView implements TimeView {
  readonly fullRange: TimeRange;
  readonly visibleRange = shallowRef<TimeRange>({ from: 0, to: 1 });
  readonly moment = ref(0);

  constructor({ endMs, evidence }: ServicesRun, { operations, trail }: ClusterRun) {
    this.fullRange = { from: 0, to: Math.max(MIN_VIEW_TICKS, endMs) };
    // The set-up is the same in all runs, and may be much longer than the test.
    this.setVisibleRange(viewAround(operations[0]?.[0] ?? 0, endMs, this.fullRange));
    this.moment.value = trail[0]?.tick ?? evidence[0]?.tick ?? 0;
  }

  get isZoomed(): boolean {
    const { from, to } = this.visibleRange.value;
    return to - from < this.fullRange.to;
  }

  setVisibleRange(range: TimeRange): void {
    this.visibleRange.value = clampView(range, this.fullRange);
  }

  /** A factor below 1 zooms in on the selected moment. */
  zoom(factor: number): void {
    this.select(this.moment.value);
    this.setVisibleRange(zoomView(this.visibleRange.value, this.moment.value, factor, this.fullRange));
  }

  select(tick: number): void {
    this.moment.value = tick;
    this.setVisibleRange(followTime(this.visibleRange.value, tick, this.fullRange));
  }

  show(from: number, to: number): void {
    this.moment.value = from;
    this.setVisibleRange(viewAround(from, to, this.fullRange));
  }
}
