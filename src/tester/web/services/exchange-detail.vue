<script setup lang="ts">
// A statement with its parameters and rows, or an HTTP request with its response. The slot is for its source.

import { computed } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import type { TimedExchange } from '../../services/explain/traffic/run-traffic.ts';
import type { DataAccess } from '../../services/traffic/exchange.ts';
import FieldList from './field-list.vue';
import TextBlock from './text-block.vue';

const props = defineProps<{ exchange: TimedExchange }>();

const CAUSES = {
  reported: undefined,
  none: undefined,
  inferred: 'inferred, since no other request was possible',
  unknown: 'unknown, since several requests were being served',
};

const result = computed(() => props.exchange.result);
const parameters = computed(() =>
  props.exchange.parameters.map((value, index) => [`${index + 1}`, value ?? 'NULL'] as const),
);
const facts = computed(() => {
  const { client, server, reads, writes, causeIs, sent, arrived, answered, returned } = props.exchange;
  const formatTime = (at: typeof arrived): string => (at === undefined ? 'never' : `${at.tick} ms`);
  return [
    ['reads', formatAccesses(reads)],
    ['writes', formatAccesses(writes)],
    ['request', CAUSES[causeIs]],
    [`${client} sent it`, formatTime(sent)],
    [`${server} read it`, formatTime(arrived)],
    [`${server} replied`, formatTime(answered)],
    [`${client} got the reply`, formatTime(returned)],
  ] as const;
});

function formatAccesses(accesses: readonly DataAccess[]): string | undefined {
  const texts = accesses.map(({ name, where }) =>
    where.length === 0 ? name : `${name} (${where.map((pair) => pair.join(' = ')).join(', ')})`,
  );
  return texts.join(', ') || undefined;
}
</script>

<template>
  <TextBlock :text="exchange.text" />
  <FieldList v-if="exchange.headers?.length" :fields="exchange.headers" />
  <TextBlock v-if="exchange.body" :text="exchange.body" />
  <template v-if="parameters.length > 0">
    <h3>Parameters</h3>
    <FieldList :fields="parameters" data-parameters />
  </template>
  <template v-if="result">
    <h3>{{ exchange.protocol === 'http' ? 'Response' : 'Result' }}</h3>
    <div v-if="result.rows?.length" class="table" tabindex="0" role="group" aria-label="Rows" data-rows>
      <table>
        <thead v-if="result.columns?.length">
          <tr><th v-for="(name, index) in result.columns" :key="index"><LegibleText :text="name" /></th></tr>
        </thead>
        <tbody>
          <tr v-for="(row, rowIndex) in result.rows" :key="rowIndex">
            <td v-for="(value, index) in row" :key="index">
              <i v-if="value === null" class="muted">NULL</i><LegibleText v-else :text="value" />
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p v-else :class="{ bad: result.error }"><LegibleText :text="result.summary" /></p>
    <p v-if="result.rows?.length && (result.rowCount ?? 0) > result.rows.length" class="muted">
      the first {{ result.rows.length }} of {{ result.rowCount }} rows
    </p>
    <FieldList v-if="result.headers?.length" :fields="result.headers" />
    <TextBlock v-if="result.body" :text="result.body" />
  </template>
  <slot></slot>
  <h3>On the wire</h3>
  <FieldList :fields="facts" />
</template>

<style scoped>
.table { overflow-x: auto; font: 0.78rem / 1.5 var(--mono); }
th, td { padding: 0.1rem 0.8rem 0.1rem 0; border-bottom: 1px solid var(--line); vertical-align: top; }
th bdi, td bdi { display: block; width: max-content; max-width: 22rem; }
.bad { color: var(--bad); }
</style>
