/** Paints a cluster against time. From the top: the faults, the latency of each operation, and a lane for each host. */

import { listAxisTicks, type TimeRange } from '../../../web/player/time-range.ts';
import { Palette } from '../../../web/style/palette.ts';
import type { HostCondition } from '../../services/explain/trail/periods.ts';
import type { FileFate } from '../../services/explain/trail/sighting.ts';
import type { ClusterRun } from '../../services/recording/cluster-run.ts';

/** The width of the names to the left of the time axis. */
export const LABEL_WIDTH = 84;
const FAULTS_HEIGHT = 22;
const PLOT_HEIGHT = 104;
const LANE_HEIGHT = 30;
const LANES_TOP = FAULTS_HEIGHT + PLOT_HEIGHT + 10;
const AXIS_HEIGHT = 20;
/** The mark of a file stands beside that of a message of the same moment. */
const MARK_OFFSET = 12;
const PIXELS_PER_AXIS_LABEL = 110;

export const CONDITIONS: Readonly<Record<HostCondition, { readonly word: string; readonly color: string }>> =
  {
    leading: { word: 'leads', color: 'good' },
    crashed: { word: 'no power', color: 'bad' },
    stopped: { word: 'no process', color: 'node-3' },
    paused: { word: 'paused', color: 'node-7' },
    stalled: { word: 'disk stalled', color: 'warning' },
    'cut-off': { word: 'cut off', color: 'node-5' },
    delayed: { word: 'stall or hold', color: 'node-2' },
    impaired: { word: 'other fault', color: 'node-1' },
  };
export const OUTCOME_COLORS = { ok: 'node-0', failed: 'bad', unknown: 'warning' } as const;
const FATE_MARKS: Readonly<Record<FileFate, string>> = {
  written: '□',
  'sync-began': '',
  synced: '■',
  stored: '■',
  renamed: '',
  dropped: '✕',
  restored: '■',
  truncated: '✕',
  replaced: '✕',
  deleted: '✕',
};

interface Frame {
  readonly ctx: CanvasRenderingContext2D;
  readonly width: number;
  readonly toX: (tick: number) => number;
}

export class ClusterPainter {
  readonly height: number;
  readonly #cluster: ClusterRun;
  readonly #palette = new Palette();
  /** The latency axis is logarithmic, from 1 ms to this power of ten. */
  readonly #decades: number;

