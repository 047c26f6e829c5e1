<script setup lang="ts">
import LegibleText from '../style/legible-text.vue';

defineProps<{
  keys: readonly string[] | undefined;
  /** Why the latest request for the list failed; '' if it did not. */
  unlisted: string;
  shown: string;
  node: number | undefined;
}>();
const emit = defineEmits<{ chosen: [key: string]; all: [] }>();

const MAX_LENGTH = 80;
const short = (text: string) => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)} …` : text);
</script>

<template>
  <section class="list" data-keys>
    <h2>{{ node === undefined ? 'All keys' : `Keys on n${node}` }} <button v-if="node !== undefined" type="button" class="small quiet" @click="emit('all')">show all</button></h2>
    <p v-if="unlisted !== ''" class="small unlisted" role="status" data-unlisted>{{ node === undefined ? 'These are the keys known from nodes that reply. ' : '' }}The full list is not available now ({{ unlisted }})</p>
    <p v-else-if="keys === undefined" class="small muted">{{ node === undefined ? 'looking …' : `n${node} has not answered yet` }}</p>
    <p v-else-if="keys.length === 0" class="small muted">{{ node === undefined ? 'None yet: put one, or some random ones.' : 'It holds none.' }}</p>
    <ul v-if="keys !== undefined && keys.length > 0" tabindex="0" :aria-label="node === undefined ? 'All keys' : `Keys on n${node}`">
      <li v-for="key in keys" :key="key"><button type="button" class="mono" :aria-pressed="key === shown" @click="emit('chosen', key)"><LegibleText :text="short(key)" /></button></li>
    </ul>
  </section>
</template>

<style scoped>
.list { display: flex; flex-direction: column; gap: 0.5rem; min-height: 0; }
.unlisted { color: var(--doubt); }
h2 button { font-family: var(--sans); min-height: 0; color: var(--brass); }
ul { min-height: 0; list-style: none; margin: 0; padding: 0 0 0.2rem; display: flex; flex-wrap: wrap; align-content: start; gap: 0.35rem; max-height: 15rem; overflow: auto; }
li { min-width: 0; }
li button { min-height: 28px; padding: 0.1rem 0.6rem; text-align: left; overflow-wrap: anywhere; }
</style>
