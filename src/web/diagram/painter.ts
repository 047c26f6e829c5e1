import { lowerBound } from '../../base/lib/lower-bound.ts';
import { type EventLog, getKindCode, NO_EVENT } from '../../runner/report/recording/event-log.ts';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import type { Branch } from '../branches/branch.ts';
import { listAxisTicks, type TimeRange } from '../player/time-range.ts';
import { hostColorName, type Palette } from '../style/palette.ts';
import { FAMILIES, familyIndexOf, GOSSIP_INDEX } from '../world/families.ts';
import type { PacketIndex } from '../world/packet-index.ts';
import type { LifelineSegment } from './lifelines.ts';
import { Raster, toPixelColor } from './raster.ts';

/** Margins around the plot area, in pixels. */
export const LEFT_MARGIN = 46;
export const RIGHT_MARGIN = 10;
const TOP_MARGIN = 12;
const BOTTOM_MARGIN = 22;
/** The vertical space that a node name needs. With less, only every n-th row is labeled. */
const NAME_HEIGHT_PX = 13;
const AXIS_LABEL_SPACING_PX = 60;
/** The baselines of the axis labels, above the bottom edge, and of a node name, below its lifeline. */
const BASELINE_PX = { axis: 6, name: 4 };
const NAME_GAP_PX = 10;
const PLAYHEAD_OVERHANG_PX = { top: 8, bottom: 2 };
const ARROWHEAD_LENGTH_PX = 7;
const ARROWHEAD_HALF_ANGLE = 0.35;
/** Highlighted packets sent up to this many ticks before the visible range may still reach into it. */
const HIGHLIGHT_LOOKBACK_TICKS = 50;

/**
 * Level of detail: up to `MAX_ARROWS` visible packets are drawn as arrows and up to `MAX_LINES` as plain
 * lines. Beyond that, a sample of the packets is drawn with a `Raster`.
 */
const MAX_ARROWS = 420;
const MAX_LINES = 1500;
/** Bounds on the sample size. During a pan or zoom, the size adapts to fit `MAX_RASTER_MS`. */
const MAX_SAMPLE = 16_384;
const MIN_SAMPLE = 512;
/** Time budget for the raster during a pan or zoom. */
const MAX_RASTER_MS = 4;
/** Shorter times are too imprecise to extrapolate from. */
const MIN_MEASURED_MS = 0.2;
/** With more visible marks than this, only a sample of them is drawn. */
const MAX_MARKS = 1500;

const SENT = getKindCode('sent');
const DROPPED = getKindCode('dropped');
const LOST = FAMILIES.indexOf('lost');
/**
 * Opacity by message family (subsystem). Gossip (`members`) and lost packets are numerous, so they are
 * fainter.
 */
const OPACITY = FAMILIES.map(
  (name) => ({ members: 0.2, lost: 0.4, operations: 0.9, repair: 0.9, ownership: 0.9, other: 0.9 })[name],
);

const LIFELINE_STYLES = [
  { nodeState: 'up', color: 'line-strong', dash: [], width: 1.5 },
  { nodeState: 'paused', color: 'warning', dash: [6, 4], width: 2 },
  { nodeState: 'crashed', color: 'bad', dash: [2, 5], width: 2 },
] as const;

type Line = readonly [x1: number, y1: number, x2: number, y2: number];

/** Everything needed to draw one frame of the diagram. */
export interface DiagramContent {
  readonly branch: Branch;
  /** Whether only the packets between two nodes are shown. Their gossip then need not be faint. */
  readonly isOfPair?: boolean;
  /** The packets that pass the filter. */
  readonly packetIndex: PacketIndex;
  /** The indexes of the events that are drawn as marks: requests, replies and faults. */
  readonly markedEvents: Int32Array;
  readonly lifelines: readonly LifelineSegment[];
  readonly view: TimeRange;
  readonly width: number;
  readonly height: number;
  /** The playback time, in ticks. */
  readonly time: number;
  /** The indexes of the events that explain the selected failure. Their packets are highlighted. */
  readonly storyEvents: ReadonlySet<number>;
  /** The send event of the packet that the user clicked. */
  readonly selectedSendEvent: number | undefined;
  /** True during a pan or zoom, when speed matters more than detail. */
  readonly isMoving: boolean;
}

/**
 * Draws the space-time diagram of the "messages" tab: a horizontal lifeline for each node, with time running
 * left to right, and a slanted line for each packet from its sender to its receiver.
 */
export class DiagramPainter {
  readonly #palette: Palette;
  readonly #raster = new Raster();
  /** Offscreen canvas that caches the rasterized packets. */
  readonly #layer = document.createElement('canvas');
  /** The inputs that `#layer` was drawn from. The layer is reused while they are unchanged. */
  #layerKey:
    | (Pick<DiagramContent, 'packetIndex' | 'view' | 'width' | 'height'> & {
        readonly stride: number;
        readonly theme: string;
      })
    | undefined;
  /** The sample size during a pan or zoom. It starts as a guess, and adapts to the measured speed. */
  #sampleLimit = 4096;

