<script setup lang="ts">
// Controls for the filter shared by the message diagram and the event list: a toggle for each message family,
// and a node selector.

import { computed } from 'vue';
import { usePlayer } from '../player/player.ts';
import { FAMILIES, FAMILY_LABELS, type Family } from '../world/families.ts';
import { filter } from './filter.ts';

const player = usePlayer();
// `lost` is only a color: a lost packet is shown or hidden with the family of its message.
const TOGGLED_FAMILIES = FAMILIES.filter((family) => family !== 'lost');
const nodeIds = computed(() => player.currentBranch.value?.timeline.rows.ids ?? []);

function toggleFamily(family: Family) {
  const hiddenFamilies = new Set(filter.hiddenFamilies.value);
  if (!hiddenFamilies.delete(family)) hiddenFamilies.add(family);
  filter.hiddenFamilies.value = hiddenFamilies;
}
</script>

<template>
  <div class="bar" role="group" aria-label="What is shown">
    <button
      v-for="family in TOGGLED_FAMILIES" :key="family"
      type="button" class="small" :aria-pressed="!filter.hiddenFamilies.value.has(family)"
      :data-family="family"
      @click="toggleFamily(family)"
    >
      <i :class="family"></i>{{ FAMILY_LABELS[family] }}
    </button>
    <select v-model="filter.onlyNode.value" class="small" aria-label="Node">
      <option :value="undefined">all nodes</option>
      <option v-for="id in nodeIds" :key="id" :value="id">only {{ player.getNodeName(id) }}</option>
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
