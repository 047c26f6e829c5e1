<script setup lang="ts">
import { computed } from 'vue';
import { PLACES } from '../ring/placement.ts';
import LegibleText from '../style/legible-text.vue';
import type { KeyRecord } from './controller-pages.ts';
import type { KnownRecord } from './known-records.ts';
import { describeHolders } from './known-records.ts';
import { findNewestVersion } from './versions.ts';

const props = defineProps<{
  name: string;
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  /** Milliseconds since 1970. */
  now: number;
}>();

const MAX_VALUE_LENGTH = 160;

const known = computed(() => [...props.records.values()].flatMap(({ record }) => record ?? []));
const newest = computed(() => findNewestVersion(known.value));
/** The replicas in their order, then other nodes with a record. */
const rows = computed(() => {
  const others = [...props.records].filter(
    ([node, { record }]) => record !== undefined && !props.replicas.includes(node),
  );
  return [...props.replicas, ...others.map(([node]) => node)].map((node, nth) => {
    const { record, at, isSilent = true } = props.records.get(node) ?? {};
    const place = nth < props.replicas.length ? (PLACES[nth] ?? `replica ${nth + 1}`) : 'no replica';
    const age = at === undefined ? undefined : Math.max(0, Math.round((props.now - at) / 1_000));
    return {
      node,
      place,
      record,
      isSilent,
      age,
      isOlder: record !== undefined && record.version !== newest.value,
    };
  });
});

function formatValue({ value = '', length = 0 }: KeyRecord): string {
  return length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)} … (${length} characters)` : value;
}
</script>

<template>
  <section data-records>
    <h2><LegibleText class="mono name" :text="name" /> <span class="small muted" data-held>{{ describeHolders(records) }}</span></h2>
    <table class="small">
      <thead><tr><th>node</th><th>place</th><th>stored there</th><th>version</th></tr></thead>
      <tbody>
        <tr v-for="{ node, place, record, isOlder, isSilent, age } in rows" :key="node" :class="{ silent: isSilent }" :data-record="node">
          <td>n{{ node }}</td>
          <td class="place">{{ place }}</td>
          <td class="mono value"><LegibleText :text="record === undefined ? (isSilent ? 'unknown' : 'does not have it') : record.value === undefined ? 'deleted' : formatValue(record)" /><span v-if="isSilent" class="late"> did not reply{{ record === undefined || age === undefined ? '' : `; last seen ${age} s ago` }}</span></td>
          <td class="mono numbers">{{ record?.version ?? '–' }}<span v-if="isOlder" class="older"> older</span></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.name { overflow-wrap: anywhere; }
table { margin-top: 0.4rem; }
td, th { padding: 0.2rem 0.7rem 0.2rem 0; vertical-align: top; }
tbody tr { border-top: 1px solid var(--line); }
.place { color: var(--brass); font-weight: 600; font-size: 0.75rem; }
.value { width: 50%; overflow-wrap: anywhere; }
.silent bdi { color: var(--muted); }
.late { color: var(--doubt); font-family: var(--sans); }
.older { color: var(--doubt); }
</style>
