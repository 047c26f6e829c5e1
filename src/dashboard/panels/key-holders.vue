<script setup lang="ts">
// The "key" tab: shows the replicas of the selected key, and the value and version that each node stores at
// the playback time.

import { computed, ref, shallowRef, watch } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import type { Holding } from '../../explore/recorded/stored-records.ts';
import { valueName } from '../../trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import { formatReplicaRole, KeyPlacements } from '../ring/placement.ts';
import { compareRingViews, getRingView } from '../ring/views.ts';
import LegibleText from '../style/legible-text.vue';

const MAX_SUGGESTIONS = 500;

const player = usePlayer();
const nameOf = (node: number): string =>
  getNodeName(player.currentBranch.value?.playback ?? { names: [] }, node);
/** Every change to the key's record on any node, in time order. */
const holdings = shallowRef<readonly Holding[]>();
const isLoading = ref(false);

// Load the key's changes when the run or the key changes, and discard them if either has changed again.
watch(
  [player.currentBranch, player.selectedKey],
  async ([branch, key]) => {
    holdings.value = undefined;
    isLoading.value = branch !== undefined && key !== undefined;
    if (branch === undefined || key === undefined) return;
    const loadedHoldings = await player.runSource.call('holdings', branch.run, key);
    if (player.currentBranch.value !== branch || player.selectedKey.value !== key) return;
    holdings.value = loadedHoldings;
    isLoading.value = false;
  },
  { immediate: true },
);

/** Each node's record at the playback time. Nodes without a record (an empty version) are omitted. */
const storedRecords = computed(() => {
  const byNode = new Map<number, Holding>();
  const lastTick = player.currentBranch.value?.times.lastTick ?? 0;
  for (const holding of holdings.value ?? []) {
    // Past the last tick, every change applies.
    if (holding.tick >= player.time.value && player.time.value <= lastTick) break;
    byNode.set(holding.node, holding);
  }
  return [...byNode.values()].filter(({ version }) => version !== '').sort((a, b) => a.node - b.node);
});
/** The version with the highest counter. `parseInt` reads the counter from a version such as `7@n2.1`. */
const newestVersion = computed(
  () =>
    storedRecords.value
      .map(({ version }) => version)
      .sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))[0],
);

/** The key's replicas according to the selected node, or according to most nodes if none is selected. */
const replicas = computed<readonly number[]>(() => {
  const [branch, world, key] = [player.currentBranch.value, player.world.value, player.selectedKey.value];
  if (branch === undefined || world === undefined || key === undefined) return [];
  const { rows } = branch.timeline;
  const row = player.selectedNode.value === undefined ? -1 : rows.rowOf(player.selectedNode.value);
  const ringView =
    row < 0
      ? compareRingViews(world, rows, branch.playback.ring).mostCommon
      : getRingView(world, rows, branch.playback.ring, row);
  return ringView === undefined ? [] : new KeyPlacements(branch.playback.ring).find(key, ringView).replicas;
});
const viewpointLabel = computed(() => {
  const node = player.selectedNode.value;
  return node === undefined ? 'by the ring that most nodes see' : `as ${nameOf(node)} sees the ring`;
});
const keys = computed(() => player.currentBranch.value?.playback.keys ?? []);
/** The message to show if no node has a record. */
const emptyReason = computed(() => {
  if (player.selectedKey.value === undefined) return 'no key is chosen';
  if (isLoading.value) return 'looking at every node …';
  return holdings.value === undefined
    ? 'what nodes held of it was not recorded'
    : 'no node holds it at this moment';
});

function handleKeyInput(event: Event) {
  const { value } = event.target as HTMLInputElement;
  player.selectedKey.value = value === '' ? undefined : value;
}
</script>

<template>
  <div class="key">
    <label class="small">key
      <input
        type="text" list="keys" class="mono" :value="player.selectedKey.value ?? ''" spellcheck="false"
        autocomplete="off" data-key
        @change="handleKeyInput"
      />
    </label>
    <datalist id="keys">
      <option v-for="key in keys.slice(0, MAX_SUGGESTIONS)" :key="key" :value="key"></option>
    </datalist>
    <p v-if="replicas.length > 0" class="small">
      {{ viewpointLabel }}:
      <span v-for="(id, index) in replicas" :key="id" class="place">
        <b>{{ formatReplicaRole(index).toLowerCase() }}</b> {{ nameOf(id) }}
      </span>
    </p>
    <table class="small">
      <thead><tr><th>node</th><th>holds</th><th>version</th></tr></thead>
      <tbody>
        <tr
          v-for="{ node, value, version } in storedRecords" :key="node"
          :class="{ stale: version !== newestVersion }"
        >
          <td>{{ nameOf(node) }}<span v-if="!replicas.includes(node)" class="muted"> no replica</span></td>
          <td class="mono value"><LegibleText :text="value === null ? 'deleted' : valueName(value)" /></td>
          <td class="mono">{{ version }}</td>
        </tr>
        <tr v-if="storedRecords.length === 0">
          <td colspan="3" class="muted" role="status">{{ emptyReason }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.key { display: grid; gap: 0.6rem; }
input { width: 100%; }
.place { display: inline-block; margin-right: 0.8rem; }
.place b { color: var(--brass); font-weight: 600; }
td, th { padding: 0.15rem 0.5rem 0.15rem 0; vertical-align: top; }
.value { overflow-wrap: anywhere; }
.stale td { color: var(--muted); }
.stale td:last-child::after { content: " older"; color: var(--doubt); }
</style>
