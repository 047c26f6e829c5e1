<script setup lang="ts">
// The search dialog. It finds bundled testcases, and keys and events of the current run.

import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import { keyName } from '../../trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import type { Example } from '../testcases/example.ts';
import { createExample, findExamples } from '../testcases/example.ts';

const emit = defineEmits<{ run: [file: string] }>();

const player = usePlayer();
const dialog = ref<HTMLDialogElement>();
const query = ref('');
const examples = shallowRef<readonly Example[]>([]);
const matchingEvents = shallowRef<readonly { readonly eventIndex: number; readonly text: string }[]>([]);
const activeIndex = ref(0);

const MAX_RESULTS = { examples: 60, keys: 8, events: 12 };
/** Events are searched only for queries of at least this length, since shorter ones match too many. */
const MIN_SEARCH_LENGTH = 2;
const SEARCH_DELAY_MS = 150;

interface SearchResult {
  readonly id: string;
  readonly group: string;
  readonly text: string;
  readonly detail: string;
  /** The folder of a testcase, such as `museum`. */
  readonly folder?: string;
  readonly onSelect: () => void;
}

const results = computed<readonly SearchResult[]>(() => {
  const keys = player.currentBranch.value?.playback.keys ?? [];
  const matchingKeys =
    query.value === '' ? [] : keys.filter((key) => key.includes(query.value)).slice(0, MAX_RESULTS.keys);
  return [
    ...findExamples(examples.value, query.value)
      .slice(0, MAX_RESULTS.examples)
      .map(({ file, title, isMeantToFail }) => ({
        id: file,
        group: 'Testcases',
        text: title,
        folder: file.split('/').slice(0, -1).join('/'),
        detail: isMeantToFail ? 'shows a failure' : '',
        onSelect: () => emit('run', file),
      })),
    ...matchingKeys.map((key) => ({
      id: `key ${key}`,
      group: 'Keys of this run',
      text: keyName(key),
      detail: '',
      onSelect: () => {
        player.selectedKey.value = key;
      },
    })),
    ...matchingEvents.value.map(({ eventIndex, text }) => ({
      id: `event ${eventIndex}`,
      group: 'Events of this run',
      text,
      detail: `tick ${player.currentBranch.value?.playback.log.tick[eventIndex] ?? 0}`,
      onSelect: () => player.goToEvent(eventIndex + 1),
    })),
  ];
});

let searchTimer = 0;
// Testcases and keys are filtered at once. Searching the events is slow, so it is debounced.
watch([query, player.currentBranch], () => {
  activeIndex.value = 0;
  matchingEvents.value = [];
  clearTimeout(searchTimer);
  if (query.value.length >= MIN_SEARCH_LENGTH)
    searchTimer = window.setTimeout(() => void findEvents(query.value), SEARCH_DELAY_MS);
});

async function findEvents(text: string) {
  const branch = player.currentBranch.value;
  if (branch === undefined) return;
  const eventIndexes = [
    ...(await player.runSource.call('find', branch.run, text)).slice(0, MAX_RESULTS.events),
  ];
  const descriptions = await player.runSource.call('wordsOf', branch.run, eventIndexes);
  if (query.value === text && player.currentBranch.value === branch)
    matchingEvents.value = eventIndexes.map((eventIndex, index) => ({
      eventIndex,
      text: descriptions[index] ?? '',
    }));
}

/**
 * Set when the dialog first opens. The testcases are loaded only then, to keep the initial download small.
 */
let examplesLoaded: Promise<void> | undefined;

async function loadExamples() {
  const { testcases } = await import('../testcases/bundled-testcases.ts');
  examples.value = [...testcases].map(([file, text]) => createExample(file, text));
}

async function open() {
  query.value = '';
  dialog.value?.showModal();
  examplesLoaded ??= loadExamples();
  await examplesLoaded;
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
  if (event.key === 'Enter') {
    // The testcases may still be loading if the user types quickly.
    await Promise.allSettled([examplesLoaded]);
    if (dialog.value?.open === true) choose(results.value[activeIndex.value]);
  }
  if (step === undefined) return;
  event.preventDefault();
  const { length } = results.value;
  activeIndex.value = (activeIndex.value + step + length) % Math.max(1, length);
  await nextTick();
  document.getElementById(`choice-${activeIndex.value}`)?.scrollIntoView({ block: 'nearest' });
}

defineExpose({ open });
</script>

<template>
  <dialog ref="dialog" aria-label="Search" @click.self="dialog?.close()">
    <input
      v-model="query"
      type="text" role="combobox" aria-label="Search testcases, keys and events"
      placeholder="Search testcases, keys and events" aria-expanded="true" aria-controls="choices"
      :aria-activedescendant="results.length > 0 ? `choice-${activeIndex}` : undefined"
      autocomplete="off" spellcheck="false" data-search
      @keydown="handleKey"
    />
    <ul id="choices" role="listbox" aria-label="Found">
      <template v-for="(result, index) in results" :key="result.id">
        <li v-if="result.group !== results[index - 1]?.group" class="group small" role="presentation">
          {{ result.group }}
        </li>
        <li
          :id="`choice-${index}`" role="option" :aria-selected="index === activeIndex"
          :data-choice="result.id"
          @click="choose(result)" @pointermove="activeIndex = index"
        >
          <LegibleText :text="result.text" /> <span class="small" :class="result.detail === 'shows a failure' ? 'bad' : 'muted'">
            {{ result.detail }}
          </span> <span v-if="result.folder" class="small muted" data-folder>{{ result.folder }}</span>
        </li>
      </template>
    </ul>
    <p v-if="results.length === 0" class="muted none">nothing found</p>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(44rem, 94vw);
  max-height: 76vh;
  margin: 9vh auto auto;
  padding: 0;
  overflow: hidden;
  color: var(--ink);
  background: var(--surface);
  border: 1px solid var(--line-strong);
  border-radius: 14px;
  box-shadow: var(--shadow);
}
dialog[open] { display: grid; grid-template-rows: auto minmax(0, 1fr); }
dialog::backdrop { background: rgb(0 0 0 / 45%); }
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
input:focus-visible { outline: none; border-bottom-color: var(--brass); }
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
li[aria-selected="true"] { background: color-mix(in srgb, var(--brass) 18%, transparent); }
.group { padding: 0.6rem 0.7rem 0.2rem; color: var(--muted); }
.bad { color: var(--bad); }
.none { padding: 1rem 1.1rem; }
</style>
