<script setup lang="ts">
// Warns about nodes that still own part of the ring but have no process, and offers to remove them.

import type { LostOwner } from './card.ts';

defineProps<{ lost: readonly LostOwner[] }>();
const emit = defineEmits<{ remove: [node: number] }>();
</script>

<template>
  <ul v-if="lost.length > 0" role="status">
    <li v-for="{ node, share } in lost" :key="node" class="small" :data-lost="node">
      n{{ node }}
      is lost and still owns
      {{ (share * 100).toFixed(1) }}
      % of the ring
      <button
        type="button" title="It is gone for good; the others do without it"
        @click="emit('remove', node)"
      >Remove n{{ node }}</button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  list-style: none;
  margin: 0 0 0.6rem;
  padding: 0;
  display: grid;
  gap: 0.4rem;
  color: var(--warning);
}
button { margin-left: 0.6rem; }
</style>
