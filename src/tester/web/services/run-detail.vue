<script setup lang="ts">
// What the testcase is for, and what its checkers have found.

import { computed } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import { type ServicesRun, VERDICT_WORDS } from '../../services/recording/services-run.ts';
import FieldList from './field-list.vue';

const props = defineProps<{ run: ServicesRun }>();

const checks = computed(() =>
  props.run.checks.map(({ checker, verdict, met, seen, why }) => {
    const result = VERDICT_WORDS[met && verdict === 'broken' ? 'intended' : verdict];
    return [`${met ? '✓' : '✗'} ${checker}`, `${result}: ${why || seen}`] as const;
  }),
);
const KEYS = [
  ['↑ ↓', 'previous and next step; also PgUp, PgDn, Home, End'],
  ['f, a', 'the failure, the whole run'],
  ['l', 'add or remove the lane of the step'],
  ['/', 'search'],
  ['+ −', 'zoom; also Ctrl and the wheel'],
] as const;
</script>

<template>
  <h2><LegibleText :text="run.title" /></h2>
  <p v-for="text in [run.purpose, ...run.remarks].filter(Boolean)" :key="text"><LegibleText :text="text" /></p>
  <h3>Checks</h3>
  <FieldList v-if="checks.length > 0" :fields="checks" data-checks />
  <p v-else>Nothing was checked.</p>
  <slot></slot>
  <template v-if="!run.cluster">
    <h3>Keys</h3>
    <FieldList :fields="KEYS" />
  </template>
</template>
