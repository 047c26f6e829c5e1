<script setup lang="ts">
// The membership table of one node: what its failure detector knows about each node.

import { computed } from 'vue';
import type { MemberRow } from '../../sim/world/hosted-node.ts';

const props = defineProps<{ rows: readonly MemberRow[]; ownId: number }>();

const hasHeartbeats = computed(() => props.rows.some(({ heartbeat }) => heartbeat !== undefined));
</script>

<template>
  <div class="members" role="region" aria-label="Membership table" tabindex="0" data-members>
    <table class="small numbers">
      <thead>
        <tr>
          <th>member</th>
          <template v-if="hasHeartbeats">
            <th>heartbeat</th>
            <th title="Time since the member sent this heartbeat">age in ticks</th>
          </template>
          <th>state</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ id, heartbeat, ageTicks, state } in rows" :key="id" :class="state" :data-member="id">
          <td>n{{ id }}<span v-if="id === ownId" class="muted"> (itself)</span></td>
          <template v-if="hasHeartbeats"><td>{{ heartbeat ?? '–' }}</td><td>{{ ageTicks ?? '–' }}</td></template>
          <td>{{ state }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.members { max-height: 18rem; overflow: auto; }
table { table-layout: fixed; }
td, th { padding: 0.12rem 0.4rem 0.12rem 0; }
tbody tr { border-top: 1px solid var(--line); }
.suspected { color: var(--warning); }
.removed { color: var(--bad); }
</style>
