<script setup lang="ts">
// One step in short: what was sent, what came back, and from which line.

import LegibleText from '../../../web/style/legible-text.vue';
import type { Step } from '../../services/explain/traffic/steps.ts';

defineProps<{ step: Step }>();

const PREFIXES: Readonly<Partial<Record<Step['kind'], string>>> = {
  response: '← ',
  failure: 'failed: ',
};
</script>

<template>
  <div class="cell" :class="[step.kind, { clash: step.isClash, error: step.isError }]">
    <span class="text">{{ PREFIXES[step.kind] }}<LegibleText :text="step.text.slice(0, 400).replace(/\s+/g, ' ')" /></span>
    <span v-if="step.result" class="result">→ <LegibleText :text="step.result" /></span>
    <LegibleText v-if="step.remark" class="remark" :text="step.remark" />
    <LegibleText v-if="step.source" class="source" :text="step.source.replace(/^.*\//, '')" />
  </div>
</template>

<style scoped>
.cell {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 0.6em;
  min-width: 0;
  padding: 3px 0.5rem;
  border-left: 3px solid var(--lane, transparent);
  color: var(--soft);
}
.text, .result {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  overflow: hidden;
  overflow-wrap: anywhere;
}
.statement .text, .log .text, .result { font: 0.78rem / 1.55 var(--mono); }
.result, .clash, .request, .response { color: var(--ink); }
.request, .fault, .failure, .clash .text, .clash .result { font-weight: 600; }
.clash { background: color-mix(in srgb, var(--lane, var(--warning)) 17%, transparent); }
.log, .exit, .connection, .source { color: var(--muted); }
.clash .source { color: var(--soft); }
.fault, .remark { color: var(--warning); }
.fault { --lane: var(--warning); }
.failure { --lane: var(--bad); }
/* These belong to no lane, and lie across all. */
.fault, .failure { border-left-color: transparent; background: color-mix(in srgb, var(--lane) 7%, transparent); }
.error .result, .error:not(.statement) { color: var(--bad); }
.remark, .source { font-size: 0.75rem; overflow-wrap: anywhere; }
.source { margin-left: auto; font-weight: 400; }
</style>
