/**
 * Draws the lanes against time. From the top: the whole run with the visible part marked; the axis, with the
 * faults; a track for each lane that is shown side by side; thin tracks for all other lanes.
 */

import { listAxisTicks, type TimeRange } from '../../../web/player/time-range.ts';
import { makeLegible } from '../../../web/style/legible.ts';
import { Palette } from '../../../web/style/palette.ts';
import { getLastMoment } from '../../services/explain/traffic/lanes.ts';
import type { Lane } from '../../services/explain/traffic/run-traffic.ts';
import type { Step } from '../../services/explain/traffic/steps.ts';
import type { ServicesView } from './services-view.ts';

/** All lengths are in CSS pixels. */
export const OVERVIEW_HEIGHT = 12;
const TRACKS_TOP = OVERVIEW_HEIGHT + 20;
const SHOWN_HEIGHT = 20;
const OTHER_HEIGHT = 7;
const MAX_OTHER_TRACKS = 6;
const AXIS_LABEL_WIDTH = 110;
/** How far from a mark the pointer still hits it. */
const REACH = 4;

interface Bar {
  readonly lane: Lane;
  readonly top: number;
  readonly height: number;
  readonly color: string;
  readonly label?: string;
}

export interface LaneLayout {
  readonly bars: readonly Bar[];
  readonly height: number;
}

export function layOutLanes(view: ServicesView): LaneLayout {
  const shown = view.lanes.value.map(({ lane, letter, color }, index) => {
    return { lane, top: TRACKS_TOP + index * SHOWN_HEIGHT, height: SHOWN_HEIGHT - 4, color, label: letter };
  });
  const othersTop = TRACKS_TOP + shown.length * SHOWN_HEIGHT;
  const trackEnds: number[] = [];
  const others = view.run.traffic.lanes
    .filter(({ id }) => view.findShownLane(id) === undefined)
    .map((lane) => {
      const free = trackEnds.findIndex((end) => end < lane.from.tick);
      // When all tracks are taken, bars overlap.
      const next =
        trackEnds.length < MAX_OTHER_TRACKS ? trackEnds.length : trackEnds.indexOf(Math.min(...trackEnds));
      const track = free === -1 ? next : free;
      trackEnds[track] = Math.max(trackEnds[track] ?? 0, lane.to.tick);
      return { lane, top: othersTop + track * OTHER_HEIGHT, height: OTHER_HEIGHT - 2, color: 'muted' };
    });
  return {
    bars: [...others, ...shown],
    height: othersTop + Math.max(1, trackEnds.length) * OTHER_HEIGHT + 4,
  };
}

export class LanePainter {
  readonly #view: ServicesView;
  readonly #palette = new Palette();
  /** Faults, broken connections and the failure. */
  readonly #marks: readonly Step[];

