<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import type { OperationBar } from '../../explore/recorded/playback.ts';
import type { Branch } from '../branches/branch.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import { Palette } from '../style/palette.ts';
import { useCanvas } from '../style/use-canvas.ts';
import { bandHeight, barAt, joinSimultaneous, LANE_COUNT, paintBand } from './band-painter.ts';
import { faultStretches } from './fault-stretches.ts';
import { markViolations, placeBars } from './place-bars.ts';
import { useTimeZoom } from './use-time-zoom.ts';
import { listAxisTicks } from './view.ts';

const props = defineProps<{
  branch: Branch;
  /** Request numbers of the operations whose result differs in the compared run. */
  changed: ReadonlySet<number>;
  /** Drawn below another band, with fewer lanes. */
  isSecond?: boolean;
}>();
const emit = defineEmits<{ operation: [bar: OperationBar] }>();

const player = usePlayer();
const palette = new Palette();
const canvas = ref<HTMLCanvasElement>();
const { size, repaint } = useCanvas(canvas, paint);
const width = computed(() => Math.max(1, size.value.width));
const lanes = computed(() => (props.isSecond ? 1 : LANE_COUNT));
const height = computed(() => bandHeight(lanes.value));
const faults = computed(() => faultStretches(props.branch.playback));
const operations = shallowRef<readonly OperationBar[]>([]);
watch(
  () => props.branch,
  async (branch) => {
    operations.value = branch.playback.operations;
    const { findings } = await player.runSource.ask('findings', branch.run);
    if (props.branch === branch) operations.value = markViolations(branch.playback.operations, findings);
  },
  { immediate: true },
);
const bars = computed(() =>
  placeBars(operations.value, player.view.value, { width: width.value, lanes: lanes.value }),
);
const pointed = ref<{ readonly x: number; readonly words: string }>();

function paint(pen: CanvasRenderingContext2D) {
  const [view, time] = [player.view.value, player.time.value];
  const axisLabels = listAxisTicks(view, Math.max(2, width.value / 80)).map((tick) => ({
    tick,
    text: `${tick}`,
  }));
  paintBand(
    pen,
    {
      width: width.value,
      height: height.value,
      view,
      time,
      axisLabels,
      faults: faults.value,
      bars: bars.value,
      changedRequests: props.changed,
    },
    palette,
  );
}
watch([bars, faults, player.time, () => props.changed], repaint);

const AXIS_HEIGHT_PX = 20;
/** Dragging on the axis seeks. When fully zoomed out, dragging anywhere seeks. */
const isScrub = (y: number) => !player.isZoomed || y > height.value - AXIS_HEIGHT_PX;
useTimeZoom(player, canvas, { left: 0, right: 0, isFree: ({ offsetY }) => !isScrub(offsetY) });

const tickAt = (x: number) => {
  const { from, to } = player.view.value;
  return from + (x / width.value) * (to - from);
};

let pressed: { readonly x: number; isMoved: boolean; readonly isScrub: boolean } | undefined;
/** Pointer movement below this distance counts as a click, not a drag. */
const MAX_CLICK_MOVE_PX = 4;

function press(event: PointerEvent) {
  if (event.button !== 0) return;
  pressed = { x: event.offsetX, isMoved: false, isScrub: isScrub(event.offsetY) };
  if (pressed.isScrub) canvas.value?.setPointerCapture(event.pointerId);
}

function move(event: PointerEvent) {
  if (pressed !== undefined) {
    pressed.isMoved ||= Math.abs(event.offsetX - pressed.x) > MAX_CLICK_MOVE_PX;
    if (pressed.isMoved && pressed.isScrub) go(tickAt(event.offsetX));
  }
  const bar = barAt(bars.value, event.offsetX, event.offsetY)?.bar;
  // A signal has no duration, so the pointer need only be near a fault.
  const [left, right] = [
    tickAt(event.offsetX - MAX_CLICK_MOVE_PX),
    tickAt(event.offsetX + MAX_CLICK_MOVE_PX),
  ];
  const fault = joinSimultaneous(faults.value.filter(({ from, to }) => right >= from && left <= to)).at(-1);
  const words =
    bar === undefined
      ? fault && `tick ${fault.from}: ${fault.text}`
      : `tick ${bar.from}: ${bar.text}: ${bar.result}`;
  pointed.value = words === undefined || pressed?.isMoved ? undefined : { x: event.offsetX, words };
}

function release(event: PointerEvent) {
  const lastPress = pressed;
  pressed = undefined;
  if (lastPress === undefined || lastPress.isMoved) return;
  const found = barAt(bars.value, event.offsetX, event.offsetY);
  if (found === undefined) go(tickAt(event.offsetX));
  else emit('operation', found.bar);
}

function go(tick: number) {
  player.isPlaying.value = false;
  player.goTo(tick);
}
</script>

<template>
  <div class="band" :style="{ height: `${height}px` }">
    <canvas
      ref="canvas" aria-hidden="true" data-band
      @pointerdown="press" @pointermove="move" @pointerup="release" @pointercancel="pressed = undefined" @pointerleave="pointed = undefined"
    ></canvas>
    <p v-if="pointed" class="tip small" aria-hidden="true" :style="{ left: `${Math.min(pointed.x, width - 240)}px` }"><LegibleText :text="pointed.words" /></p>
  </div>
</template>

<style scoped>
.band { position: relative; min-width: 0; }
canvas { position: absolute; inset: 0; width: 100%; height: 100%; cursor: pointer; touch-action: pan-y; }
.tip { position: absolute; top: 100%; z-index: 8; max-width: 30rem; padding: 0.2rem 0.6rem; border-radius: 7px; background: var(--ink); color: var(--ground); pointer-events: none; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
</style>
