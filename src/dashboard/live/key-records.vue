<script setup lang="ts">
// A table of the value and version that each node of the live cluster stores for the selected key.

import { computed } from 'vue';
import { formatReplicaRole } from '../ring/placement.ts';
import LegibleText from '../style/legible-text.vue';
import type { KeyRecord } from './controller-responses.ts';
import type { KnownRecord } from './known-records.ts';
import { describeHolders, findNewestVersion } from './known-records.ts';

const props = defineProps<{
  selectedKey: string;
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  /** The current Unix time in milliseconds. */
  now: number;
}>();

const MAX_VALUE_LENGTH = 160;

const storedRecords = computed(() => [...props.records.values()].flatMap(({ record }) => record ?? []));
const newestVersion = computed(() => findNewestVersion(storedRecords.value));
/** One row per replica, primary first, followed by any other nodes that have a record. */
const rows = computed(() => {
  const nonReplicas = [...props.records].filter(
    ([node, { record }]) => record !== undefined && !props.replicas.includes(node),
  );
  return [...props.replicas, ...nonReplicas.map(([node]) => node)].map((node, index) => {
    const { record, repliedAt, isUnresponsive = true } = props.records.get(node) ?? {};
    const role = index < props.replicas.length ? formatReplicaRole(index) : 'no replica';
    const ageSeconds =
      repliedAt === undefined ? undefined : Math.max(0, Math.round((props.now - repliedAt) / 1_000));
    return {
      node,
      role,
      record,
      isUnresponsive,
      ageSeconds,
      isOlder: record !== undefined && record.version !== newestVersion.value,
    };
  });
});

function formatValue(record: KeyRecord | undefined, isUnresponsive: boolean): string {
  if (record === undefined) return isUnresponsive ? 'unknown' : 'does not have it';
  const { value, length = 0 } = record;
  if (value === undefined) return 'deleted';
  return length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)} … (${length} characters)` : value;
}
</script>

<template>
  <section data-records>
    <h2>
      <LegibleText class="mono name" :text="selectedKey" /> <span
        class="small muted" data-held>{{ describeHolders(records) }}</span>
    </h2>
    <table class="small">
      <thead><tr><th>node</th><th>place</th><th>stored there</th><th>version</th></tr></thead>
      <tbody>
        <tr
          v-for="{ node, role, record, isOlder, isUnresponsive, ageSeconds } in rows" :key="node"
          :class="{ silent: isUnresponsive }" :data-record="node"
        >
          <td>n{{ node }}</td>
          <td class="place">{{ role }}</td>
          <td class="mono value">
            <LegibleText :text="formatValue(record, isUnresponsive)" />
            <span v-if="isUnresponsive" class="late">
              did not reply{{ record === undefined || ageSeconds === undefined ? '' : `; last seen ${ageSeconds} s ago` }}
            </span>
          </td>
          <td class="mono numbers">
            {{ record?.version ?? '–' }}<span v-if="isOlder" class="older"> older</span>
          </td>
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
