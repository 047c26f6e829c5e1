<script setup lang="ts">
// The search dialog. It finds bundled testcases, and keys and events of the current run.

import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import { formatKey } from '../../sim/trace/format/name.ts';
import { useEventSearch } from '../panels/use-event-search.ts';
import { usePlayer } from '../player/player.ts';
import { useAsync } from '../player/use-async.ts';
import LegibleText from '../style/legible-text.vue';
import type { TestcaseEntry } from '../testcases/search-testcases.ts';
import { createTestcaseEntry, FAILURE_TAG, searchTestcases } from '../testcases/search-testcases.ts';

const emit = defineEmits<{ run: [file: string] }>();

const player = usePlayer();
const dialog = ref<HTMLDialogElement>();
const query = ref('');
const testcaseEntries = shallowRef<readonly TestcaseEntry[]>([]);
const activeIndex = ref(0);

const MAX_RESULTS = { keys: 8, events: 12 };
/** Shorter queries would match too many events. */
const MIN_EVENT_QUERY_LENGTH = 2;

const eventQuery = computed(() => (query.value.length < MIN_EVENT_QUERY_LENGTH ? '' : query.value));
const { matches, isSearching } = useEventSearch(player, eventQuery);
const matchingEvents = useAsync(async () => {
  if (isSearching.value || matches.value === undefined) return [];
  const eventIndexes = [...matches.value.slice(0, MAX_RESULTS.events)];
  const texts = await player.query('describeEvents', eventIndexes);
  return eventIndexes.map((eventIndex, index) => ({ eventIndex, text: texts?.[index] ?? '' }));
});

interface SearchResult {
  readonly id: string;
  readonly group: string;
  readonly text: string;
  readonly detail?: string;
  /** For a testcase: its folder, such as `museum`, or else its file, and whether it demonstrates a failure. */
  readonly folder?: string;
  readonly isMeantToFail?: boolean;
  readonly onSelect: () => void;
}

const results = computed<readonly SearchResult[]>(() => {
  const keys = player.currentBranch.value?.playback.keys ?? [];
  const matchingKeys =
    query.value === '' ? [] : keys.filter((key) => key.includes(query.value)).slice(0, MAX_RESULTS.keys);
  return [
    ...searchTestcases(testcaseEntries.value, query.value).map(({ file, title, isMeantToFail }) => ({
      id: file,
      group: 'Testcases',
      text: title,
      folder: file.split('/').slice(0, -1).join('/') || file,
      isMeantToFail,
      onSelect: () => emit('run', file),
    })),
    ...matchingKeys.map((key) => ({
      id: `key ${key}`,
      group: 'Keys of this run',
      text: formatKey(key),
      onSelect: () => {
        player.selectedKey.value = key;
      },
    })),
    ...(matchingEvents.value ?? []).map(({ eventIndex, text }) => ({
      id: `event ${eventIndex}`,
      group: 'Events of this run',
      text,
      detail: `tick ${player.currentBranch.value?.playback.log.tick[eventIndex] ?? 0}`,
      onSelect: () => player.goPastEvent(eventIndex),
    })),
  ];
});

watch([query, player.currentBranch], () => {
  activeIndex.value = 0;
});

/** Set when the dialog first opens. Loading the testcases only then keeps the initial download small. */
let testcasesLoaded: Promise<void> | undefined;

async function loadTestcases() {
  const { testcases } = await import('../testcases/bundled-testcases.ts');
  testcaseEntries.value = [...testcases].map(([file, text]) => createTestcaseEntry(file, text));
}

async function open() {
  query.value = '';
  dialog.value?.showModal();
  testcasesLoaded ??= loadTestcases();
  await testcasesLoaded;
}

function choose(result: SearchResult | undefined) {
  if (result === undefined) return;
  dialog.value?.close();
  result.onSelect();
}

async function handleKey(event: KeyboardEvent) {
  // Suppress the page's shortcuts while the dialog is open.
  event.stopPropagation();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === 'Enter' && !event.isComposing) {
    // Otherwise the key would also press the button that gets the focus back, and so reopen the dialog.
    event.preventDefault();
    // The testcases may still be loading if the user types quickly.
    await Promise.allSettled([testcasesLoaded]);
    if (dialog.value?.open === true) choose(results.value[activeIndex.value]);
  }
  if (step === undefined) return;
  event.preventDefault();
  const { length } = results.value;
  activeIndex.value = (activeIndex.value + step + length) % Math.max(1, length);
  await nextTick();
  document.getElementById(`result-${activeIndex.value}`)?.scrollIntoView({ block: 'nearest' });
}

defineExpose({ open });
</script>

<template>
  <dialog ref="dialog" aria-label="Search" @click.self="dialog?.close()">
    <input
      v-model="query"
      type="text" role="combobox" aria-label="Search testcases, keys and events"
      placeholder="Search testcases, keys and events" aria-expanded="true" aria-controls="results"
      :aria-activedescendant="results.length > 0 ? `result-${activeIndex}` : undefined"
      autocomplete="off" spellcheck="false" data-search
      @keydown="handleKey"
    />
    <ul id="results" role="listbox" aria-label="Found">
      <template v-for="(result, index) in results" :key="result.id">
        <li v-if="result.group !== results[index - 1]?.group" class="group small" role="presentation">
          {{ result.group }}
        </li>
        <li
          :id="`result-${index}`" role="option" :aria-selected="index === activeIndex"
          :data-choice="result.id"
          @click="choose(result)" @pointermove="activeIndex = index"
        >
          <LegibleText :text="result.text" />
          <span v-if="result.isMeantToFail" class="small bad">{{ FAILURE_TAG }}</span>
          <span v-if="result.detail" class="small muted">{{ result.detail }}</span>
          <span v-if="result.folder" class="small muted" data-folder>{{ result.folder }}</span>
        </li>
      </template>
    </ul>
    <p v-if="results.length === 0" class="muted none">
      {{ isSearching || testcaseEntries.length === 0 ? 'searching …' : 'nothing found' }}
    </p>
  </dialog>
</template>

<style scoped>
dialog { width: min(44rem, 94vw); max-height: 76vh; margin: 9vh auto auto; padding: 0; overflow: hidden; }
dialog[open] { display: grid; grid-template-rows: auto minmax(0, 1fr); }
input {
  width: 100%;
  min-height: 50px;
  border: 0;
  border-bottom: 1px solid var(--line);
  border-radius: 0;
  padding: 0 1.1rem;
  font-size: 1.05rem;
  background: none;
}
input:focus-visible { outline: none; border-bottom-color: var(--accent); }
ul { list-style: none; margin: 0; padding: 0.3rem 0.4rem 0.6rem; overflow: auto; }
li[role="option"] {
  display: flex;
  gap: 0.8rem;
  align-items: baseline;
  padding: 0.38rem 0.7rem;
  border-radius: 8px;
  cursor: pointer;
  overflow-wrap: anywhere;
}
li > :first-child { margin-right: auto; }
li span { white-space: nowrap; }
li[aria-selected="true"] { background: color-mix(in srgb, var(--accent) 18%, transparent); }
.group { padding: 0.6rem 0.7rem 0.2rem; color: var(--muted); }
.bad { color: var(--bad); }
.none { padding: 1rem 1.1rem; }
</style>
