<script setup lang="ts">
// All that is known about a step, with its line of source and the log around it.

import { computed } from 'vue';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import LegibleText from '../../../web/style/legible-text.vue';
import type { Step } from '../../services/explain/traffic/steps.ts';
import ExchangeDetail from './exchange-detail.vue';
import FieldList from './field-list.vue';
import LaneName from './lane-name.vue';
import { useServicesView } from './services-view.ts';
import SourceLines from './source-lines.vue';
import TextBlock from './text-block.vue';

/** Lines of the log before the step, and after it. */
const LOG_LINES = 5;

const props = defineProps<{ step: Step }>();
const view = useServicesView();
const { exchanges, connections } = view.run.traffic;
const evidence = view.run.evidence.map(({ tick, text }) => [`${tick} ms`, text] as const);
const logSteps = view.steps.filter(({ kind }) => kind === 'log');

const exchange = computed(() => exchanges[props.step.exchange ?? -1]);
const log = computed(() => {
  const next = findPartitionPoint(logSteps.length, (index) => (logSteps[index]?.id ?? 0) < props.step.id);
  const lines = logSteps.slice(Math.max(0, next - LOG_LINES), next + LOG_LINES);
  return lines.length === 0 ? [] : [...new Set([...lines, props.step])].sort((a, b) => a.id - b.id);
});
const connection = computed(() => connections[props.step.connection ?? -1]);
const changes = computed(() =>
  (connection.value?.changes ?? []).map(
    ({ at, host, kind, code }) => [`${at.tick} ms`, `${host}: ${code ?? kind}`] as const,
  ),
);
</script>

<template>
  <div class="title">
    <h2>
      <LaneName v-if="step.lane !== undefined" :id="step.lane" />
      <LegibleText v-else :text="step.host ?? 'network'" />
    </h2>
    <span class="muted numbers">{{ step.kind }} at {{ step.at.tick }} ms</span>
    <button
      v-if="step.lane !== undefined" type="button"
      :disabled="!view.findShownLane(step.lane) && !view.canAddLane" @click="view.toggleLane(step.lane)"
    >{{ view.findShownLane(step.lane) ? 'Remove lane' : 'Add lane' }}</button>
  </div>
  <p v-if="step.remark" class="remark"><LegibleText :text="step.remark" /></p>
  <ExchangeDetail v-if="exchange" :exchange="exchange">
    <SourceLines v-if="exchange.source" :host="exchange.client" :source="exchange.source" />
  </ExchangeDetail>
  <template v-else>
    <TextBlock :text="step.text" />
    <SourceLines v-if="step.source" :host="step.host" :source="step.source" />
    <template v-if="step.kind === 'failure' && evidence.length > 0">
      <h3>Operations</h3>
      <FieldList :fields="evidence" />
    </template>
  </template>
  <template v-if="log.length > 0">
    <h3>Log</h3>
    <div class="log" data-log>
      <template v-for="line in log" :key="line.id">
        <span class="muted">{{ line.at.tick }}</span>
        <span v-if="line.kind !== 'log'" class="here">this {{ line.kind }}</span>
        <span v-else><span class="muted">{{ line.host }}</span> <LegibleText :text="line.text.slice(0, 500).replace(/\s+/g, ' ')" /></span>
      </template>
    </div>
  </template>
  <template v-if="connection">
    <h3>Connection</h3>
    <p><LegibleText :text="`${connection.client} to ${connection.server}:${connection.port}`" /></p>
    <FieldList :fields="changes" />
  </template>
</template>

<style scoped>
.title { display: flex; flex-wrap: wrap; align-items: center; gap: 0.2rem 0.7rem; }
h2 { display: flex; min-width: 0; font: 600 0.875rem / 1.5 var(--sans); }
button { margin-left: auto; min-height: 26px; }
.remark { color: var(--warning); }
.log { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0 0.7rem; font: 0.75rem / 1.5 var(--mono); }
.here { color: var(--accent); }
</style>
