<script setup lang="ts">
// The "scenario" tab: shows the current run as a YAML testcase to copy or download. If the page can simulate,
// the user can also edit and rerun it.

import { ref, watch } from 'vue';
import { useCopy } from '../controls/use-copy.ts';
import { usePlayer } from '../player/player.ts';

const player = usePlayer();
/** The current run as a testcase file; '' while loading. */
const text = ref('');
const isEdited = ref(false);
const { copyStatus, copy } = useCopy();
const { canRunTestcases } = player.runSource;
const COPY_LABELS = { idle: 'Copy', copied: 'Copied', failed: 'Select the text to copy it' };
const FILE_NAME = 'scenario.yaml';
/** The browser reads a download's URL after the click has returned, so it is revoked with a delay. */
const REVOKE_DELAY_MS = 1_000;
const hint = canRunTestcases
  ? 'Change it and run it here; or drop another file anywhere on this page.'
  : 'Download it to change it, and run it with orrery.';

// Load the file of each new branch, without overwriting what the user has typed in the meantime.
watch(
  player.currentBranch,
  async (branch) => {
    isEdited.value = false;
    text.value = '';
    if (branch === undefined) return;
    const yaml = await player.runSource.call('exportScenario', branch.runId);
    if (player.currentBranch.value === branch && !isEdited.value) text.value = yaml;
  },
  { immediate: true },
);

async function run() {
  if (!canRunTestcases) return;
  await player.open({
    ...player.request.value,
    file: FILE_NAME,
    text: text.value,
    seed: undefined,
    changes: [],
  });
}

function download() {
  const url = URL.createObjectURL(new Blob([text.value], { type: 'application/yaml' }));
  const link = document.createElement('a');
  link.href = url;
  link.download = FILE_NAME;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS);
}
</script>

<template>
  <form class="editor" aria-label="Scenario" @submit.prevent="run">
    <p class="small muted">The shown run as a testcase file. {{ hint }}</p>
    <textarea
      v-model="text"
      class="mono" spellcheck="false" :readonly="!canRunTestcases" aria-label="Testcase file"
      data-scenario
      @input="isEdited = true" @keydown.ctrl.enter="run" @keydown.meta.enter="run"
    ></textarea>
    <div class="row">
      <button
        v-if="canRunTestcases"
        type="submit" class="primary" :disabled="text === '' || player.isBusy.value" data-run
      >Run it</button>
      <button type="button" :disabled="text === ''" data-copy @click="copy(text)">
        {{ COPY_LABELS[copyStatus] }}
      </button>
      <button type="button" :disabled="text === ''" @click="download">Download</button>
    </div>
  </form>
</template>

<style scoped>
.editor { height: 100%; display: grid; grid-template-rows: auto minmax(0, 1fr) auto; gap: 0.6rem; }
textarea {
  width: 100%;
  min-height: 260px;
  resize: none;
  padding: 0.6rem 0.7rem;
  border: 1px solid var(--line);
  border-radius: 9px;
  background: var(--stage);
  color: var(--ink);
  font-size: var(--small);
  line-height: 1.5;
}
.row { display: flex; flex-wrap: wrap; gap: 0.5rem; }
</style>
