<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue';
import { keyName } from '../../trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import type { Example } from '../testcases/example.ts';
import { createExample, findExamples } from '../testcases/example.ts';

const emit = defineEmits<{ run: [file: string] }>();

const player = usePlayer();
const box = ref<HTMLDialogElement>();
const typed = ref('');
const examples = shallowRef<readonly Example[]>([]);
const events = shallowRef<readonly { readonly at: number; readonly text: string }[]>([]);
const active = ref(0);

const MAX_CHOICES = { examples: 60, keys: 8, events: 12 };
/** A shorter text would match too many events. */
const MIN_SEARCH_LENGTH = 2;
const SEARCH_DELAY_MS = 150;

interface Choice {
  readonly id: string;
  readonly group: string;
  readonly text: string;
  readonly detail: string;
  /** The folder of a testcase, such as `museum`. */
  readonly folder?: string;
  readonly act: () => void;
}

const choices = computed<readonly Choice[]>(() => {
  const keys = player.shown.value?.playback.keys ?? [];
  const matchingKeys =
    typed.value === '' ? [] : keys.filter((key) => key.includes(typed.value)).slice(0, MAX_CHOICES.keys);
  return [
    ...findExamples(examples.value, typed.value)
      .slice(0, MAX_CHOICES.examples)
      .map(({ file, title, isMeantToFail }) => ({
        id: file,
        group: 'Testcases',
        text: title,
        folder: file.split('/').slice(0, -1).join('/'),
        detail: isMeantToFail ? 'shows a failure' : '',
        act: () => emit('run', file),
      })),
    ...matchingKeys.map((key) => ({
      id: `key ${key}`,
      group: 'Keys of this run',
      text: keyName(key),
      detail: '',
      act: () => {
        player.key.value = key;
      },
    })),
    ...events.value.map(({ at, text }) => ({
      id: `event ${at}`,
      group: 'Events of this run',
      text,
      detail: `tick ${player.shown.value?.playback.log.tick[at] ?? 0}`,
      act: () => player.goToEvent(at + 1),
    })),
  ];
});

let searchTimer = 0;
watch([typed, player.shown], () => {
  active.value = 0;
  events.value = [];
  clearTimeout(searchTimer);
  if (typed.value.length >= MIN_SEARCH_LENGTH)
    searchTimer = window.setTimeout(() => void findEvents(typed.value), SEARCH_DELAY_MS);
});

async function findEvents(text: string) {
  const branch = player.shown.value;
  if (branch === undefined) return;
  const found = [...(await player.runSource.ask('find', branch.run, text)).slice(0, MAX_CHOICES.events)];
  const words = await player.runSource.ask('wordsOf', branch.run, found);
  if (typed.value === text && player.shown.value === branch)
    events.value = found.map((at, nth) => ({ at, text: words[nth] ?? '' }));
}

let loading: Promise<void> | undefined;

async function loadExamples() {
  const { testcases } = await import('../testcases/bundled-testcases.ts');
  examples.value = [...testcases].map(([file, text]) => createExample(file, text));
}

async function open() {
  typed.value = '';
  box.value?.showModal();
  loading ??= loadExamples();
  await loading;
}

function choose(choice: Choice | undefined) {
  if (choice === undefined) return;
  box.value?.close();
  choice.act();
}

async function handleKey(event: KeyboardEvent) {
  event.stopPropagation();
  const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (event.key === 'Enter') {
    // The testcases may still be loading if the user types quickly.
    await Promise.allSettled([loading]);
    if (box.value?.open === true) choose(choices.value[active.value]);
  }
  if (by === 0) return;
  event.preventDefault();
  const { length } = choices.value;
  active.value = (active.value + by + length) % Math.max(1, length);
  await nextTick();
  document.getElementById(`choice-${active.value}`)?.scrollIntoView({ block: 'nearest' });
}

defineExpose({ open });
</script>

<template>
  <dialog ref="box" aria-label="Search" @click.self="box?.close()">
    <input
      v-model="typed" type="text" role="combobox" aria-label="Search testcases, keys and events" placeholder="Search testcases, keys and events"
      aria-expanded="true" aria-controls="choices" :aria-activedescendant="choices.length > 0 ? `choice-${active}` : undefined"
      autocomplete="off" spellcheck="false" data-search @keydown="handleKey"
    />
    <ul id="choices" role="listbox" aria-label="Found">
      <template v-for="(choice, nth) in choices" :key="choice.id">
        <li v-if="choice.group !== choices[nth - 1]?.group" class="group small" role="presentation">{{ choice.group }}</li>
        <li :id="`choice-${nth}`" role="option" :aria-selected="nth === active" :data-choice="choice.id" @click="choose(choice)" @pointermove="active = nth">
          <LegibleText :text="choice.text" /> <span class="small" :class="choice.detail === 'shows a failure' ? 'bad' : 'muted'">{{ choice.detail }}</span> <span v-if="choice.folder" class="small muted" data-folder>{{ choice.folder }}</span>
        </li>
      </template>
    </ul>
    <p v-if="choices.length === 0" class="muted none">nothing found</p>
  </dialog>
</template>

<style scoped>
dialog { width: min(44rem, 94vw); max-height: 76vh; margin: 9vh auto auto; padding: 0; overflow: hidden; color: var(--ink); background: var(--surface); border: 1px solid var(--line-strong); border-radius: 14px; box-shadow: var(--shadow); }
dialog[open] { display: grid; grid-template-rows: auto minmax(0, 1fr); }
dialog::backdrop { background: rgb(0 0 0 / 45%); }
input { width: 100%; min-height: 50px; border: 0; border-bottom: 1px solid var(--line); border-radius: 0; padding: 0 1.1rem; font-size: 1.05rem; background: none; }
input:focus-visible { outline: none; border-bottom-color: var(--brass); }
ul { list-style: none; margin: 0; padding: 0.3rem 0.4rem 0.6rem; overflow: auto; }
li[role="option"] { display: flex; gap: 0.8rem; align-items: baseline; padding: 0.38rem 0.7rem; border-radius: 8px; cursor: pointer; overflow-wrap: anywhere; }
li > :first-child { margin-right: auto; }
li span { white-space: nowrap; }
li[aria-selected="true"] { background: color-mix(in srgb, var(--brass) 18%, transparent); }
.group { padding: 0.6rem 0.7rem 0.2rem; color: var(--muted); }
.bad { color: var(--bad); }
.none { padding: 1rem 1.1rem; }
</style>