  constructor(view: ServicesView) {
    this.#view = view;
    this.#marks = view.steps.filter(
      ({ kind, isError }) => kind === 'fault' || kind === 'failure' || (kind === 'connection' && isError),
    );
  }

  paint(ctx: CanvasRenderingContext2D, width: number, { bars, height }: LaneLayout): void {
    const { fullRange, visibleRange, selected } = this.#view;
    const range = visibleRange.value;
    const toX = createScale(range, width);
    ctx.font = '11px system-ui, sans-serif';
    ctx.textBaseline = 'middle';
    this.#paintOverview(ctx, width, createScale(fullRange, width));
    for (const ms of listAxisTicks(range, width / AXIS_LABEL_WIDTH)) {
      this.#fill(ctx, 'line', toX(ms), OVERVIEW_HEIGHT + 4, 1, height);
      this.#write(ctx, 'muted', `${ms} ms`, toX(ms) + 4, OVERVIEW_HEIGHT + 11);
    }
    for (const bar of bars)
      if (bar.lane.to.tick >= range.from && bar.lane.from.tick <= range.to) this.#paintBar(ctx, bar, toX);
    for (const { kind, at } of this.#marks) {
      const top = kind === 'connection' ? TRACKS_TOP - 5 : OVERVIEW_HEIGHT + 2;
      this.#fill(ctx, getMarkColor(kind), toX(at.tick) - 1, top, 2, kind === 'connection' ? 5 : height);
    }
    if (selected.value !== undefined && selected.value.kind !== 'failure')
      this.#fill(ctx, 'ink', toX(selected.value.at.tick), OVERVIEW_HEIGHT + 2, 1, height);
  }

  /** Returns the step that is drawn at a point below the overview. */
  findStep(x: number, y: number, width: number, { bars }: LaneLayout): Step | undefined {
    const toX = createScale(this.#view.visibleRange.value, width);
    const getDistance = ({ at }: Step): number => Math.abs(toX(at.tick) - x);
    const bar = bars.findLast(
      ({ lane, top, height }) =>
        y >= top - 1 &&
        y <= top + height + 1 &&
        x >= toX(lane.from.tick) - REACH &&
        x <= toX(lane.to.tick) + REACH,
    );
    const steps = bar
      ? this.#view.steps.filter(({ lane }) => lane === bar.lane.id)
      : this.#marks.filter((mark) => getDistance(mark) <= REACH);
    return steps.reduce<Step | undefined>(
      (a, b) => (a && getDistance(a) <= getDistance(b) ? a : b),
      undefined,
    );
  }

  #paintOverview(ctx: CanvasRenderingContext2D, width: number, toX: Scale): void {
    const { from, to } = this.#view.visibleRange.value;
    this.#fill(ctx, 'raised', 0, 0, width, OVERVIEW_HEIGHT);
    this.#fill(ctx, 'accent-dim', toX(from), 0, Math.max(3, toX(to) - toX(from)), OVERVIEW_HEIGHT);
    let painted = 0;
    for (const lane of this.#view.run.traffic.lanes) {
      const [left, right] = [
        Math.max(painted, Math.floor(toX(lane.from.tick))),
        Math.floor(toX(lane.to.tick)) + 1,
      ];
      if (right > left) this.#fill(ctx, 'muted', left, OVERVIEW_HEIGHT / 2 - 1, right - left, 2);
      painted = Math.max(painted, right);
    }
    for (const { kind, at } of this.#marks)
      if (kind !== 'connection') this.#fill(ctx, getMarkColor(kind), toX(at.tick) - 1, 0, 2, OVERVIEW_HEIGHT);
  }

  #paintBar(ctx: CanvasRenderingContext2D, { lane, top, height, color, label }: Bar, toX: Scale): void {
    const { exchanges, clash } = this.#view.run.traffic;
    const [left, right] = [toX(lane.from.tick), toX(lane.to.tick)];
    const hasFailed = exchanges[lane.request ?? -1]?.result?.error !== undefined;
    ctx.globalAlpha = label !== undefined && lane.exchanges.length > 0 ? 0.2 : 0.5;
    this.#fill(ctx, hasFailed && !label ? 'bad' : color, left, top, Math.max(2, right - left), height);
    // The statements of a short bar could not be told apart.
    for (const id of right - left > 12 ? lane.exchanges : []) {
      const exchange = exchanges[id];
      if (exchange === undefined) continue;
      const [from, to] = [toX(exchange.sent.tick), toX(getLastMoment(exchange).tick)];
      const isClash = clash?.exchanges.includes(id) ?? false;
      const inset = isClash || label === undefined ? 0 : 5;
      ctx.globalAlpha = isClash ? 1 : 0.6;
      const fill = exchange.result?.error === undefined ? color : 'bad';
      this.#fill(ctx, fill, from, top + inset, Math.max(1, to - from - 1), height - 2 * inset);
    }
    ctx.globalAlpha = 1;
    if (label === undefined) return;
    const title = `${label}  ${makeLegible(lane.title)}`;
    const { width } = ctx.measureText(title);
    const fitsLeft = width + 8 <= left;
    const fitsRight = right + width + 8 <= ctx.canvas.width / devicePixelRatio;
    const x = fitsLeft ? left - 6 - width : fitsRight ? right + 6 : Math.max(2, left - 14);
    this.#write(ctx, 'ink', fitsLeft || fitsRight ? title : label, x, top + height / 2);
  }

  #fill(
    ctx: CanvasRenderingContext2D,
    color: string,
    x: number,
    y: number,
    width: number,
    height: number,
  ): void {
    ctx.fillStyle = this.#palette.getColor(color);
    ctx.fillRect(x, y, width, height);
  }

  #write(ctx: CanvasRenderingContext2D, color: string, text: string, x: number, y: number): void {
    ctx.fillStyle = this.#palette.getColor(color);
    ctx.fillText(text, x, y);
  }
}

type Scale = (ms: number) => number;

function createScale({ from, to }: TimeRange, width: number): Scale {
  return (ms) => ((ms - from) / (to - from)) * width;
}

function getMarkColor(kind: Step['kind']): string {
  return kind === 'fault' ? 'warning' : 'bad';
}
