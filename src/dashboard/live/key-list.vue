<script setup lang="ts">
// Lists the keys of the live cluster, or of the selected node, as buttons that select a key.

import { computed } from 'vue';
import LegibleText from '../style/legible-text.vue';

const props = defineProps<{
  /** Undefined while loading. */
  keys: readonly string[] | undefined;
  /** The error of the last listing, or '' if it succeeded. */
  listError: string;
  selectedKey: string;
  /** The selected node; undefined for the whole cluster. */
  node: number | undefined;
}>();
const emit = defineEmits<{ chosen: [key: string]; all: [] }>();

const title = computed(() => (props.node === undefined ? 'All keys' : `Keys on n${props.node}`));

const MAX_LENGTH = 80;
const truncate = (text: string) => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)} …` : text);
</script>

<template>
  <section class="list" data-keys>
    <h2>
      {{ title }}
      <button
        v-if="node !== undefined"
        type="button" class="small quiet"
        @click="emit('all')"
      >show all</button>
    </h2>
    <p
      v-if="listError !== ''"
      class="small unlisted" role="status" data-unlisted
    >{{ node === undefined ? 'These are the keys known from nodes that reply. ' : '' }}The full list is not available now ({{ listError }})</p>
    <p v-else-if="keys === undefined" class="small muted">
      {{ node === undefined ? 'looking …' : `n${node} has not answered yet` }}
    </p>
    <p v-else-if="keys.length === 0" class="small muted">
      {{ node === undefined ? 'None yet: put one, or some random ones.' : 'It holds none.' }}
    </p>
    <ul v-if="keys !== undefined && keys.length > 0" tabindex="0" :aria-label="title">
      <li v-for="key in keys" :key="key">
        <button type="button" class="mono" :aria-pressed="key === selectedKey" @click="emit('chosen', key)">
          <LegibleText :text="truncate(key)" />
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.list { display: flex; flex-direction: column; gap: 0.5rem; min-height: 0; }
.unlisted { color: var(--doubt); }
h2 button { font-family: var(--sans); min-height: 0; color: var(--brass); }
ul {
  min-height: 0;
  list-style: none;
  margin: 0;
  padding: 0 0 0.2rem;
  display: flex;
  flex-wrap: wrap;
  align-content: start;
  gap: 0.35rem;
  max-height: 15rem;
  overflow: auto;
}
li { min-width: 0; }
li button { min-height: 28px; padding: 0.1rem 0.6rem; text-align: left; overflow-wrap: anywhere; }
</style>