  constructor(palette: Palette) {
    this.#palette = palette;
  }

  paint(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    this.#paintAxis(ctx, content);
    this.#paintNodeNames(ctx, content);
    this.#paintLifelines(ctx, content);
    this.#paintPackets(ctx, content);
    this.#paintMarks(ctx, content);
    this.#paintHighlights(ctx, content);
    this.#paintPlayhead(ctx, content);
  }

  #paintAxis(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { view, height } = content;
    ctx.font = '11px Inter, sans-serif';
    ctx.textAlign = 'center';
    ctx.fillStyle = this.#palette.getColor('muted');
    ctx.strokeStyle = this.#palette.getColor('line');
    ctx.lineWidth = 1;
    ctx.beginPath();
    for (const tick of listAxisTicks(view, Math.max(2, content.width / AXIS_LABEL_SPACING_PX))) {
      // The half pixel keeps a one-pixel line sharp.
      const x = Math.round(xOf(tick, content)) + 0.5;
      if (x < LEFT_MARGIN) continue;
      ctx.moveTo(x, TOP_MARGIN);
      ctx.lineTo(x, height - BOTTOM_MARGIN);
      // The events of a tick are spread between its line and the next tick.
      ctx.fillText(`${tick}`, xOf(tick + 0.5, content), height - BASELINE_PX.axis);
    }
    ctx.stroke();
  }

  #paintNodeNames(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { height, branch } = content;
    ctx.textAlign = 'right';
    const { ids } = branch.timeline.rows;
    const rowsPerName = Math.ceil(
      (ids.length * NAME_HEIGHT_PX) / Math.max(1, height - TOP_MARGIN - BOTTOM_MARGIN),
    );
    ids.forEach((id, row) => {
      if (row % rowsPerName !== 0) return;
      ctx.fillStyle = this.#palette.getColor(hostColorName(hostNumber(id, branch.playback.outcome.hosts)));
      const [rightX, baselineY] = [LEFT_MARGIN - NAME_GAP_PX, yOf(row, content) + BASELINE_PX.name];
      ctx.fillText(getNodeName(branch.playback, id), rightX, baselineY, /* maxWidth */ rightX - 2);
    });
  }

  #paintLifelines(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { view, lifelines } = content;
    for (const { nodeState, color, dash, width } of LIFELINE_STYLES) {
      ctx.strokeStyle = this.#palette.getColor(color);
      ctx.setLineDash(dash);
      ctx.lineWidth = width;
      ctx.beginPath();
      for (const segment of lifelines) {
        if (segment.nodeState !== nodeState || segment.to < view.from || segment.from > view.to) continue;
        const y = yOf(segment.row, content);
        ctx.moveTo(Math.max(LEFT_MARGIN, xOf(segment.from, content)), y);
        ctx.lineTo(Math.max(LEFT_MARGIN, Math.min(content.width, xOf(segment.to, content))), y);
      }
      ctx.stroke();
    }
    ctx.setLineDash([]);
  }

  #paintPackets(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { packetIndex, view } = content;
    const [first, end] = packetIndex.findSentRange(Math.floor(view.from), Math.ceil(view.to));
    ctx.save();
    ctx.beginPath();
    ctx.rect(LEFT_MARGIN, 0, content.width - LEFT_MARGIN, content.height);
    ctx.clip();
    if (end - first > MAX_LINES) this.#paintSample(ctx, content, first, end);
    else this.#paintLines(ctx, content, end - first <= MAX_ARROWS);
    ctx.restore();
  }

  #paintLines(ctx: CanvasRenderingContext2D, content: DiagramContent, hasArrows: boolean): void {
    const { log } = content.branch.playback;
    const sendEventsByFamily: number[][] = FAMILIES.map(() => []);
    content.packetIndex.visit(Math.floor(content.view.from), Math.ceil(content.view.to), (packet) => {
      const sendEvent = content.packetIndex.sendEvents[packet] as number;
      sendEventsByFamily[drawnFamilyOf(log, sendEvent)]?.push(sendEvent);
    });
    sendEventsByFamily.forEach((sendEvents, family) => {
      ctx.strokeStyle = this.#palette.getColor(`family-${FAMILIES[family]}`);
      ctx.fillStyle = ctx.strokeStyle;
      ctx.globalAlpha = content.isOfPair ? 1 : (OPACITY[family] ?? 1);
      ctx.lineWidth = family === GOSSIP_INDEX ? 1 : 1.4;
      ctx.setLineDash(family === LOST ? [4, 4] : []);
      ctx.beginPath();
      for (const sendEvent of sendEvents) {
        const [x1, y1, x2, y2] = lineOf(sendEvent, content);
        ctx.moveTo(x1, y1);
        ctx.lineTo(x2, y2);
      }
      ctx.stroke();
      ctx.setLineDash([]);
      const paintEnd = family === LOST ? paintCross : paintArrowhead;
      if (hasArrows) for (const sendEvent of sendEvents) paintEnd(ctx, lineOf(sendEvent, content));
    });
    ctx.globalAlpha = 1;
  }

  /**
   * Draws every `stride`-th packet. The stride is a power of two and the sample starts at a multiple of it,
   * so panning keeps the same packets and the picture does not flicker.
   */
  #paintSample(ctx: CanvasRenderingContext2D, content: DiagramContent, first: number, end: number): void {
    const { packetIndex, width, height, view, isMoving } = content;
    const sampleLimit = isMoving ? this.#sampleLimit : MAX_SAMPLE;
    const stride = 2 ** Math.ceil(Math.log2(Math.max(1, (end - first) / sampleLimit)));
    // Any color that differs between the themes identifies the current theme.
    const theme = this.#palette.getColor('family-members');
    const cached = this.#layerKey;
    const isCurrent =
      cached?.packetIndex === packetIndex &&
      cached.view === view &&
      cached.width === width &&
      cached.height === height;
    // A cached layer with a smaller stride has more detail than needed, so it is kept.
    if (!isCurrent || cached.theme !== theme || cached.stride > stride) {
      const startMs = performance.now();
      this.#rasterize(content, Math.ceil(first / stride) * stride, end, stride);
      const tookMs = performance.now() - startMs;
      const drawnCount = (end - first) / stride;
      // Choose the next sample size so that rasterizing takes about MAX_RASTER_MS.
      const affordableCount = (drawnCount * MAX_RASTER_MS) / Math.max(MIN_MEASURED_MS, tookMs);
      this.#sampleLimit = Math.max(MIN_SAMPLE, Math.min(MAX_SAMPLE, affordableCount));
      this.#layerKey = { packetIndex, view, width, height, stride, theme };
    }
    ctx.drawImage(this.#layer, 0, 0);
  }

  #rasterize(content: DiagramContent, first: number, end: number, stride: number): void {
    const { log } = content.branch.playback;
    const { packetIndex, width, height } = content;
    this.#raster.clear(Math.ceil(width), Math.ceil(height));
    for (let packet = first; packet < end; packet += stride) {
      const sendEvent = packetIndex.sendEvents[packet] as number;
      const [x1, y1, x2, y2] = lineOf(sendEvent, content);
      this.#raster.line(x1, y1, x2, y2, drawnFamilyOf(log, sendEvent));
    }
    const image = this.#raster.finish(
      FAMILIES.map((name, family) => ({
        color: toPixelColor(this.#palette.getColor(`family-${name}`)),
        transparency: 1 - (OPACITY[family] ?? 1),
      })),
    );
    if (image === undefined) return;
    if (this.#layer.width !== image.width || this.#layer.height !== image.height) {
      this.#layer.width = image.width;
      this.#layer.height = image.height;
    }
    this.#layer.getContext('2d')?.putImageData(image, 0, 0);
  }

  #paintMarks(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { markedEvents, view, branch } = content;
    const { log } = branch.playback;
    const first = lowerBound(markedEvents, branch.times.countBefore(view.from));
    const end = lowerBound(markedEvents, branch.times.countBefore(view.to + 1));
    const stride = Math.max(1, Math.ceil((end - first) / MAX_MARKS));
    for (let markIndex = first; markIndex < end; markIndex += stride) {
      const eventIndex = markedEvents[markIndex] as number;
      const x = xOf(branch.times.timeAfter(eventIndex), content);
      const row = branch.timeline.rows.rowOf(log.node[eventIndex] as number);
      if (row >= 0 && x >= LEFT_MARGIN)
        paintMark(ctx, x, yOf(row, content), log.kind[eventIndex] as number, this.#palette);
    }
  }

  /** Highlights the packets that explain the selected failure, and the packet that the user clicked. */
  #paintHighlights(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const { log } = content.branch.playback;
    ctx.strokeStyle = this.#palette.getColor('ink');
    ctx.lineWidth = 2.4;
    const { storyEvents, selectedSendEvent } = content;
    for (const eventIndex of selectedSendEvent === undefined
      ? storyEvents
      : [...storyEvents, selectedSendEvent]) {
      const tick = log.tick[eventIndex] as number;
      const isVisible = tick <= content.view.to && tick >= content.view.from - HIGHLIGHT_LOOKBACK_TICKS;
      if (log.kind[eventIndex] !== SENT || !isVisible) continue;
      const [x1, y1, x2, y2] = lineOf(eventIndex, content);
      if (x2 < LEFT_MARGIN) continue;
      ctx.setLineDash(drawnFamilyOf(log, eventIndex) === LOST ? [4, 4] : []);
      ctx.beginPath();
      ctx.moveTo(Math.max(LEFT_MARGIN, x1), y1);
      ctx.lineTo(x2, y2);
      ctx.stroke();
    }
    ctx.setLineDash([]);
  }

  #paintPlayhead(ctx: CanvasRenderingContext2D, content: DiagramContent): void {
    const x = xOf(content.time, content);
    if (x < LEFT_MARGIN || x > content.width) return;
    ctx.fillStyle = this.#palette.getColor('accent');
    const { top, bottom } = PLAYHEAD_OVERHANG_PX;
    ctx.fillRect(x - 1, TOP_MARGIN - top, 2, content.height - TOP_MARGIN - BOTTOM_MARGIN + top + bottom);
  }
}