  constructor(cluster: ClusterRun) {
    this.#cluster = cluster;
    this.height = LANES_TOP + cluster.servers.length * LANE_HEIGHT + AXIS_HEIGHT;
    this.#decades = Math.ceil(
      Math.log10(cluster.operations.reduce((max, [, latency]) => Math.max(max, latency), 10)),
    );
  }

  paint(ctx: CanvasRenderingContext2D, width: number, range: TimeRange, moment: number): void {
    const toX = (tick: number): number =>
      LABEL_WIDTH + ((tick - range.from) / (range.to - range.from)) * (width - LABEL_WIDTH);
    const frame = { ctx, width, toX };
    ctx.font = `12px ${this.#palette.getColor('sans')}`;
    ctx.textBaseline = 'middle';
    this.#paintAxes(frame, range);
    ctx.save();
    ctx.beginPath();
    ctx.rect(LABEL_WIDTH, 0, width, this.height);
    ctx.clip();
    this.#paintPeriods(frame);
    for (const [start, latency, outcome] of this.#cluster.operations)
      this.#fill(ctx, OUTCOME_COLORS[outcome], 1, [toX(start) - 1.5, this.#toLatencyY(latency) - 1.5, 3, 3]);
    this.#fill(ctx, 'accent', 1, [toX(moment), 0, 1, this.height - AXIS_HEIGHT]);
    this.#paintTrail(frame);
    ctx.restore();
  }

  #paintAxes({ ctx, width, toX }: Frame, range: TimeRange): void {
    const { servers, hostNames } = this.#cluster;
    const label = (text: string, y: number, color: string): void => {
      ctx.fillStyle = this.#palette.getColor(color);
      ctx.fillText(text, LABEL_WIDTH - 8, y, LABEL_WIDTH - 8);
    };
    ctx.textAlign = 'right';
    label('faults', FAULTS_HEIGHT / 2, 'muted');
    for (let decade = 0; decade <= this.#decades; decade += 1) {
      const y = this.#toLatencyY(10 ** decade);
      label(`${10 ** decade} ms`, y, 'muted');
      this.#fill(ctx, 'line', 1, [LABEL_WIDTH, y, width, 1]);
    }
    for (const host of servers) {
      label(hostNames[host - 1] ?? '', this.#toLaneY(host), 'ink');
      this.#fill(ctx, 'line', 0.5, [LABEL_WIDTH, this.#toLaneY(host) - 12, width, 24]);
    }
    ctx.textAlign = 'left';
    for (const tick of listAxisTicks(range, Math.max(1, width / PIXELS_PER_AXIS_LABEL))) {
      this.#fill(ctx, 'muted', 1, [toX(tick), this.height - AXIS_HEIGHT, 1, 5]);
      ctx.fillText(`${tick} ms`, toX(tick) + 3, this.height - 8);
    }
  }

  #paintPeriods({ ctx, width, toX }: Frame): void {
    const { periods, servers, finalReadsFrom } = this.#cluster;
    const paintBar = (color: string, box: Box): void => {
      this.#fill(ctx, 'stage', 1, box);
      this.#fill(ctx, color, 0.45, box);
    };
    const labels: { word: string; color: string; x: number; endX: number }[] = [];
    const paintFault = (word: string, color: string, x: number, barWidth: number): void => {
      paintBar(color, [x, 1, barWidth, FAULTS_HEIGHT - 2]);
      const endX = x + ctx.measureText(word).width + 8;
      if (endX < x + barWidth && labels.every((other) => other.endX <= x || other.x >= endX))
        labels.push({ word, color, x, endX });
    };
    const toSpan = (from: number, to: number): readonly [x: number, width: number] => {
      const x = Math.max(LABEL_WIDTH - 2, toX(from));
      return [x, Math.max(2, Math.min(width, toX(to)) - x)];
    };
    for (const { condition, hosts, from, to } of periods) {
      const { word, color } = CONDITIONS[condition];
      const [x, barWidth] = toSpan(from, to);
      const lanes = hosts.filter((host) => servers.includes(host)).map((host) => this.#toLaneY(host));
      if (condition === 'leading') {
        for (const y of lanes) this.#fill(ctx, color, 1, [x, y - 13, barWidth, 4]);
        continue;
      }
      paintFault(word, color, x, barWidth);
      this.#fill(ctx, color, 0.12, [x, FAULTS_HEIGHT, barWidth, PLOT_HEIGHT]);
      for (const y of lanes) paintBar(color, [x, y - 9, barWidth, 21]);
    }
    if (finalReadsFrom !== undefined)
      paintFault('final reads', 'line-strong', ...toSpan(finalReadsFrom, Infinity));
    // Faults overlap, so the labels come last, each on its own color.
    for (const { word, color, x, endX } of labels) {
      paintBar(color, [x, 1, endX - x, FAULTS_HEIGHT - 2]);
      ctx.fillStyle = this.#palette.getColor('ink');
      ctx.fillText(word, x + 4, FAULTS_HEIGHT / 2);
    }
  }

  /** A message that is never received ends halfway. */
  #paintTrail({ ctx, toX }: Frame): void {
    const { trail, servers } = this.#cluster;
    ctx.fillStyle = this.#palette.getColor('ink');
    ctx.strokeStyle = ctx.fillStyle;
    ctx.font = `bold 15px ${this.#palette.getColor('sans')}`;
    ctx.textAlign = 'center';
    for (const sighting of trail) {
      const [x, y] = [toX(sighting.tick), this.#toLaneY(sighting.host)];
      if (sighting.kind !== 'sent') ctx.fillText(FATE_MARKS[sighting.kind], x + MARK_OFFSET, y);
      else if (servers.includes(sighting.to)) {
        const { received, to } = sighting;
        const [endX, endY] = received
          ? [toX(received.tick), this.#toLaneY(to)]
          : [x + 14, (y + this.#toLaneY(to)) / 2];
        ctx.setLineDash(received ? [] : [3, 3]);
        ctx.beginPath();
        ctx.moveTo(x, y);
        ctx.lineTo(endX, endY);
        ctx.stroke();
        if (received) ctx.fillText('●', endX, endY);
      }
    }
  }

  /** A client has no lane, and lies just above the first. */
  #toLaneY(host: number): number {
    return LANES_TOP + (this.#cluster.servers.indexOf(host) + 0.5) * LANE_HEIGHT;
  }

  #toLatencyY(latency: number): number {
    return (
      FAULTS_HEIGHT +
      PLOT_HEIGHT -
      4 -
      (Math.log10(Math.max(1, latency)) / this.#decades) * (PLOT_HEIGHT - 14)
    );
  }

  #fill(ctx: CanvasRenderingContext2D, color: string, opacity: number, box: Box): void {
    ctx.fillStyle = this.#palette.getColor(color);
    ctx.globalAlpha = opacity;
    ctx.fillRect(...box);
    ctx.globalAlpha = 1;
  }
}

type Box = readonly [x: number, y: number, width: number, height: number];
