<script setup lang="ts">
// The line of the application that a step comes from, among its neighbours.

import { computed } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import { useServicesView } from './services-view.ts';

const props = defineProps<{ host: string | undefined; source: string }>();
const { excerpts } = useServicesView().run;

const lines = computed(() => {
  const excerpt = excerpts.find(
    ({ hosts, source }) => source === props.source && hosts.includes(props.host ?? ''),
  );
  if (excerpt === undefined) return [];
  const texts = excerpt.lines.map((line) => line.replaceAll('\t', '  '));
  const indent = Math.min(...texts.map((text) => text.search(/\S/)).filter((start) => start >= 0));
  return texts.map((text, index) => {
    const number = excerpt.firstLine + index;
    return { number, text: text.slice(indent), isCurrent: number === excerpt.line };
  });
});
</script>

<template>
  <h3>Source</h3>
  <p class="muted"><LegibleText :text="source" /></p>
  <pre v-if="lines.length > 0" data-source><span
    v-for="{ number, text, isCurrent } in lines" :key="number" :aria-current="isCurrent || undefined"
  ><i>{{ number }}</i><LegibleText :text="text" /></span></pre>
</template>

<style scoped>
span { display: grid; grid-template-columns: 2.6em minmax(0, 1fr); color: var(--soft); }
i { font-style: normal; }
[aria-current] { color: var(--ink); background: color-mix(in srgb, var(--accent) 20%, transparent); }
</style>
