<script setup lang="ts">
// The lanes against time. A click selects a step, or in the strip on top moves the view there.

import { computed, ref, watch } from 'vue';
import { useTimeZoom } from '../../../web/band/use-time-zoom.ts';
import { moveView } from '../../../web/player/time-range.ts';
import { makeLegible } from '../../../web/style/legible.ts';
import { useCanvas } from '../../../web/style/use-canvas.ts';
import { LanePainter, layOutLanes, OVERVIEW_HEIGHT } from './lane-painter.ts';
import { useServicesView } from './services-view.ts';

const view = useServicesView();
const painter = new LanePainter(view);
const canvas = ref<HTMLCanvasElement>();
const layout = computed(() => layOutLanes(view));
const { size, repaint } = useCanvas(canvas, (ctx, { width }) => painter.paint(ctx, width, layout.value));
watch([layout, view.visibleRange, view.selected], repaint);
useTimeZoom(view, canvas, { left: 0, right: 0, canStartDrag: ({ offsetY }) => offsetY > OVERVIEW_HEIGHT });

const label = computed(() => {
  const { from, to } = view.visibleRange.value;
  return `Requests and faults from ${Math.round(from)} to ${Math.round(to)} ms`;
});
const tip = ref('');

function findStep({ offsetX, offsetY }: MouseEvent) {
  return offsetY > OVERVIEW_HEIGHT
    ? painter.findStep(offsetX, offsetY, size.value.width, layout.value)
    : undefined;
}

function handleMove(event: MouseEvent): void {
  const { from, to } = view.visibleRange.value;
  if (event.offsetY <= OVERVIEW_HEIGHT && (event.buttons === 1 || event.type === 'click')) {
    const time = (event.offsetX / size.value.width) * view.fullRange.to;
    view.setVisibleRange(moveView({ from, to }, time - (from + to) / 2, view.fullRange));
  }
  const step = findStep(event);
  const lane = view.run.traffic.lanes[step?.lane ?? -1];
  tip.value = step
    ? makeLegible([`${step.at.tick} ms`, lane?.title, step.text].filter(Boolean).join(' · '))
    : '';
}

function handleClick(event: MouseEvent): void {
  handleMove(event);
  view.select(findStep(event));
}
</script>

<template>
  <canvas
    ref="canvas" role="img" :aria-label="label" :title="tip" data-timeline
    :style="{ height: `${layout.height}px`, cursor: tip ? 'pointer' : undefined }"
    @click="handleClick" @mousemove="handleMove"
  ></canvas>
</template>

<style scoped>
canvas { display: block; flex: none; width: 100%; touch-action: pan-y; }
</style>
