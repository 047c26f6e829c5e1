<script setup lang="ts">
// A read-only timeline of the live cluster's faults, ending at the current time and covering up to one hour.

import { computed, ref, watch } from 'vue';
import { getBandHeight, paintBand } from '../../web/band/band-painter.ts';
import { Palette } from '../../web/style/palette.ts';
import { type Size, useCanvas } from '../../web/style/use-canvas.ts';
import { chooseScale, listIntervals } from './fault-timeline.ts';
import type { Fault } from './faults.ts';

const props = defineProps<{
  faults: readonly Fault[];
  /** The current Unix time in seconds. */
  now: number;
}>();

const palette = new Palette();
const canvas = ref<HTMLCanvasElement>();

const scale = computed(() => chooseScale(props.faults, props.now));
const intervals = computed(() => listIntervals(props.faults, props.now, scale.value.span));
/** The text alternative for screen readers. */
const summary = computed(() =>
  props.faults.length === 0
    ? 'The controller has seen no fault in the last hour'
    : `Faults of the last hour: ${listIntervals(props.faults, props.now)
        .map(({ text }) => text)
        .join(', ')}`,
);

/** Formats Unix time in seconds as a local time of day, such as `14:05`. */
function formatMinute(time: number): string {
  return new Date(time * 1_000).toTimeString().slice(0, 'hh:mm'.length);
}

function paint(ctx: CanvasRenderingContext2D, { width, height }: Size) {
  const { span, labelInterval } = scale.value;
  const view = { from: props.now - span, to: props.now };
  const firstLabel = Math.ceil(view.from / labelInterval) * labelInterval;
  const axisLabels = Array.from({ length: span / labelInterval }, (_, index) => {
    const time = firstLabel + index * labelInterval;
    return { tick: time, text: formatMinute(time) };
  });
  const faults = intervals.value;
  const frame = { width, height, view, time: props.now, axisLabels, faults };
  paintBand(ctx, { ...frame, bars: [], changedRequests: new Set() }, palette);
}

const { repaint } = useCanvas(canvas, paint);
watch([() => props.now, intervals], repaint);
</script>

<template>
  <canvas
    ref="canvas" role="img" :aria-label="summary" :style="{ height: `${getBandHeight(1)}px` }"
    data-hour
  ></canvas>
</template>

<style scoped>
canvas { display: block; width: 100%; }
</style>