function xOf(tick: number, { view, width }: DiagramContent): number {
  return LEFT_MARGIN + ((tick - view.from) / (view.to - view.from)) * (width - LEFT_MARGIN - RIGHT_MARGIN);
}

export function xToTick(x: number, { view, width }: DiagramContent): number {
  return view.from + ((x - LEFT_MARGIN) / (width - LEFT_MARGIN - RIGHT_MARGIN)) * (view.to - view.from);
}

function yOf(row: number, { branch, height }: DiagramContent): number {
  const plotHeight = height - TOP_MARGIN - BOTTOM_MARGIN;
  return TOP_MARGIN + ((row + 0.5) / Math.max(1, branch.timeline.rows.count)) * plotHeight;
}

/** Returns a packet's line in canvas coordinates, given the index of its send event. */
export function lineOf(sendEvent: number, content: DiagramContent): Line {
  const { playback, times, timeline } = content.branch;
  const { log } = playback;
  // The `partner` of a send is the packet's delivery or drop. It has none if the run ended first.
  const endEvent = log.partner[sendEvent] as number;
  const startTime = times.timeAfter(sendEvent);
  const endTime = endEvent === NO_EVENT ? startTime + 1 : times.timeAfter(endEvent);
  return [
    xOf(startTime, content),
    yOf(timeline.rows.rowOf(log.node[sendEvent] as number), content),
    xOf(endTime, content),
    yOf(timeline.rows.rowOf(log.peer[sendEvent] as number), content),
  ];
}

