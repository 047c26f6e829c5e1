<script setup lang="ts">
import { computed } from 'vue';
import LineChart from '../charts/line-chart.vue';
import FaultList from './fault-list.vue';
import type { Fault } from './faults.ts';
import type { LoadSample } from './load-history.ts';

const props = defineProps<{
  moments: readonly LoadSample[];
  faults: readonly Fault[];
  /** Whether the nodes run a flight recorder, which is needed to replay a fault. */
  isRecorded: boolean;
}>();
const emit = defineEmits<{ replay: [fault: Fault] }>();

/** The shortest time range on the axis. Unit: seconds. */
const SPAN = 120;

const span = computed<readonly [number, number]>(() => {
  const last = props.moments.at(-1)?.at ?? 0;
  return [Math.min(props.moments[0]?.at ?? 0, last - SPAN), last];
});
const charts = computed(() => {
  const column = (name: keyof LoadSample) => props.moments.map((one) => one[name]);
  const at = props.moments.map((one) => one.at);
  return [
    {
      title: 'Requests',
      unit: 'per second, of all nodes',
      at,
      lines: [
        { name: 'reads', colour: 'node-0', values: column('reads') },
        { name: 'writes', colour: 'node-1', values: column('writes') },
      ],
    },
    {
      title: 'Latency',
      unit: 'ms at most, at the slowest node',
      at,
      lines: [
        { name: 'median', colour: 'node-0', values: column('median') },
        { name: 'p99', colour: 'node-3', values: column('p99') },
      ],
    },
  ];
});
</script>

<template>
  <div class="charts">
    <LineChart v-for="chart in charts" :key="chart.title" :chart="chart" :span="span" is-clock />
    <FaultList :faults="faults" :is-recorded="isRecorded" @replay="emit('replay', $event)" />
  </div>
</template>

<style scoped>
.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(280px, 1fr)); gap: 1rem 1.6rem; min-width: 0; }
</style>
