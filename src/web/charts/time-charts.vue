<script setup lang="ts">
// The "charts" tab: copies, replies, latency, ring agreement and record balance over the visible time range.
// Clicking a chart seeks.

import { usePlayer } from '../player/player.ts';
import { useAsync } from '../player/use-async.ts';
import LineChart from './line-chart.vue';
import { buildAgreementChart, buildBalanceChart, buildCopyCharts, buildOperationCharts } from './series.ts';

const player = usePlayer();
const charts = useAsync(async () => {
  const { branch } = player;
  const recordCounts = await player.runSource.call('getRecordCounts', branch.runId);
  const balanceCharts = recordCounts === undefined ? [] : [buildBalanceChart(recordCounts)];
  const copyCharts = buildCopyCharts(await player.runSource.call('getCopySamples', branch.runId));
  const agreement = buildAgreementChart(branch);
  // A run without operations would begin with empty charts.
  return [...copyCharts, ...buildOperationCharts(branch), agreement, ...balanceCharts].filter(
    (chart) => chart === agreement || chart.lines.some(({ values }) => values.some(Boolean)),
  );
});
</script>

<template>
  <div class="charts">
    <p v-if="charts === undefined" class="muted small" role="status">simulating …</p>
    <LineChart
      v-for="chart in charts" :key="chart.title"
      :chart="chart" :now="player.time.value" :span="[player.visibleRange.value.from, player.visibleRange.value.to]"
      @pick="player.pauseAt($event)"
    />
  </div>
</template>

<style scoped>
.charts { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1.1rem; }
</style>
