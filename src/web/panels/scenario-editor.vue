<script lang="ts">
import { reactive, watch } from 'vue';
import { attempt } from '../../base/lib/attempt.ts';

const STORAGE_KEY = 'orrery-drafts';
/** What the user has typed, by the run that was shown. It outlasts a change of the tab or of the run, and a reload. */
const drafts = reactive(
  attempt(() => new Map<string, string>(JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '[]'))) ??
    new Map<string, string>(),
);
watch(drafts, () => {
  const isSaved = attempt(() => {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify([...drafts]));
    return true;
  });
  // If storage is blocked or full, the browser asks before it leaves the page.
  window.onbeforeunload = isSaved || drafts.size === 0 ? null : (event) => event.preventDefault();
});
</script>

<script setup lang="ts">
// The "scenario" tab of a page that can simulate, where the user edits the testcase and runs it.

import { computed, ref, shallowRef } from 'vue';
import { usePlayer } from '../player/player.ts';
import { addExtension } from '../testcases/add-extension.ts';
import { InvalidInput } from '../simulator/run-source.ts';
import CodeEditor from './code-editor.vue';
import ScenarioFile from './scenario-file.vue';

const player = usePlayer();
const runKey = computed(() => JSON.stringify([player.request.value, player.branch.changes]));
const mistake = shallowRef<InvalidInput>();
const message = ref<HTMLElement>();

watch(runKey, () => {
  mistake.value = undefined;
});
watch(message, () => message.value?.scrollIntoView({ block: 'nearest' }));

function discard() {
  drafts.delete(runKey.value);
  mistake.value = undefined;
}

async function run(text = '') {
  const editedKey = runKey.value;
  const request = { ...player.request.value, file: addExtension('scenario', text), text, flags: undefined };
  mistake.value = undefined;
  if (await player.open({ ...request, seed: undefined, changes: [] })) {
    // The text moves to its own run, with its comments and with what was typed meanwhile.
    const draft = drafts.get(editedKey) ?? text;
    drafts.delete(editedKey);
    drafts.set(runKey.value, draft);
  } else if (player.error.value instanceof InvalidInput) {
    mistake.value = player.error.value;
    player.error.value = undefined;
  }
}
</script>

<template>
  <ScenarioFile :draft="drafts.get(runKey)">
    <template #default="{ text }">
      <p v-if="text === undefined" class="small muted" role="status">loading the shown run …</p>
      <p v-else class="small muted">
        {{ drafts.has(runKey) ? 'Your text.' : 'The shown run as a testcase file.' }}
        Change it and run it here, or drop another file anywhere on this page.
        <template v-if="drafts.size > 0 && !drafts.has(runKey)">What you typed for another run stays with that run.</template>
      </p>
      <CodeEditor
        class="file" :text="text" :marked-lines="mistake?.lines" data-scenario
        @edit="drafts.set(runKey, $event)" @submit="run(text)"
      />
      <p v-if="mistake" ref="message" role="alert" class="mistake small" tabindex="0" data-error>{{ mistake.message }}</p>
    </template>
    <template #buttons="{ text }">
      <button type="button" class="primary" :disabled="!text || player.isBusy.value" data-run @click="run(text)">
        Run it
      </button>
      <button v-if="drafts.has(runKey)" type="button" @click="discard">Discard</button>
    </template>
  </ScenarioFile>
</template>

<style scoped>
.mistake {
  flex: none;
  max-height: 5.5rem;
  overflow: auto;
  color: var(--bad);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
