<script setup lang="ts">
// The faults, operations and hosts against time, with their legend. A click selects a moment.

import { computed, ref, watch } from 'vue';
import { useTimeZoom } from '../../../web/band/use-time-zoom.ts';
import { useCanvas } from '../../../web/style/use-canvas.ts';
import type { ClusterRun } from '../../services/recording/cluster-run.ts';
import { ClusterPainter, CONDITIONS, LABEL_WIDTH, OUTCOME_COLORS } from './cluster-painter.ts';
import type { ClusterView } from './cluster-view.ts';

const props = defineProps<{ cluster: ClusterRun; view: ClusterView }>();

const { visibleRange, moment } = props.view;
const painter = new ClusterPainter(props.cluster);
const canvas = ref<HTMLCanvasElement>();
const { size, repaint } = useCanvas(canvas, (ctx, { width }) =>
  painter.paint(ctx, width, visibleRange.value, moment.value),
);
watch([visibleRange, moment], repaint);
useTimeZoom(props.view, canvas, { left: LABEL_WIDTH, right: 0, canStartDrag: () => true });

const conditions = [...new Set(props.cluster.periods.map(({ condition }) => CONDITIONS[condition]))];
const label = computed(() => {
  const { from, to } = visibleRange.value;
  return `Faults, operations and hosts from ${Math.round(from)} to ${Math.round(to)} ms`;
});
const tip = ref('');

function toTick({ offsetX }: MouseEvent): number {
  const { from, to } = visibleRange.value;
  return Math.round(
    from + (Math.max(0, offsetX - LABEL_WIDTH) / (size.value.width - LABEL_WIDTH)) * (to - from),
  );
}

function updateTip(event: MouseEvent): void {
  const tick = toTick(event);
  const active = props.cluster.periods.filter(({ from, to }) => from <= tick && tick <= to);
  tip.value = [`${tick} ms`, ...active.map(({ text }) => text)].join('\n');
}
</script>

<template>
  <canvas
    ref="canvas" role="img" :aria-label="label" :title="tip" :style="{ height: `${painter.height}px` }" data-timeline
    @click="moment = toTick($event)" @mousemove="updateTip"
  ></canvas>
  <p class="legend small muted" data-legend>
    <span v-for="(color, word) in OUTCOME_COLORS" :key="word"><i class="dot" :style="{ background: `var(--${color})` }"></i>{{ word }}</span>
    <span v-for="{ word, color } in conditions" :key="word"><i :style="{ background: `var(--${color})` }"></i>{{ word }}</span>
    <span v-if="cluster.trail.length > 0">the value is ● received, □ written, ■ on disk, ✕ gone from a file</span>
  </p>
</template>

<style scoped>
canvas { display: block; flex: none; width: 100%; touch-action: pan-y; }
.legend { display: flex; flex-wrap: wrap; gap: 0.1rem 1rem; }
i { display: inline-block; width: 1.1em; height: 0.7em; margin-right: 0.35em; vertical-align: middle; }
.dot { width: 5px; height: 5px; }
</style>
