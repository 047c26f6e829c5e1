<script setup lang="ts">
// Users' text of several lines.

import LegibleText from '../../../web/style/legible-text.vue';

defineProps<{ text: string }>();
</script>

<template>
  <pre><LegibleText
    v-for="(line, index) in text.replaceAll('\t', '  ').split(/\r?\n/)" :key="index" :text="line || ' '"
  /></pre>
</template>

<style scoped>
bdi { display: block; }
</style>
