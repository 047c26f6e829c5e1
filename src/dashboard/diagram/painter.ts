import { getKindCode, NONE } from '../../explore/recorded/event-log.ts';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { lowerBound } from '../../lib/lower-bound.ts';
import type { View } from '../band/view.ts';
import { listAxisTicks } from '../band/view.ts';
import type { Branch } from '../branches/branch.ts';
import type { Palette } from '../style/palette.ts';
import { nodeColour } from '../style/palette.ts';
import { FAMILIES, familyOf } from './families.ts';
import type { Stretch } from './lifelines.ts';
import { Raster, rasterColour } from './raster.ts';
import type { SpanIndex } from './span-index.ts';

/** Units: pixels. */
export const LEFT_MARGIN = 46;
export const RIGHT_MARGIN = 10;
const TOP_MARGIN = 12;
const BOTTOM_MARGIN = 22;

/** Up to MAX_ARROWS packets are drawn as arrows, and up to MAX_LINES as plain lines. More are drawn by a `Raster`. */
const MAX_ARROWS = 420;
const MAX_LINES = 1500;
/** Maximum number of packets that the raster samples. It uses fewer during a pan or zoom. */
const MAX_SAMPLE = 16_384;
const MIN_SAMPLE = 512;
/** Time budget for the raster during a pan or zoom. */
const MAX_RASTER_MS = 4;
const MAX_MARKS = 1500;

const SENT = getKindCode('sent');
const DROPPED = getKindCode('dropped');
const LOST = FAMILIES.indexOf('lost');
/** The opacity of each family. Gossip and lost messages are frequent, so they are fainter than operations and repair. */
const OPACITY = FAMILIES.map((name) => (name === 'members' ? 0.2 : name === 'lost' ? 0.4 : 0.9));

/** The content of the diagram. */
export interface DiagramContent {
  readonly branch: Branch;
  /** The packets that pass the filter. */
  readonly spans: SpanIndex;
  /** The indexes of the events that are drawn as marks: requests, replies and faults. */
  readonly marks: Int32Array;
  readonly lifelines: readonly Stretch[];
  readonly view: View;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** The indexes of the events in the story. */
  readonly storyEvents: ReadonlySet<number>;
  /** The event that sent the packet on which the user has clicked. */
  readonly picked: number | undefined;
  /** Whether the picture is moving, so that speed matters more than detail. */
  readonly isMoving: boolean;
}

/** Draws a space–time diagram: a line for each node, with time from left to right. */
export class Painter {
  readonly #palette: Palette;
  readonly #raster = new Raster();
  readonly #layer = document.createElement('canvas');
  /** Cache key: the layer is reused while this is unchanged. */
  #layerContent:
    | (Pick<DiagramContent, 'spans' | 'view' | 'width' | 'height'> & {
        readonly stride: number;
        readonly theme: string;
      })
    | undefined;
  #sampleLimit = 4096;

  constructor(palette: Palette) {
    this.#palette = palette;
  }

  paint(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    this.#paintAxis(pen, drawn);
    this.#paintLifelines(pen, drawn);
    this.#paintPackets(pen, drawn);
    this.#paintMarks(pen, drawn);
    this.#paintStory(pen, drawn);
    this.#paintTime(pen, drawn);
  }

