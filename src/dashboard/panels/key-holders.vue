<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import type { Holding } from '../../explore/recorded/stored-records.ts';
import { valueName } from '../../trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import { KeyPlacements, PLACES } from '../ring/placement.ts';
import { compareRingViews, getRingView } from '../ring/views.ts';
import LegibleText from '../style/legible-text.vue';

const MAX_SUGGESTIONS = 500;

const player = usePlayer();
const nameOf = (node: number): string => getNodeName(player.shown.value?.playback ?? { names: [] }, node);
const holdings = shallowRef<readonly Holding[]>();
const isLooking = ref(false);

watch(
  [player.shown, player.key],
  async ([branch, key]) => {
    holdings.value = undefined;
    isLooking.value = branch !== undefined && key !== undefined;
    if (branch === undefined || key === undefined) return;
    const found = await player.runSource.ask('holdings', branch.run, key);
    if (player.shown.value !== branch || player.key.value !== key) return;
    holdings.value = found;
    isLooking.value = false;
  },
  { immediate: true },
);

/** The record of each node at the end of the previous tick, or of the run. */
const storedRecords = computed(() => {
  const byNode = new Map<number, Holding>();
  const last = player.shown.value?.times.lastTick ?? 0;
  for (const holding of holdings.value ?? []) {
    if (holding.tick >= player.time.value && player.time.value <= last) break;
    byNode.set(holding.node, holding);
  }
  return [...byNode.values()].filter(({ version }) => version !== '').sort((a, b) => a.node - b.node);
});
const newest = computed(
  () =>
    storedRecords.value
      .map(({ version }) => version)
      .sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))[0],
);

const placed = computed(() => {
  const [branch, world, key] = [player.shown.value, player.world.value, player.key.value];
  if (branch === undefined || world === undefined || key === undefined) return [];
  const { rows } = branch.timeline;
  const row = player.selectedNode.value === undefined ? -1 : rows.rowOf(player.selectedNode.value);
  const seen =
    row < 0
      ? compareRingViews(world, rows, branch.playback.ring).usual
      : getRingView(world, rows, branch.playback.ring, row);
  return seen === undefined ? [] : new KeyPlacements(branch.playback.ring).find(key, seen).replicas;
});
const keys = computed(() => player.shown.value?.playback.keys ?? []);
/** The reason for an empty list. */
const emptyReason = computed(() => {
  if (player.key.value === undefined) return 'no key is chosen';
  if (isLooking.value) return 'looking at every node …';
  return holdings.value === undefined
    ? 'what nodes held of it was not recorded'
    : 'no node holds it at this moment';
});

function pick(event: Event) {
  const { value } = event.target as HTMLInputElement;
  player.key.value = value === '' ? undefined : value;
}
</script>

<template>
  <div class="key">
    <label class="small">key <input type="text" list="keys" class="mono" :value="player.key.value ?? ''" spellcheck="false" autocomplete="off" data-key @change="pick" /></label>
    <datalist id="keys"><option v-for="key in keys.slice(0, MAX_SUGGESTIONS)" :key="key" :value="key"></option></datalist>
    <p v-if="placed.length > 0" class="small">{{ player.selectedNode.value === undefined ? 'by the ring that most nodes see' : `as ${nameOf(player.selectedNode.value)} sees the ring` }}:
      <span v-for="(id, nth) in placed" :key="id" class="place"><b>{{ (PLACES[nth] ?? `replica ${nth + 1}`).toLowerCase() }}</b> {{ nameOf(id) }}</span>
    </p>
    <table class="small">
      <thead><tr><th>node</th><th>holds</th><th>version</th></tr></thead>
      <tbody>
        <tr v-for="{ node, value, version } in storedRecords" :key="node" :class="{ stale: version !== newest }">
          <td>{{ nameOf(node) }}<span v-if="!placed.includes(node as never)" class="muted"> no replica</span></td>
          <td class="mono value"><LegibleText :text="value === null ? 'deleted' : valueName(value)" /></td>
          <td class="mono">{{ version }}</td>
        </tr>
        <tr v-if="storedRecords.length === 0"><td colspan="3" class="muted" role="status">{{ emptyReason }}</td></tr>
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
