<script setup lang="ts">
// Controls for the filter shared by the message diagram and the event list: a toggle for each message group,
// and a node selector.

import { computed } from 'vue';
import { usePlayer } from '../player/player.ts';
import { listMessageGroups } from '../world/families.ts';
import { filter, isShown } from './filter.ts';

defineProps<{ hasPairButton?: boolean }>();

const player = usePlayer();
const groups = computed(() => listMessageGroups(player.branch.playback));
const nodeIds = computed(() => player.branch.timeline.rows.ids);
</script>

<template>
  <div class="bar" role="group" aria-label="What is shown">
    <button
      v-for="group in groups" :key="group.label"
      type="button" class="small" :aria-pressed="isShown(group)"
      :data-family="group.family"
      @click="filter.isShownByLabel.set(group.label, !isShown(group))"
    >
      <i :style="{ background: `var(--family-${group.family})` }"></i>{{ group.label }}
    </button>
    <button
      v-if="hasPairButton && player.markedNodes.value.length === 2"
      type="button" class="small" :aria-pressed="filter.onlyPair.value !== undefined"
      @click="filter.onlyPair.value = filter.onlyPair.value ? undefined : player.markedNodes.value"
    >
      only between {{ player.markedNodes.value.map((id) => player.getNodeName(id)).join(' and ') }}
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
</style>
