<script setup lang="ts">
// Lists the keys of the live cluster, or of the selected node, by prefix and page. Each is a button that selects it.

import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import SteadyButton from '../../web/controls/steady-button.vue';
import LegibleText from '../../web/style/legible-text.vue';
import { formatNodeList } from './card.ts';
import { type ControllerClient, describeFailure, encodeKey } from './controller-client.ts';
import type { KeysResponse } from './controller-responses.ts';
import { formatKeyName } from './key-name.ts';

const props = defineProps<{
  controller: ControllerClient;
  /** Changes whenever the keys may have changed. */
  revision: string;
  /** The number of nodes that should hold each key. */
  replicaCount: number;
  /** Members of the ring whose keys the controller does not list. */
  unaskedNodes: readonly number[];
  selectedKey: string;
  /** Undefined for the whole cluster. */
  selectedNode: number | undefined;
}>();
const emit = defineEmits<{ select: [key: string]; showAll: [] }>();

const KEYS_PER_PAGE = 50;
const RETRY_MS = 2_000;

const section = ref<HTMLElement>();
const prefix = ref('');
/** The cursors that led to the current page. */
const cursors = shallowRef<readonly string[]>([]);
/** Undefined while loading, and after an error. */
const page = shallowRef<KeysResponse>();
const error = ref('');
let isLoading = false;

const isWholeCluster = computed(() => props.selectedNode === undefined);
const title = computed(() => (isWholeCluster.value ? 'Keys' : `Keys on n${props.selectedNode}`));
const path = computed(() => {
  const base = isWholeCluster.value ? '/cluster' : `/cluster/nodes/${props.selectedNode}`;
  const cursor = cursors.value.length === 0 ? '' : `&cursor=${cursors.value.at(-1)}`;
  return `${base}/keys?limit=${KEYS_PER_PAGE}&prefix=${encodeKey(prefix.value)}${cursor}`;
});
const unlistedNodes = computed(() => [
  ...(page.value?.unanswered_node_ids ?? []),
  ...(isWholeCluster.value ? props.unaskedNodes : []),
]);
const emptyText = computed(() => {
  if (page.value?.cursor !== undefined) return 'This page has only deleted keys.';
  if (cursors.value.length > 0) return 'No further keys.';
  return prefix.value === '' ? 'No keys.' : 'No key begins with that.';
});

/** Sends one request at a time, and another if the wanted page or the keys have changed meanwhile. */
async function load(): Promise<void> {
  if (isLoading) return;
  isLoading = true;
  const [askedPath, askedRevision] = [path.value, props.revision];
  const response = await props.controller.request('GET', askedPath);
  isLoading = false;
  if (askedPath !== path.value) return load();
  page.value = response.status === 200 ? JSON.parse(response.text) : undefined;
  error.value = response.status === 200 ? '' : describeFailure(response);
  if (askedRevision !== props.revision) return load();
}

watch([prefix, () => props.selectedNode], () => (cursors.value = []), { flush: 'sync' });
watch(path, () => (page.value = undefined));
watch([path, () => props.revision], load, { immediate: true });

const retryTimer = setInterval(() => {
  if (!document.hidden && page.value?.unanswered_node_ids.length !== 0) void load();
}, RETRY_MS);
onBeforeUnmount(() => clearInterval(retryTimer));

/** The button disappears, so the list takes over the keyboard's focus. */
function showAll(): void {
  section.value?.focus();
  emit('showAll');
}
</script>

<template>
  <section ref="section" class="list" tabindex="-1" data-keys>
    <div class="bar">
      <h2>
        {{ title }}
        <button v-if="!isWholeCluster" type="button" class="small quiet" @click="showAll">show all</button>
      </h2>
      <input
        v-model="prefix" type="text" class="mono" autocomplete="off" autocapitalize="off"
        placeholder="Search by prefix" aria-label="Search by prefix" data-prefix
      />
      <span v-if="cursors.length > 0 || page?.cursor !== undefined" class="pages small numbers" data-repeats>
        <SteadyButton :disabled="cursors.length === 0" @click="cursors = cursors.slice(0, -1)">Previous</SteadyButton>
        page {{ cursors.length + 1 }}
        <SteadyButton :disabled="page?.cursor === undefined" @click="cursors = cursors.concat(page?.cursor ?? [])">Next</SteadyButton>
      </span>
    </div>
    <p v-if="error !== ''" class="small warning" role="status" data-unlisted>The keys cannot be listed: {{ error }}</p>
    <p v-else-if="page === undefined" class="small muted">loading …</p>
    <p v-else-if="unlistedNodes.length > 0" class="small warning" role="status" data-unlisted>
      {{ formatNodeList(unlistedNodes) }} gave no list, so keys may be missing or outdated here.
    </p>
    <p v-else-if="page.keys.length === 0" class="small muted">{{ emptyText }}</p>
    <ul v-if="page !== undefined && page.keys.length > 0" tabindex="0" :aria-label="title">
      <li v-for="{ key, node_ids: holders } in page.keys" :key="key">
        <button type="button" :aria-pressed="key === selectedKey" @click="emit('select', key)">
          <LegibleText class="mono" :text="formatKeyName(key)" />
          <span
            v-if="isWholeCluster && holders.length < replicaCount" class="small muted"
            :title="`Only ${formatNodeList(holders)} reported its newest value`"
          >{{ ` ${holders.length}/${replicaCount}` }}</span>
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.list { display: flex; flex-direction: column; gap: 0.5rem; min-height: 0; }
.bar, .pages { display: flex; flex-wrap: wrap; align-items: center; gap: 0.5rem; }
input { flex: 1 1 9rem; min-width: 0; }
.warning { color: var(--warning); }
h2 button { font-family: var(--sans); color: var(--accent); }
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
