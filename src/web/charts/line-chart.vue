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
  hasUnixTimes?: boolean;
  /** The playback time, marked with a vertical line. */
  now?: number;
}>();
const emit = defineEmits<{ pick: [time: number] }>();

const HEIGHT_PX = 130;
const MIN_WIDTH_PX = 200;
/** The y axis extends a little above the highest value. */
const HEADROOM_FACTOR = 1.1;
const palette = new Palette();
const container = ref<HTMLElement>();
/** The index of the data point under the pointer. */
const hoveredIndex = ref<number | null>();
const size = useRedraw(container, createPlot);
let plot: UPlot | undefined;

const getPlotData = () =>
  [props.chart.times, ...props.chart.lines.map(({ values }) => values)] as AlignedData;

/** The value of each line under the pointer, or else at the playback time. */
const legend = computed(() =>
  props.chart.lines.map(({ name, color, values }) => {
    const { now = Number.POSITIVE_INFINITY } = props;
    const value = values[hoveredIndex.value ?? props.chart.times.findLastIndex((time) => time <= now)];
    const text = value == null ? '–' : `${Math.round(value * 10) / 10}`;
    return { name, color: `var(--${color})`, text };
  }),
);

/** uPlot takes its colors and size as options, so the plot is created anew on each theme or size change. */
function createPlot() {
  plot?.destroy();
  const axis = {
    stroke: palette.getColor('muted'),
    font: '11px Inter, sans-serif',
    ticks: { show: false },
    grid: { stroke: palette.getColor('line'), width: 1 },
  };
  const lines = props.chart.lines.map(({ name, color }) => ({
    label: name,
    stroke: palette.getColor(color),
    width: 1.6,
    points: { show: false, filter: listLonePoints, size: 4, fill: palette.getColor(color) },
  }));
  const getTimeRange: UPlot.Scale.Range = (_, from, to) => [...(props.span ?? ([from, to] as const))];
  plot = new UPlot(
    {
      width: Math.max(MIN_WIDTH_PX, size.value.width),
      height: HEIGHT_PX,
      legend: { show: false },
      cursor: { sync: { key: 'orrery' }, y: false },
      scales: {
        x: { time: props.hasUnixTimes, range: getTimeRange },
        y: { range: (_plot, _minValue, maxValue) => [0, Math.max(1, maxValue * HEADROOM_FACTOR)] },
      },
      // The x axis, then the y axis. `size` is an axis's thickness and `space` the gap between labels, in pixels.
      axes: [
        { ...axis, size: 24, space: 70, ...(props.hasUnixTimes ? { values: formatTimesOfDay } : {}) },
        { ...axis, size: 36, space: 32 },
      ],
      // The first series holds the x values, and needs no options.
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

/** A value between two gaps is on no line, so it is drawn as a dot. */
function listLonePoints({ data }: UPlot, seriesIndex: number): number[] {
  const isGap = (index: number): boolean => data[seriesIndex]?.[index] == null;
  return [...data[0].keys()].filter((index) => !isGap(index) && isGap(index - 1) && isGap(index + 1));
}

const formatTimesOfDay = (_: UPlot, splits: readonly number[]) =>
  splits.map((seconds) => new Date(seconds * 1_000).toTimeString().slice(0, 'hh:mm:ss'.length));

function drawPlayhead({ ctx, bbox, valToPos }: UPlot) {
  if (props.now === undefined) return;
  ctx.fillStyle = palette.getColor('accent');
  const x = valToPos(props.now, 'x', /* canvasPixels */ true);
  ctx.fillRect(x - devicePixelRatio, bbox.top, 2 * devicePixelRatio, bbox.height);
}

// New data fits into the existing plot only if the number of lines is the same.
watch(
  () => props.chart,
  (chart, previousChart) => {
    if (chart.lines.length === previousChart.lines.length) plot?.setData(getPlotData());
    else createPlot();
  },
);
// Rescale the x axis. The span is compared as text, since the parent may pass a new array on each render.
watch(
  () => `${props.span}`,
  () => plot?.setData(getPlotData()),
);
// Move the playhead.
watch(
  () => props.now,
  () => plot?.redraw(/* rebuildPaths */ false),
);
onBeforeUnmount(() => plot?.destroy());
</script>

<template>
  <figure>
    <figcaption><b>{{ chart.title }}</b> <span class="small muted">{{ chart.subtitle }}</span></figcaption>
    <p class="legend small numbers">
      <span v-for="{ name, color, text } in legend" :key="name">
        <i :style="{ background: color }"></i>{{ name }} <b>{{ text }}</b>
      </span>
    </p>
    <div ref="container" role="img" :aria-label="`${chart.title}, ${chart.subtitle}, over time`"></div>
  </figure>
</template>

<style scoped>
figure { margin: 0; min-width: 0; }
.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 0.1rem 1rem;
  margin: 0.15rem 0 0.3rem;
  color: var(--soft);
}
.legend i {
  display: inline-block;
  width: 10px;
  height: 3px;
  border-radius: 2px;
  vertical-align: middle;
  margin-right: 0.4rem;
}
.legend b { color: var(--ink); }
:deep(.u-over) { cursor: crosshair; }
</style>
