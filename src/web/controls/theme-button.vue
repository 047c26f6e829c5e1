<script setup lang="ts">
// Toggles between the dark and the light theme. Each page has one such button, which also applies the saved
// theme.

import { computed } from 'vue';
import { type Theme, useTheme } from '../style/use-theme.ts';

const SUN_DISC = 'M8 3.5a4.5 4.5 0 100 9 4.5 4.5 0 000-9z';
const SUN_RAYS =
  'M8 0v2M8 14v2M0 8h2M14 8h2M2.3 2.3l1.4 1.4M12.3 12.3l1.4 1.4M13.7 2.3l-1.4 1.4M3.7 12.3l-1.4 1.4';
const MOON = 'M13.5 9.8A6 6 0 016.2 2.5a6 6 0 107.3 7.3z';
/** The SVG path that stands for each theme. The button shows the theme that it switches to. */
const ICONS = { light: SUN_DISC + SUN_RAYS, dark: MOON };

const theme = useTheme();
const nextTheme = computed<Theme>(() => (theme.value === 'dark' ? 'light' : 'dark'));
const label = computed(() => (nextTheme.value === 'dark' ? 'Dark colours' : 'Light colours'));
</script>

<template>
  <button type="button" class="quiet" :aria-label="label" :title="label" @click="theme = nextTheme">
    <svg viewBox="0 0 16 16" aria-hidden="true"><path :d="ICONS[nextTheme]" /></svg>
  </button>
</template>

<style scoped>
svg {
  width: 17px;
  height: 17px;
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.5;
  stroke-linecap: round;
  vertical-align: -3px;
}
</style>
