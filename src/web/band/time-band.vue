<script setup lang="ts">
// The band: an interactive timeline of one run, showing its faults and client operations. Click or drag to
// seek, and hover for a tooltip.

import { computed, ref, watch } from 'vue';
import type { OperationBar } from '../../runner/report/recording/playback.ts';
import type { Branch } from '../branches/branch.ts';
import { isAboutOperation, markViolations } from '../findings/finding-events.ts';
import { usePlayer } from '../player/player.ts';
import { listAxisTicks, type TimeRange } from '../player/time-range.ts';
import LegibleText from '../style/legible-text.vue';
import { Palette } from '../style/palette.ts';
import { useCanvas } from '../style/use-canvas.ts';
import { listFaultIntervals } from '../world/fault-intervals.ts';
import { findBarAt, getBandHeight, joinSimultaneous, LANE_COUNT, paintBand } from './band-painter.ts';
import { placeBars } from './place-bars.ts';
import { useTimeZoom } from './use-time-zoom.ts';

const props = defineProps<{
  /** The run to draw: the original, or a rerun with changes. */
  branch: Branch;
  /** The parent of the current fork gets a single lane. */
  isParent?: boolean;
}>();

const AXIS_LABEL_SPACING_PX = 80;
/** The room that a tooltip needs; near the right edge it is shifted left. */
const TOOLTIP_WIDTH_PX = 240;
/** The height of the strip along the axis in which dragging always seeks. */
const SCRUB_HEIGHT_PX = 20;
/** Pointer movement below this distance counts as a click, not a drag. */
const MAX_CLICK_MOVE_PX = 4;
/** Lets the pointer hit faults of zero length, such as a SIGTERM sent to a process. */
const HOVER_TOLERANCE_PX = 4;
const PRIMARY_BUTTON = 0;

const player = usePlayer();
const palette = new Palette();
const canvas = ref<HTMLCanvasElement>();
const { size, repaint } = useCanvas(canvas, paint);
const width = computed(() => Math.max(1, size.value.width));
const laneCount = computed(() => (props.isParent ? 1 : LANE_COUNT));
const stabilizations = computed(() => props.branch.playback.stabilizations);
const height = computed(() => getBandHeight(laneCount.value + (stabilizations.value.length > 0 ? 1 : 0)));
const faults = computed(() => listFaultIntervals(props.branch.playback));
const operations = computed(() => markViolations(props.branch.playback.operations, props.branch.findings));
const changedRequests = computed(() => {
  const changed = player.comparison.value?.changed ?? [];
  return new Set(changed.flatMap(({ before, after }) => (props.isParent ? before : after)?.request ?? []));
});
const bars = computed(() =>
  placeBars(operations.value, player.visibleRange.value, {
    timelineWidth: width.value,
    laneCount: laneCount.value,
  }),
);
const tooltip = ref<{ readonly x: number; readonly text: string }>();

function paint(ctx: CanvasRenderingContext2D) {
  const view = player.visibleRange.value;
  const axisTicks = listAxisTicks(view, Math.max(2, width.value / AXIS_LABEL_SPACING_PX));
  const frame = {
    width: width.value,
    height: height.value,
    view,
    time: player.time.value,
    axisLabels: axisTicks.map((tick) => ({ tick, text: `${tick}` })),
    faults: faults.value,
    bars: bars.value,
    stabilizations: stabilizations.value,
    changedRequests: changedRequests.value,
  };
  paintBand(ctx, frame, palette);
}
// A change of the view or the size also recomputes `bars`, so it needs no entry here.
watch([bars, faults, player.time, changedRequests], repaint);

/** Dragging seeks instead of panning on the axis, and anywhere when fully zoomed out. */
const isScrubArea = (y: number) => !player.isZoomed || y > height.value - SCRUB_HEIGHT_PX;
useTimeZoom(player, canvas, { left: 0, right: 0, canStartDrag: ({ offsetY }) => !isScrubArea(offsetY) });

