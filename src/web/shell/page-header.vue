<script setup lang="ts">
// The header of the simulation player: testcase picker, seed input, verdict, and the lessons and theme
// buttons.

import { computed, ref } from 'vue';
import BrandMark from '../controls/brand-mark.vue';
import { isTyping } from '../controls/is-typing.ts';
import ThemeButton from '../controls/theme-button.vue';
import { useWindowEvent } from '../controls/use-window-event.ts';
import { withSeed } from '../link/served-run.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import RunVerdict from './run-verdict.vue';
import SearchBox from './search-box.vue';

const emit = defineEmits<{ run: [file: string]; lessons: [] }>();

const player = usePlayer();
const searchBox = ref<InstanceType<typeof SearchBox>>();
const MAX_SEED = Number.MAX_SAFE_INTEGER;

const { outcome } = player;
const file = computed(() => player.request.value?.file ?? '');
/** The file name as words, without its folder and extension, and the own node. */
const testcaseName = computed(() => {
  const words = file.value.replace(/^.*\/|\.(conf|yaml)$/g, '').replaceAll('-', ' ');
  const node = player.currentBranch.value?.playback.ownNode;
  return node ? `${words} with ${node}` : words;
});

/** Reruns the testcase with the entered seed, unless the browser finds it invalid and says so. */
function changeSeed(event: Event) {
  const field = event.target as HTMLInputElement;
  if (field.reportValidity()) runSeed(field.valueAsNumber);
}

function runSeed(seed: number) {
  const request = player.request.value;
  if (seed > MAX_SEED) player.error.value = new Error(`${MAX_SEED} is the largest seed; enter a smaller one`);
  else if (request !== undefined)
    withSeed(request, seed).then(
      (seeded) => player.open(seeded),
      (error: Error) => (player.error.value = error),
    );
}

/** Opens the search on `/`, unless the user is typing in a field or a dialog is open. */
function handleSearchShortcut(event: KeyboardEvent) {
  if (event.key !== '/' || event.ctrlKey || event.metaKey || event.altKey || isTyping(event)) return;
  event.preventDefault();
  void searchBox.value?.open();
}
useWindowEvent('keydown', handleSearchShortcut);
</script>

<template>
  <header>
    <BrandMark page-name="the simulation player" />
    <button
      type="button" class="testcase" aria-haspopup="dialog"
      :aria-label="`Testcase ${testcaseName}: choose another, or search`" data-testcase
      @click="searchBox?.open()"
    >
      <LegibleText class="name" :text="testcaseName || 'choose a testcase'" />
      <kbd aria-hidden="true">/</kbd>
    </button>
    <label class="seed">
      <span class="small muted">seed</span>
      <input
        type="number" min="0" :max="MAX_SEED" step="1" required :value="outcome?.seed ?? 1"
        class="numbers" :style="{ '--digits': `${outcome?.seed ?? 1}`.length }" data-seed
        @change="changeSeed"
      />
    </label>
    <button
      type="button" class="quiet next" aria-label="+1: another seed" title="Run under the next seed"
      @click="runSeed((outcome?.seed ?? 0) + 1)"
    >+1</button>
    <RunVerdict v-if="!player.history.value" />
    <div class="tools">
      <button type="button" class="quiet" @click="emit('lessons')">Lessons</button>
      <ThemeButton />
    </div>
    <SearchBox ref="searchBox" @run="emit('run', $event)" />
  </header>
</template>

<style scoped>
header {
  min-height: var(--header);
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0.3rem 0.7rem;
  padding: 0.45rem 1.25rem;
  border-bottom: 1px solid var(--line);
}
.testcase {
  display: inline-flex;
  align-items: center;
  gap: 0.7rem;
  max-width: 19rem;
  margin-left: 0.6rem;
}
.name { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
kbd {
  font: 500 0.75rem var(--sans);
  color: var(--muted);
  border: 1px solid var(--line);
  border-radius: 5px;
  padding: 0 0.4rem;
}
.seed { display: flex; align-items: center; gap: 0.4rem; }
/* The padding and the arrows of the field take up to 3rem. */
.seed input { width: max(5.5rem, var(--digits) * 0.7em + 3rem); }
.next { padding: 0 0.5rem; }
.tools { display: flex; margin-left: auto; }

@media (max-width: 899px) {
  header { padding: 0.5rem 0.8rem; }
  .testcase {
    margin-left: 0;
    flex: 1 1 9rem;
    max-width: none;
    justify-content: space-between;
    min-width: 0;
  }
  .seed input { width: max(4.2rem, var(--digits) * 0.7em + 3rem); }
  .next { display: none; }
  header :deep(.brand span) { display: none; }
}
</style>