  #paintAxis(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    const { view, height, branch } = drawn;
    pen.font = '11px Inter, sans-serif';
    pen.textAlign = 'center';
    pen.fillStyle = this.#palette.of('muted');
    pen.strokeStyle = this.#palette.of('line');
    pen.lineWidth = 1;
    pen.beginPath();
    for (const tick of listAxisTicks(view, Math.max(2, drawn.width / 60))) {
      const x = Math.round(xOf(tick, drawn)) + 0.5; // Align to the pixel centre, so that a one-pixel line is sharp.
      if (x < LEFT_MARGIN) continue;
      pen.moveTo(x, TOP_MARGIN);
      pen.lineTo(x, height - BOTTOM_MARGIN);
      pen.fillText(`${tick}`, x, height - 6);
    }
    pen.stroke();
    pen.textAlign = 'right';
    const { ids } = branch.timeline.rows;
    const step = Math.ceil((ids.length * 13) / Math.max(1, height - TOP_MARGIN - BOTTOM_MARGIN));
    ids.forEach((id, row) => {
      if (row % step !== 0) return;
      pen.fillStyle = this.#palette.of(nodeColour(((id - 1) % branch.playback.outcome.hosts) + 1));
      pen.fillText(getNodeName(branch.playback, id), LEFT_MARGIN - 10, yOf(row, drawn) + 4, LEFT_MARGIN - 12);
    });
  }

  #paintLifelines(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    for (const life of ['up', 'paused', 'crashed'] as const) {
      pen.strokeStyle = this.#palette.of(life === 'up' ? 'line-strong' : life === 'paused' ? 'doubt' : 'bad');
      pen.setLineDash(life === 'up' ? [] : life === 'paused' ? [6, 4] : [2, 5]);
      pen.lineWidth = life === 'up' ? 1.5 : 2;
      pen.beginPath();
      for (const stretch of drawn.lifelines) {
        if (stretch.life !== life || stretch.to < drawn.view.from || stretch.from > drawn.view.to) continue;
        const y = yOf(stretch.row, drawn);
        pen.moveTo(Math.max(LEFT_MARGIN, xOf(stretch.from, drawn)), y);
        pen.lineTo(Math.max(LEFT_MARGIN, Math.min(drawn.width, xOf(stretch.to, drawn))), y);
      }
      pen.stroke();
    }
    pen.setLineDash([]);
  }

  #paintPackets(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    const { spans, view } = drawn;
    const [first, end] = spans.sentIn(Math.floor(view.from), Math.ceil(view.to));
    pen.save();
    pen.beginPath();
    pen.rect(LEFT_MARGIN, 0, drawn.width - LEFT_MARGIN, drawn.height);
    pen.clip();
    if (end - first > MAX_LINES) this.#paintSample(pen, drawn, first, end);
    else this.#paintLines(pen, drawn, end - first <= MAX_ARROWS);
    pen.restore();
  }

  #paintLines(pen: CanvasRenderingContext2D, drawn: DiagramContent, hasArrows: boolean): void {
    const { log } = drawn.branch.playback;
    const groups: number[][] = FAMILIES.map(() => []);
    drawn.spans.visit(Math.floor(drawn.view.from), Math.ceil(drawn.view.to), (nth) => {
      const sent = drawn.spans.sendEvents[nth] as number;
      groups[groupOf(log.kind, log.partner, log.message, sent)]?.push(sent);
    });
    groups.forEach((rows, group) => {
      pen.strokeStyle = this.#palette.of(`family-${FAMILIES[group]}`);
      pen.fillStyle = pen.strokeStyle;
      pen.globalAlpha = OPACITY[group] ?? 1;
      pen.lineWidth = group === 0 ? 1 : 1.4;
      pen.setLineDash(group === LOST ? [4, 4] : []);
      pen.beginPath();
      for (const sent of rows) {
        const [x1, y1, x2, y2] = lineOf(sent, drawn);
        pen.moveTo(x1, y1);
        pen.lineTo(x2, y2);
      }
      pen.stroke();
      pen.setLineDash([]);
      if (hasArrows) for (const sent of rows) paintArrowhead(pen, lineOf(sent, drawn), group === LOST);
    });
    pen.globalAlpha = 1;
  }

  /** Draws every `stride`-th packet. The same packets are chosen wherever the picture has moved. */
  #paintSample(pen: CanvasRenderingContext2D, drawn: DiagramContent, first: number, end: number): void {
    const { spans, width, height, view, isMoving } = drawn;
    const max = isMoving ? this.#sampleLimit : MAX_SAMPLE;
    const stride = 2 ** Math.ceil(Math.log2(Math.max(1, (end - first) / max)));
    /** Any colour that differs between themes can serve as the theme's cache key. */
    const theme = this.#palette.of('family-members');
    const layer = this.#layerContent;
    const isCurrent =
      layer?.spans === spans && layer.view === view && layer.width === width && layer.height === height;
    if (!isCurrent || layer.theme !== theme || layer.stride > stride) {
      const startMs = performance.now();
      this.#rasterize(drawn, Math.ceil(first / stride) * stride, end, stride);
      const tookMs = performance.now() - startMs;
      const drawnCount = (end - first) / stride;
      this.#sampleLimit = Math.max(
        MIN_SAMPLE,
        Math.min(MAX_SAMPLE, (drawnCount * MAX_RASTER_MS) / Math.max(0.2, tookMs)),
      );
      this.#layerContent = { spans, view, width, height, stride, theme };
    }
    pen.drawImage(this.#layer, 0, 0);
  }

  #rasterize(drawn: DiagramContent, first: number, end: number, stride: number): void {
    const { log } = drawn.branch.playback;
    const { spans, width, height } = drawn;
    this.#raster.clear(Math.ceil(width), Math.ceil(height));
    for (let nth = first; nth < end; nth += stride) {
      const sent = spans.sendEvents[nth] as number;
      const [x1, y1, x2, y2] = lineOf(sent, drawn);
      this.#raster.line(x1, y1, x2, y2, groupOf(log.kind, log.partner, log.message, sent));
    }
    const image = this.#raster.finish(
      FAMILIES.map((name, group) => ({
        colour: rasterColour(this.#palette.of(`family-${name}`)),
        transparency: 1 - (OPACITY[group] ?? 1),
      })),
    );
    if (image === undefined) return;
    if (this.#layer.width !== image.width || this.#layer.height !== image.height) {
      this.#layer.width = image.width;
      this.#layer.height = image.height;
    }
    this.#layer.getContext('2d')?.putImageData(image, 0, 0);
  }

  #paintMarks(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    const { marks, view, branch } = drawn;
    const { log } = branch.playback;
    const [first, end] = [
      lowerBound(marks, branch.times.before(view.from)),
      lowerBound(marks, branch.times.before(view.to + 1)),
    ];
    const stride = Math.max(1, Math.ceil((end - first) / MAX_MARKS));
    for (let nth = first; nth < end; nth += stride) {
      const at = marks[nth] as number;
      const x = xOf(branch.times.momentOf(at + 1), drawn);
      const row = branch.timeline.rows.rowOf(log.node[at] as number);
      if (row >= 0 && x >= LEFT_MARGIN)
        paintMark(pen, x, yOf(row, drawn), log.kind[at] as number, this.#palette);
    }
  }

  #paintStory(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    const { log } = drawn.branch.playback;
    pen.strokeStyle = this.#palette.of('ink');
    pen.lineWidth = 2.4;
    pen.beginPath();
    for (const at of drawn.picked === undefined ? drawn.storyEvents : [...drawn.storyEvents, drawn.picked]) {
      const tick = log.tick[at] as number;
      if (log.kind[at] !== SENT || tick > drawn.view.to || tick < drawn.view.from - 50) continue;
      const [x1, y1, x2, y2] = lineOf(at, drawn);
      pen.moveTo(Math.max(LEFT_MARGIN, x1), y1);
      pen.lineTo(Math.max(LEFT_MARGIN, x2), y2);
    }
    pen.stroke();
  }

  #paintTime(pen: CanvasRenderingContext2D, drawn: DiagramContent): void {
    const x = xOf(drawn.time, drawn);
    if (x < LEFT_MARGIN || x > drawn.width) return;
    pen.fillStyle = this.#palette.of('brass');
    pen.fillRect(x - 1, TOP_MARGIN - 8, 2, drawn.height - TOP_MARGIN - BOTTOM_MARGIN + 10);
  }
}

