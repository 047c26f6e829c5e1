<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { bandHeight, paintBand } from '../band/band-painter.ts';
import { Palette } from '../style/palette.ts';
import type { Size } from '../style/use-canvas.ts';
import { useCanvas } from '../style/use-canvas.ts';
import type { Fault } from './faults.ts';
import { chooseScale, listStretches } from './faults.ts';

const props = defineProps<{
  faults: readonly Fault[];
  /** Seconds since 1970. */
  now: number;
}>();

const palette = new Palette();
const canvas = ref<HTMLCanvasElement>();

const scale = computed(() => chooseScale(props.faults, props.now));
const stretches = computed(() => listStretches(props.faults, props.now, scale.value.span));
const summary = computed(() =>
  props.faults.length === 0
    ? 'No fault in the last hour'
    : `Faults of the last hour: ${listStretches(props.faults, props.now)
        .map(({ text }) => text)
        .join(', ')}`,
);

/** `14:05`. @param time in seconds since 1970 */
function formatMinute(time: number): string {
  return new Date(time * 1_000).toTimeString().slice(0, 5);
}

function paint(pen: CanvasRenderingContext2D, { width, height }: Size) {
  const { span, labelInterval } = scale.value;
  const view = { from: props.now - span, to: props.now };
  const firstLabel = Math.ceil(view.from / labelInterval) * labelInterval;
  const axisLabels = Array.from({ length: span / labelInterval }, (_, nth) => {
    const time = firstLabel + nth * labelInterval;
    return { tick: time, text: formatMinute(time) };
  });
  paintBand(
    pen,
    {
      width,
      height,
      view,
      time: props.now,
      axisLabels,
      faults: stretches.value,
      bars: [],
      changedRequests: new Set(),
    },
    palette,
  );
}

watch([() => props.now, stretches], useCanvas(canvas, paint).repaint);
</script>

<template>
  <canvas ref="canvas" role="img" :aria-label="summary" :style="{ height: `${bandHeight(1)}px` }" data-hour></canvas>
</template>

<style scoped>
canvas { display: block; width: 100%; }
</style>
