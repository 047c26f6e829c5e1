<script setup lang="ts">
// Names and values. A field without a value is left out.

import LegibleText from '../../../web/style/legible-text.vue';

defineProps<{ fields: readonly (readonly [name: string, value: string | undefined])[] }>();
</script>

<template>
  <dl>
    <template v-for="([name, value], index) in fields.filter((field) => field[1] !== undefined)" :key="index">
      <dt><LegibleText :text="name" /></dt>
      <dd><LegibleText :text="value" /></dd>
    </template>
  </dl>
</template>

<style scoped>
dl { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr); gap: 0.1rem 0.9rem; margin: 0; }
dt { color: var(--muted); }
dd { margin: 0; }
</style>