const tickAt = (x: number) => {
  const { from, to } = player.visibleRange.value;
  return from + (x / width.value) * (to - from);
};

/** The pointer press in progress. It becomes a drag once it has moved, and otherwise ends as a click. */
let activePress: { readonly x: number; hasMoved: boolean; readonly isScrub: boolean } | undefined;

function handlePointerDown(event: PointerEvent) {
  if (event.button !== PRIMARY_BUTTON) return;
  activePress = { x: event.offsetX, hasMoved: false, isScrub: isScrubArea(event.offsetY) };
  if (activePress.isScrub) canvas.value?.setPointerCapture(event.pointerId);
}

function handlePointerMove(event: PointerEvent) {
  if (activePress !== undefined) {
    activePress.hasMoved ||= Math.abs(event.offsetX - activePress.x) > MAX_CLICK_MOVE_PX;
    if (activePress.hasMoved && activePress.isScrub) player.pauseAt(tickAt(event.offsetX));
  }
  const text = activePress?.hasMoved ? undefined : describePoint(event.offsetX, event.offsetY);
  tooltip.value = text === undefined ? undefined : { x: event.offsetX, text };
}

/** Returns the tooltip for the operation or stabilization at a point, or else for the latest fault there. */
function describePoint(x: number, y: number): string | undefined {
  const operation = findBarAt(bars.value, x, y)?.operation;
  if (operation !== undefined) return `tick ${operation.from}: ${operation.text} ${operation.result}`;
  const [minTick, maxTick] = [tickAt(x - HOVER_TOLERANCE_PX), tickAt(x + HOVER_TOLERANCE_PX)];
  const isNear = ({ from, to }: TimeRange): boolean => maxTick >= from && minTick <= to;
  const stabilization = y > height.value / 2 ? stabilizations.value.find(isNear) : undefined;
  const period = stabilization ?? joinSimultaneous(faults.value.filter(isNear)).at(-1);
  return period && `tick ${period.from}: ${period.text}`;
}

function handlePointerUp(event: PointerEvent) {
  const lastPress = activePress;
  activePress = undefined;
  if (lastPress === undefined || lastPress.hasMoved) return;
  const clickedBar = findBarAt(bars.value, event.offsetX, event.offsetY);
  if (clickedBar === undefined) player.pauseAt(tickAt(event.offsetX));
  else selectOperation(clickedBar.operation);
}

/** Selects the failure that belongs to the operation, if there is one. Otherwise seeks to the operation. */
function selectOperation(operation: OperationBar) {
  const finding = props.branch.findings.find((candidate) => isAboutOperation(candidate, operation));
  if (finding !== undefined && !props.isParent) return player.selectFinding(finding);
  if (operation.key !== undefined) player.selectedKey.value = operation.key;
  player.pauseAt(props.branch.times.timeAfter(operation.requestEvent));
}
</script>

<template>
  <div class="band" :style="{ height: `${height}px` }">
    <canvas
      ref="canvas" aria-hidden="true" data-band
      @pointerdown="handlePointerDown" @pointermove="handlePointerMove" @pointerup="handlePointerUp"
      @pointercancel="activePress = undefined" @pointerleave="tooltip = undefined"
    ></canvas>
    <p
      v-if="tooltip"
      class="tip small" aria-hidden="true"
      :style="{ left: `${Math.min(tooltip.x, width - TOOLTIP_WIDTH_PX)}px` }"
    >
      <LegibleText :text="tooltip.text" />
    </p>
  </div>
</template>

<style scoped>
.band { position: relative; min-width: 0; }
canvas {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  cursor: pointer;
  touch-action: pan-y;
}
.tip {
  position: absolute;
  top: 100%;
  z-index: 8;
  max-width: 30rem;
  padding: 0.2rem 0.6rem;
  border-radius: 7px;
  background: var(--ink);
  color: var(--background);
  pointer-events: none;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
