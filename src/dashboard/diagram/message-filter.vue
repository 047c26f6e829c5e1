<script setup lang="ts">
import { computed } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { usePlayer } from '../player/player.ts';
import type { Family } from './families.ts';
import { FAMILIES } from './families.ts';
import { useFilter } from './filter.ts';

const player = usePlayer();
const filter = useFilter();
const SHOWN = FAMILIES.filter((family) => family !== 'lost');
const NAMES: Readonly<Record<Family, string>> = {
  members: 'gossip',
  operations: 'reads and writes',
  repair: 'repair',
  ownership: 'ownership',
  lost: 'lost',
};
const nameOf = (id: number): string => getNodeName(player.shown.value?.playback ?? { names: [] }, id);
const nodes = computed(() => player.shown.value?.timeline.rows.ids ?? []);

function toggle(family: Family) {
  const hidden = new Set(filter.hidden.value);
  if (!hidden.delete(family)) hidden.add(family);
  filter.hidden.value = hidden;
}
</script>

<template>
  <div class="bar" role="group" aria-label="What is shown">
    <button v-for="family in SHOWN" :key="family" type="button" class="small" :aria-pressed="!filter.hidden.value.has(family)" :data-family="family" @click="toggle(family)"><i :class="family"></i>{{ NAMES[family] }}</button>
    <select v-model="filter.onlyNode.value" class="small" aria-label="Node">
      <option :value="undefined">all nodes</option>
      <option v-for="id in nodes" :key="id" :value="id">only {{ nameOf(id) }}</option>
    </select>
  </div>
</template>

<style scoped>
.bar { display: flex; flex-wrap: wrap; gap: 0.3rem; }
button, select { min-height: 26px; padding: 0 0.6rem; border-radius: 13px; }
button { display: inline-flex; align-items: center; gap: 0.4rem; }
button[aria-pressed="false"] { color: var(--muted); }
button[aria-pressed="false"] i { opacity: 0.3; }
i { width: 12px; height: 3px; border-radius: 2px; }
.members { background: var(--family-members); }
.operations { background: var(--family-operations); }
.repair { background: var(--family-repair); }
.ownership { background: var(--family-ownership); }
</style>
