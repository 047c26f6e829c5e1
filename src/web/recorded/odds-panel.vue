<script setup lang="ts">
// The "charts" tab of a report written by `orrery explain`: how likely the failure was at each tick. The
// chart already exists in the page's hidden static summary, so this component clones it.

import { onMounted, ref } from 'vue';

const container = ref<HTMLElement>();

onMounted(() => {
  const section = document.querySelector('#summary section[aria-labelledby="odds"]')?.cloneNode(true);
  if (!(section instanceof Element)) return;
  // Drop the heading's ID, which must stay unique in the document.
  section.removeAttribute('aria-labelledby');
  section.querySelector('h2')?.removeAttribute('id');
  container.value?.append(section);
});
</script>

<template>
  <div ref="container" class="summary odds"></div>
</template>

<style scoped>
.odds { padding: 0; background: none; color: inherit; font-size: inherit; }
.odds :deep(section) { margin: 0; padding: 0; border: 0; }
</style>
