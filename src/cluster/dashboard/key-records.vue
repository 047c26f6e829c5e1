<script setup lang="ts">
// A table of the value and version that each node of the live cluster stores for the selected key.

import { computed } from 'vue';
import { formatReplicaRole } from '../../web/ring/placement.ts';
import LegibleText from '../../web/style/legible-text.vue';
import { hasCapacity, type NodeCard } from './card.ts';
import type { KeyRecord } from './controller-responses.ts';
import { formatKeyName } from './key-name.ts';
import { describeHolders, findNewestVersion, type KnownRecord } from './known-records.ts';

const props = defineProps<{
  selectedKey: string;
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  cards: readonly NodeCard[];
  /** The current Unix time. */
  nowMs: number;
}>();

const MAX_SHOWN_LENGTH = 160;

const newestVersion = computed(() => findNewestVersion(props.records));
/** One row per replica, primary first, followed by any other nodes that have a record. */
const rows = computed(() => {
  const nonReplicas = [...props.records].filter(
    ([node, { record }]) => record !== undefined && !props.replicas.includes(node),
  );
  return [...props.replicas, ...nonReplicas.map(([node]) => node)].map((node, index) => {
    // A node without an entry has never replied.
    const { record, repliedAt, isUnresponsive = true } = props.records.get(node) ?? {};
    const role = index < props.replicas.length ? formatReplicaRole(index) : 'no replica';
    const card = props.cards.find((candidate) => candidate.node === node);
    const isRecovering = card?.nodeState === 'recovering';
    const lastSeen = record === undefined || repliedAt === undefined ? '' : formatLastSeen(repliedAt);
    return {
      node,
      role,
      record,
      isUnresponsive: isUnresponsive || isRecovering,
      absence: `${isRecovering ? 'recovering' : describeSilence(card)}${lastSeen}`,
      isOlder: record !== undefined && record.version !== newestVersion.value,
    };
  });
});

const describeSilence = (card: NodeCard | undefined) =>
  card === undefined ? 'not run by this controller' : 'did not reply';
const formatLastSeen = (timeMs: number) =>
  `; last seen ${Math.max(0, Math.round((props.nowMs - timeMs) / 1_000))} s ago`;

function formatValue(record: KeyRecord | undefined, isUnresponsive: boolean): string {
  if (record === undefined) return isUnresponsive ? 'unknown' : 'does not have it';
  // The controller sends only the start of a long value.
  const { value, length: fullLength = 0 } = record;
  if (value === undefined)
    return hasCapacity(props.cards) ? 'evicted, deleted or expired' : 'deleted or expired';
  return fullLength > MAX_SHOWN_LENGTH
    ? `${value.slice(0, MAX_SHOWN_LENGTH)} … (${fullLength} characters)`
    : value;
}
</script>

<template>
  <section data-records>
    <h2>
      <LegibleText class="mono name" :text="formatKeyName(selectedKey)" /> <span
        class="small muted" data-holders>{{ describeHolders(records) }}</span>
    </h2>
    <table class="small">
      <thead><tr><th>node</th><th>role</th><th>value</th><th>version</th></tr></thead>
      <tbody>
        <tr
          v-for="{ node, role, record, isOlder, isUnresponsive, absence } in rows" :key="node"
          :class="{ unresponsive: isUnresponsive }" :data-record="node"
        >
          <td>n{{ node }}</td>
          <td class="role">{{ role }}</td>
          <td class="mono value">
            <LegibleText :text="formatValue(record, isUnresponsive)" />
            <span v-if="isUnresponsive" class="no-reply">{{ ` ${absence}` }}</span>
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
.role { color: var(--accent); font-weight: 600; font-size: 0.75rem; }
.value { width: 50%; overflow-wrap: anywhere; }
.value bdi { white-space: pre-wrap; }
.unresponsive bdi { color: var(--muted); }
.no-reply { color: var(--warning); font-family: var(--sans); }
.older { color: var(--warning); }

@media (max-width: 600px) {
  table, tbody { display: block; }
  thead { display: none; }
  tbody tr { display: flex; flex-wrap: wrap; align-items: baseline; }
  .value { order: 1; width: 100%; }
}
</style>
