<script setup lang="ts">
// The "key" tab: shows the replicas of the selected key, and the value and version that each node stores at
// the playback time.

import { computed } from 'vue';
import type { Holding } from '../../runner/report/recording/stored-records.ts';
import { formatValue } from '../../sim/trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import { useAsync } from '../player/use-async.ts';
import { formatReplicaRole, KeyPlacements } from '../ring/placement.ts';
import { useNamedReplicas } from '../ring/use-named-replicas.ts';
import { compareRingViews, findViewerRow, getRingView } from '../ring/views.ts';
import LegibleText from '../style/legible-text.vue';

const MAX_SUGGESTIONS = 500;

const player = usePlayer();
/** The changes to the key's records in time order; null if not recorded, undefined while loading. */
const recordChanges = useAsync(async () => {
  const key = player.selectedKey.value;
  return key === undefined ? [] : ((await player.query('getKeyHistory', key)) ?? null);
});

/** Each node's record at the playback time. */
const storedRecords = computed(() => {
  const time = player.time.value;
  const isPastLastTick = time > player.branch.times.lastTick;
  const latestByNode = new Map<number, Holding>();
  for (const change of recordChanges.value ?? []) {
    if (change.tick >= time && !isPastLastTick) break;
    latestByNode.set(change.node, change);
  }
  // An empty version means that the node has dropped its record.
  return [...latestByNode.values()].filter(({ version }) => version !== '').sort((a, b) => a.node - b.node);
});
/** The version with the highest counter. `parseInt` reads the counter from a version such as `7@n2.1`. */
const newestVersion = computed(
  () =>
    storedRecords.value
      .map(({ version }) => version)
      .sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))[0],
);

const namedReplicas = useNamedReplicas(player, () => player.branch);
const rows = computed(() => player.branch.timeline.rows);
/** The selected node's index in the arrays of `world`; -1 if there is none or it is down. */
const viewerRow = computed(() => findViewerRow(player.world.value, rows.value, player.selectedNode.value));
/** The key's replicas according to the selected node, or according to most nodes if none is selected. */
const replicas = computed<readonly number[]>(() => {
  if (namedReplicas.value !== undefined) return namedReplicas.value;
  const [world, key, { ring }] = [player.world.value, player.selectedKey.value, player.branch.playback];
  const ringView =
    viewerRow.value < 0
      ? compareRingViews(world, rows.value, ring).mostCommon
      : getRingView(world, rows.value, ring, viewerRow.value);
  return ringView === undefined || key === undefined
    ? []
    : new KeyPlacements(ring).findReplicas(key, ringView);
});
/** The replicas that lack the key, once some node has it. */
const emptyReplicas = computed(() =>
  storedRecords.value.length === 0
    ? []
    : replicas.value.filter((id) => !storedRecords.value.some(({ node }) => node === id)),
);
const viewpointLabel = computed(() => {
  const node = rows.value.ids[viewerRow.value];
  return node === undefined
    ? 'by the ring that most nodes see'
    : `as ${player.getNodeName(node)} sees the ring`;
});
/** The message to show if no node has a record. */
const emptyReason = computed(() => {
  if (player.selectedKey.value === undefined) return 'no key is selected';
  if (recordChanges.value === undefined) return 'loading …';
  return recordChanges.value === null
    ? 'this recording has no data on the key'
    : 'no node stores the key now';
});

function isCrashed(node: number): boolean {
  return player.world.value.nodeStates[rows.value.rowOf(node)] === 'crashed';
}

const typedKey = computed({
  get: () => player.selectedKey.value ?? '',
  set: (key) => {
    player.selectedKey.value = key || undefined;
  },
});
</script>

<template>
  <div class="key">
    <label class="small">key
      <input v-model.lazy="typedKey" type="text" list="keys" class="mono" spellcheck="false" autocomplete="off" data-key />
    </label>
    <datalist id="keys">
      <option v-for="key in player.branch.playback.keys.slice(0, MAX_SUGGESTIONS)" :key="key" :value="key"></option>
    </datalist>
    <p v-if="replicas.length > 0" class="small">
      {{ viewpointLabel }}:
      <span v-for="(id, index) in replicas" :key="id" class="replica">
        <b>{{ formatReplicaRole(index).toLowerCase() }}</b> {{ player.getNodeName(id) }}
        <span v-if="isCrashed(id)" class="crashed">crashed</span>
      </span>
    </p>
    <table class="small">
      <thead><tr><th>node</th><th>stores</th><th>version</th></tr></thead>
      <tbody>
        <tr
          v-for="{ node, value, version } in storedRecords" :key="node"
          :class="{ stale: version !== newestVersion && !isCrashed(node) }"
        >
          <td>
            {{ player.getNodeName(node) }}
            <span v-if="isCrashed(node)" class="crashed">crashed</span>
            <span v-else-if="!replicas.includes(node)" class="muted">no replica</span>
          </td>
          <td v-if="isCrashed(node)" colspan="2" class="muted">nothing while it is down</td>
          <template v-else>
            <td class="mono value"><LegibleText :text="value === null ? 'deleted' : formatValue(value)" /></td>
            <td class="mono">{{ version }}</td>
          </template>
        </tr>
        <tr v-for="node in emptyReplicas" :key="node">
          <td>{{ player.getNodeName(node) }} <span v-if="isCrashed(node)" class="crashed">crashed</span></td>
          <td colspan="2" class="missing">no copy</td>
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
.replica { display: inline-block; margin-right: 0.8rem; }
.replica b { color: var(--accent); font-weight: 600; }
td, th { padding: 0.15rem 0.5rem 0.15rem 0; vertical-align: top; }
.value { overflow-wrap: anywhere; }
.crashed { color: var(--bad); }
.missing { color: var(--warning); }
.stale td { color: var(--muted); }
.stale td:last-child::after { content: " older"; color: var(--warning); }
</style>
