<script setup lang="ts">
// The legend of the dots that travel across the ring. It names the families of messages that these runs send.

import { computed } from 'vue';
import { NO_MESSAGE } from '../../runner/report/recording/event-log.ts';
import { usePlayer } from '../player/player.ts';
import { FAMILIES, FAMILY_LABELS, familyIndexOf } from '../world/families.ts';

const { currentBranch, comparedBranch } = usePlayer();
const entries = computed(() => {
  const codes = [currentBranch, comparedBranch].flatMap(({ value }) => [
    ...new Set(value?.playback.log.message),
  ]);
  const { runsStore, runsOwnNode } = currentBranch.value?.playback ?? {};
  const sentFamilies = codes.filter((code) => code !== NO_MESSAGE).map(familyIndexOf);
  return FAMILIES.filter((family, index) => family === 'lost' || sentFamilies.includes(index)).map(
    (family) => ({
      family,
      label: family === 'lost' || (runsStore && !runsOwnNode) ? FAMILY_LABELS[family] : 'delivered',
    }),
  );
});
</script>

<template>
  <p class="small muted" data-legend>
    Packets:
    <span v-for="{ family, label } in entries" :key="family">
      <i :style="{ background: `var(--family-${family})` }"></i>{{ label }}
    </span>
  </p>
</template>

<style scoped>
p { display: flex; flex-wrap: wrap; justify-content: center; gap: 0 0.8rem; }
i { display: inline-block; width: 8px; height: 8px; margin-right: 0.3rem; border-radius: 50%; }
</style>
