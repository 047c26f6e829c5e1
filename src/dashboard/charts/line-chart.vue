<script setup lang="ts">
// A uPlot line chart with a legend, used by the player's "charts" tab and the live cluster page. The cursor
// is synced across all charts on the page. A click emits `pick` with the clicked time.

import type { AlignedData } from 'uplot';
import UPlot from 'uplot';
import { computed, onBeforeUnmount, ref, watch } from 'vue';
import 'uplot/dist/uPlot.min.css';
import { Palette } from '../style/palette.ts';
import { useRedraw } from '../style/use-canvas.ts';
import type { Chart } from './series.ts';

const props = defineProps<{
  chart: Chart;
  /** The time range of the x axis; by default, the range of the data. */
  span?: readonly [from: number, to: number];
  /** Whether times are Unix time in seconds, labeled with the time of day. Otherwise they are ticks. */
  isClock?: boolean;
  /** The playback time, marked with a vertical line. */
  now?: number;
}>();
const emit = defineEmits<{ pick: [at: number] }>();

const HEIGHT_PX = 130;
const palette = new Palette();
const container = ref<HTMLElement>();
/** The index of the data point under the pointer. */
const hoveredIndex = ref<number | null>();
const size = useRedraw(container, createPlot);
let plot: UPlot | undefined;

const getPlotData = () => [props.chart.at, ...props.chart.lines.map(({ values }) => values)] as AlignedData;

/** The value of each line under the pointer, or else at the playback time. */
const legend = computed(() =>
  props.chart.lines.map(({ name, color, values }) => {
    const { now = Number.POSITIVE_INFINITY } = props;
    const value = values[hoveredIndex.value ?? props.chart.at.findLastIndex((at) => at <= now)];
    const text = value == null ? '–' : `${Math.round(value * 10) / 10}`;
    return { name, color: `var(--${color})`, text };
  }),
);

function createPlot() {
  plot?.destroy();
  const axis = {
    stroke: palette.of('muted'),
    font: '11px Inter, sans-serif',
    ticks: { show: false },
    grid: { stroke: palette.of('line'), width: 1 },
  };
  const lines = props.chart.lines.map(({ name, color }) => ({
    label: name,
    stroke: palette.of(color),
    width: 1.6,
    spanGaps: true,
    points: { show: false },
  }));
  const getTimeRange: UPlot.Scale.Range = (_, from, to) => [...(props.span ?? ([from, to] as const))];
  plot = new UPlot(
    {
      width: Math.max(200, size.value.width),
      height: HEIGHT_PX,
      legend: { show: false },
      cursor: { sync: { key: 'orrery' }, y: false },
      scales: {
        x: { time: props.isClock, range: getTimeRange },
        y: { range: (_, __, maxValue) => [0, Math.max(1, maxValue * 1.1)] },
      },
      axes: [
        { ...axis, size: 24, space: 70, ...(props.isClock ? { values: formatTimesOfDay } : {}) },
        { ...axis, size: 36, space: 32 },
      ],
      series: [{}, ...lines],
      hooks: { draw: [drawPlayhead], setCursor: [({ cursor }) => (hoveredIndex.value = cursor.idx)] },
    },
    getPlotData(),
    container.value,
  );
  plot.over.addEventListener('click', () => {
    if (plot !== undefined) emit('pick', plot.posToVal(plot.cursor.left ?? 0, 'x'));
  });
}

const formatTimesOfDay = (_: UPlot, splits: readonly number[]) =>
  splits.map((at) => new Date(at * 1_000).toTimeString().slice(0, 8));

function drawPlayhead({ ctx, bbox, valToPos }: UPlot) {
  if (props.now === undefined) return;
  ctx.fillStyle = palette.of('brass');
  ctx.fillRect(
    valToPos(props.now, 'x', true) - devicePixelRatio,
    bbox.top,
    2 * devicePixelRatio,
    bbox.height,
  );
}

watch(
  () => props.chart,
  (chart, previousChart) => {
    if (chart.lines.length === previousChart.lines.length) plot?.setData(getPlotData());
    else createPlot();
  },
);
watch(
  () => `${props.span}`,
  () => plot?.setData(getPlotData()),
);
watch(
  () => props.now,
  () => plot?.redraw(false),
);
onBeforeUnmount(() => plot?.destroy());
</script>

<template>
  <figure>
    <figcaption><b>{{ chart.title }}</b> <span class="small muted">{{ chart.unit }}</span></figcaption>
    <p class="legend small numbers"><span v-for="{ name, color, text } in legend" :key="name"><i :style="{ background: color }"></i>{{ name }} <b>{{ text }}</b></span></p>
    <div ref="container" role="img" :aria-label="`${chart.title}, ${chart.unit}, over time`"></div>
  </figure>
</template>

<style scoped>
figure { margin: 0; min-width: 0; }
.legend { display: flex; flex-wrap: wrap; gap: 0.1rem 1rem; margin: 0.15rem 0 0.3rem; color: var(--soft); }
.legend i { display: inline-block; width: 10px; height: 3px; border-radius: 2px; vertical-align: middle; margin-right: 0.4rem; }
.legend b { color: var(--ink); }
:deep(.u-over) { cursor: crosshair; }
</style>