function xOf(tick: number, { view, width }: Pick<DiagramContent, 'view' | 'width'>): number {
  return LEFT_MARGIN + ((tick - view.from) / (view.to - view.from)) * (width - LEFT_MARGIN - RIGHT_MARGIN);
}

function yOf(row: number, { branch, height }: Pick<DiagramContent, 'branch' | 'height'>): number {
  return (
    TOP_MARGIN +
    ((row + 0.5) / Math.max(1, branch.timeline.rows.count)) * (height - TOP_MARGIN - BOTTOM_MARGIN)
  );
}

/** Computes the line of a packet. @param sent the index of the event that sent it @returns x1, y1, x2, y2 */
export function lineOf(
  sent: number,
  drawn: Pick<DiagramContent, 'branch' | 'view' | 'width' | 'height'>,
): readonly [number, number, number, number] {
  const { playback, times, timeline } = drawn.branch;
  const { log } = playback;
  const end = log.partner[sent] as number;
  const sentAt = times.momentOf(sent + 1);
  // A packet without an end was still in transit when the run ended.
  const endedAt = end === NONE ? sentAt + 1 : times.momentOf(end + 1);
  return [
    xOf(sentAt, drawn),
    yOf(timeline.rows.rowOf(log.node[sent] as number), drawn),
    xOf(endedAt, drawn),
    yOf(timeline.rows.rowOf(log.peer[sent] as number), drawn),
  ];
}

function groupOf(kind: Uint8Array, partner: Int32Array, message: Uint8Array, sent: number): number {
  const end = partner[sent] as number;
  return end !== NONE && kind[end] === DROPPED ? LOST : familyOf(message[sent] as number);
}

/** A lost packet ends in a cross instead. */
function paintArrowhead(
  pen: CanvasRenderingContext2D,
  [x1, y1, x2, y2]: readonly number[],
  isLost: boolean,
): void {
  const [ax, ay, bx, by] = [x1 ?? 0, y1 ?? 0, x2 ?? 0, y2 ?? 0];
  if (isLost) {
    pen.fillRect(bx - 1, by - 5, 2, 10);
    pen.fillRect(bx - 5, by - 1, 10, 2);
    return;
  }
  const angle = Math.atan2(by - ay, bx - ax);
  pen.beginPath();
  pen.moveTo(bx, by);
  pen.lineTo(bx - 7 * Math.cos(angle - 0.35), by - 7 * Math.sin(angle - 0.35));
  pen.lineTo(bx - 7 * Math.cos(angle + 0.35), by - 7 * Math.sin(angle + 0.35));
  pen.fill();
}

const REQUESTED = getKindCode('requested');
const REPLIED = getKindCode('replied');
const CRASHED = getKindCode('host-crashed');
/** These events are not faults. */
const BEGINS = ['host-started', 'host-resumed'].map(getKindCode);

function paintMark(
  pen: CanvasRenderingContext2D,
  x: number,
  y: number,
  kind: number,
  palette: Palette,
): void {
  pen.fillStyle = palette.of(
    kind === REQUESTED || kind === REPLIED ? 'ink' : BEGINS.includes(kind) ? 'muted' : 'bad',
  );
  pen.beginPath();
  if (kind === REQUESTED) {
    pen.moveTo(x, y - 1);
    pen.lineTo(x - 4, y - 8);
    pen.lineTo(x + 4, y - 8);
  } else if (kind === REPLIED) {
    pen.moveTo(x, y - 9);
    pen.lineTo(x - 4, y - 2);
    pen.lineTo(x + 4, y - 2);
  } else pen.arc(x, y, kind === CRASHED ? 5 : 3, 0, 2 * Math.PI);
  pen.fill();
}
