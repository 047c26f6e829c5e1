<script setup lang="ts">
// Lists the keys of the live cluster, or of the selected node, as buttons that select a key.

import { computed, ref } from 'vue';
import LegibleText from '../style/legible-text.vue';

const props = defineProps<{
  /** Undefined while loading. */
  keys: readonly string[] | undefined;
  /** The error of the last listing, or '' if it succeeded. */
  listError: string;
  selectedKey: string;
  /** Undefined for the whole cluster. */
  selectedNode: number | undefined;
}>();
const emit = defineEmits<{ select: [key: string]; showAll: [] }>();

const isWholeCluster = computed(() => props.selectedNode === undefined);
const title = computed(() => (isWholeCluster.value ? 'All keys' : `Keys on n${props.selectedNode}`));

const MAX_SHOWN_LENGTH = 80;
const truncate = (text: string) =>
  text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)} …` : text;

const section = ref<HTMLElement>();

/** The button disappears, so the list takes over the keyboard's focus. */
function showAll(): void {
  section.value?.focus();
  emit('showAll');
}
</script>

<template>
  <section ref="section" class="list" tabindex="-1" data-keys>
    <h2>
      {{ title }}
      <button v-if="!isWholeCluster" type="button" class="small quiet" @click="showAll">show all</button>
    </h2>
    <p v-if="listError !== ''" class="small list-error" role="status" data-unlisted>
      {{ isWholeCluster ? 'These are the keys known from nodes that reply.' : '' }}
      The full list is not available now ({{ listError }})
    </p>
    <p v-else-if="keys === undefined" class="small muted">
      {{ isWholeCluster ? 'loading …' : `n${selectedNode} has not replied yet` }}
    </p>
    <p v-else-if="keys.length === 0" class="small muted">
      {{ isWholeCluster ? 'No keys yet. Add some with Put or Random data.' : 'This node stores no keys.' }}
    </p>
    <ul v-if="keys !== undefined && keys.length > 0" tabindex="0" :aria-label="title">
      <li v-for="key in keys" :key="key">
        <button type="button" class="mono" :aria-pressed="key === selectedKey" @click="emit('select', key)">
          <LegibleText :text="truncate(key)" />
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.list { display: flex; flex-direction: column; gap: 0.5rem; min-height: 0; }
.list-error { color: var(--warning); }
h2 button { font-family: var(--sans); min-height: 0; color: var(--accent); }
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
