<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import { usePlayer } from '../player/player.ts';
import LineChart from './line-chart.vue';
import type { Chart } from './series.ts';
import { agreementChart, balanceChart, operationCharts } from './series.ts';

const player = usePlayer();
const charts = shallowRef<readonly Chart[]>([]);

watch(
  player.shown,
  async (branch) => {
    charts.value = [];
    if (branch === undefined) return;
    const counts = await player.runSource.ask('recordCounts', branch.run);
    if (player.shown.value !== branch) return;
    const balance = counts === undefined ? [] : [balanceChart(counts)];
    charts.value = [...operationCharts(branch), agreementChart(branch), ...balance];
  },
  { immediate: true },
);

function go(time: number) {
  player.isPlaying.value = false;
  player.goTo(time);
}
</script>

<template>
  <div class="charts">
    <LineChart v-for="chart in charts" :key="chart.title" :chart="chart" :now="player.time.value" :span="[player.view.value.from, player.view.value.to]" @pick="go" />
  </div>
</template>

<style scoped>
.charts { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1.1rem; }
</style>
