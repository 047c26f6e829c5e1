<script setup lang="ts">
// The bottom panel of the live cluster page: request rate and latency charts, and the table of recent faults.

import { computed } from 'vue';
import LineChart from '../../web/charts/line-chart.vue';
import FaultList from './fault-list.vue';
import type { Fault } from './faults.ts';
import type { LoadSample } from './load-history.ts';

const props = defineProps<{
  samples: readonly LoadSample[];
  faults: readonly Fault[];
  /** Whether the nodes run a flight recorder, which is needed to replay a fault. */
  isRecorded: boolean;
}>();
const emit = defineEmits<{ replay: [fault: Fault] }>();

/** The minimum length of the time axis. */
const MIN_SPAN_SECONDS = 120;

const span = computed<readonly [number, number]>(() => {
  const lastTime = props.samples.at(-1)?.time ?? 0;
  return [Math.min(props.samples[0]?.time ?? 0, lastTime - MIN_SPAN_SECONDS), lastTime];
});
const charts = computed(() => {
  const column = (name: keyof LoadSample) => props.samples.map((sample) => sample[name]);
  const times = props.samples.map((sample) => sample.time);
  return [
    {
      title: 'Requests',
      subtitle: 'per second, of all nodes',
      times,
      lines: [
        { name: 'reads', color: 'node-0', values: column('reads') },
        { name: 'writes', color: 'node-1', values: column('writes') },
      ],
    },
    {
      title: 'Latency',
      subtitle: 'ms at most, at the slowest node',
      times,
      lines: [
        { name: 'median', color: 'node-0', values: column('medianMs') },
        { name: 'p99', color: 'node-3', values: column('p99Ms') },
      ],
    },
  ];
});
</script>

<template>
  <div class="charts">
    <LineChart v-for="chart in charts" :key="chart.title" :chart="chart" :span="span" has-unix-times />
    <FaultList :faults="faults" :is-recorded="isRecorded" @replay="emit('replay', $event)" />
  </div>
</template>

<style scoped>
.charts {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
  gap: 1rem 1.6rem;
  min-width: 0;
}
</style>
