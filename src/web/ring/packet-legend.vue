<script setup lang="ts">
// The legend of the dots that travel across the ring. It names the families of messages that these runs send.

import { computed } from 'vue';
import { usePlayer } from '../player/player.ts';
import { FAMILY_LABELS, listMessageGroups } from '../world/families.ts';

const player = usePlayer();
const entries = computed(() => {
  const { playback, parent } = player.branch;
  const codes = [...new Set(playback.log.message), ...new Set(parent?.playback.log.message)];
  const sent = listMessageGroups(playback)
    .filter((group) => group.codes.some((code) => codes.includes(code)))
    .map(({ family, label }) => ({ family, label: playback.runsStore ? label : 'delivered' }));
  return [...sent, { family: 'lost', label: FAMILY_LABELS.lost }];
});
</script>

<template>
  <p class="small muted" data-legend>
    Packets:
    <span v-for="{ family, label } in entries" :key="label">
      <i :style="{ background: `var(--family-${family})` }"></i>{{ label }}
    </span>
  </p>
</template>

<style scoped>
p { display: flex; flex-wrap: wrap; justify-content: center; gap: 0 0.8rem; }
i { display: inline-block; width: 8px; height: 8px; margin-right: 0.3rem; border-radius: 50%; }
</style>