/** Returns the index of the family that a packet is drawn as: `lost` if it was dropped, otherwise that of its message. */
function drawnFamilyOf({ kind, partner, message }: EventLog, sendEvent: number): number {
  const endEvent = partner[sendEvent] as number;
  return endEvent !== NO_EVENT && kind[endEvent] === DROPPED
    ? LOST
    : familyIndexOf(message[sendEvent] as number);
}

/** Draws a cross at the end of a lost packet's line. */
function paintCross(ctx: CanvasRenderingContext2D, [, , x, y]: Line): void {
  ctx.fillRect(x - 1, y - 5, 2, 10);
  ctx.fillRect(x - 5, y - 1, 10, 2);
}

function paintArrowhead(ctx: CanvasRenderingContext2D, [x1, y1, x2, y2]: Line): void {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  ctx.beginPath();
  ctx.moveTo(x2, y2);
  for (const sideAngle of [angle - ARROWHEAD_HALF_ANGLE, angle + ARROWHEAD_HALF_ANGLE])
    ctx.lineTo(
      x2 - ARROWHEAD_LENGTH_PX * Math.cos(sideAngle),
      y2 - ARROWHEAD_LENGTH_PX * Math.sin(sideAngle),
    );
  ctx.fill();
}

const REQUESTED = getKindCode('requested');
const REPLIED = getKindCode('replied');
const CRASHED = getKindCode('host-crashed');
const START_KINDS = ['host-started', 'host-resumed'].map(getKindCode);

/** Draws a downward triangle for a request, an upward triangle for a reply, and a dot for a host event. */
function paintMark(
  ctx: CanvasRenderingContext2D,
  x: number,
  y: number,
  kind: number,
  palette: Palette,
): void {
  const dotColor = START_KINDS.includes(kind) ? 'muted' : 'bad';
  ctx.fillStyle = palette.getColor(kind === REQUESTED || kind === REPLIED ? 'ink' : dotColor);
  ctx.beginPath();
  if (kind === REQUESTED) {
    ctx.moveTo(x, y - 1);
    ctx.lineTo(x - 4, y - 8);
    ctx.lineTo(x + 4, y - 8);
  } else if (kind === REPLIED) {
    ctx.moveTo(x, y - 9);
    ctx.lineTo(x - 4, y - 2);
    ctx.lineTo(x + 4, y - 2);
  } else ctx.arc(x, y, kind === CRASHED ? 5 : 3, 0, 2 * Math.PI);
  ctx.fill();
}
