<script setup lang="ts">
// The "charts" tab: replies, latency, ring agreement and record balance over the visible time range. Clicking
// a chart seeks.

import { shallowRef, watch } from 'vue';
import { usePlayer } from '../player/player.ts';
import LineChart from './line-chart.vue';
import type { Chart } from './series.ts';
import { buildAgreementChart, buildBalanceChart, buildOperationCharts } from './series.ts';

const player = usePlayer();
const charts = shallowRef<readonly Chart[]>([]);

// Rebuild the charts for each new branch, unless the user has switched again while its data was loading.
watch(
  player.currentBranch,
  async (branch) => {
    charts.value = [];
    if (branch === undefined) return;
    const recordCounts = await player.runSource.call('recordCounts', branch.run);
    if (player.currentBranch.value !== branch) return;
    const balanceCharts = recordCounts === undefined ? [] : [buildBalanceChart(recordCounts)];
    charts.value = [...buildOperationCharts(branch), buildAgreementChart(branch), ...balanceCharts];
  },
  { immediate: true },
);
</script>

<template>
  <div class="charts">
    <LineChart
      v-for="chart in charts" :key="chart.title"
      :chart="chart" :now="player.time.value" :span="[player.view.value.from, player.view.value.to]"
      @pick="player.pauseAt($event)"
    />
  </div>
</template>

<style scoped>
.charts { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1.1rem; }
</style>
