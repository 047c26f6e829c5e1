<script setup lang="ts">
// The title of a lane, after its letter if it is among those that stand side by side.

import { computed } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import { useServicesView } from './services-view.ts';

const props = defineProps<{ id: number; isLetterOnly?: boolean }>();
const view = useServicesView();
const shown = computed(() => view.findShownLane(props.id));
</script>

<template>
  <span class="lane-name">
    <b v-if="shown" :style="{ background: `var(--${shown.color})` }">{{ shown.letter }}</b>
    <LegibleText v-if="!isLetterOnly" :text="view.run.traffic.lanes[id]?.title" />
  </span>
</template>

<style scoped>
.lane-name { display: inline-flex; align-items: baseline; gap: 0.4em; min-width: 0; max-width: 100%; }
b {
  flex: none;
  width: 1.5em;
  border-radius: 5px;
  color: var(--background);
  font: 700 0.75rem / 1.5 var(--sans);
  text-align: center;
}
[data-theme="light"] b { color: #fff; filter: brightness(0.9); }
bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
</style>
