<script setup lang="ts">
// The Orrery logo and name, linking to the start page.

defineProps<{
  /** Names the current page for screen readers. */
  pageName: string;
}>();
</script>

<template>
  <a class="brand" href="./" :aria-label="`Orrery, ${pageName}`">
    <svg viewBox="0 0 64 64" aria-hidden="true">
      <circle cx="32" cy="32" r="25" class="orbit" />
      <circle cx="32" cy="32" r="14" class="orbit" />
      <circle cx="32" cy="32" r="5.5" class="sun" />
      <circle cx="54" cy="20" r="5" class="right-planet" />
      <circle cx="20" cy="39" r="4" class="inner-planet" />
      <circle cx="15" cy="14" r="4.5" class="top-planet" />
    </svg>
    <span>Orrery</span>
  </a>
</template>

<style scoped>
.brand {
  display: flex;
  align-items: center;
  gap: 0.6rem;
  text-decoration: none;
  color: var(--ink);
  font: 500 1.5rem/1 var(--serif);
  letter-spacing: 0.01em;
}
.brand svg { width: 30px; height: 30px; }
.orbit { fill: none; stroke: var(--accent); stroke-width: 2.5; }
.sun { fill: var(--accent); }
.right-planet { fill: var(--node-0); }
.inner-planet { fill: var(--node-1); }
.top-planet { fill: var(--node-2); }
</style>
