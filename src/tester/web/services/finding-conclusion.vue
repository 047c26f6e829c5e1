<script setup lang="ts">
// The outcome of a finding beside the right ones, and its fix.

import LegibleText from '../../../web/style/legible-text.vue';

defineProps<{ outcomes: readonly (readonly string[])[]; advice: string | undefined }>();
</script>

<template>
  <div class="conclusion small" data-conclusion>
    <table aria-label="Outcomes">
      <tbody>
        <tr v-for="(row, index) in outcomes" :key="index" :class="{ muted: index === 0, wrong: index === 1 }">
          <td v-for="(cell, column) in row" :key="column"><LegibleText :text="cell" /></td>
        </tr>
      </tbody>
    </table>
    <p v-if="advice"><b>Fix.</b> {{ advice }}</p>
  </div>
</template>

<style scoped>
.conclusion { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem 1.5rem; overflow-wrap: anywhere; }
table { width: auto; border-spacing: 0; }
td { padding: 0 1rem 0 0; }
.wrong { color: var(--bad); font-weight: 600; }
p { flex: 1 1 20rem; padding: 0.4rem 0.8rem; border-left: 3px solid var(--good); background: var(--surface); }
</style>
