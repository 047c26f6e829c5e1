<script setup lang="ts">
// The "scenario" tab: shows the current run as a testcase file to copy or download. A page that can simulate
// fills the slots with an editor.

import { computed } from 'vue';
import CopyButton from '../controls/copy-button.vue';
import { usePlayer } from '../player/player.ts';
import { useAsync } from '../player/use-async.ts';
import { addExtension } from '../testcases/add-extension.ts';

/** `draft` is what the user has made of the file. */
const props = defineProps<{ draft?: string | undefined }>();

const player = usePlayer();
const exported = useAsync(() => player.query('exportScenario'));
/** Undefined while loading. */
const text = computed(() => props.draft ?? exported.value);
/** A typed text that has run with an own node, and does not name it, would be another run in the terminal. */
const lacksNode = computed(
  () =>
    player.branch.playback.ownNode !== undefined &&
    props.draft !== undefined &&
    props.draft === player.request.value?.text &&
    !/^ownNode:/m.test(props.draft),
);
const savedText = computed(() => (lacksNode.value ? exported.value : text.value));
/** The browser reads a download's URL after the click has returned, so it is revoked with a delay. */
const REVOKE_DELAY_MS = 1_000;

function download(content: string) {
  const url = URL.createObjectURL(new Blob([content]));
  const link = document.createElement('a');
  link.href = url;
  link.download = addExtension('scenario', content);
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS);
}
</script>

<template>
  <section class="scenario" aria-label="Scenario">
    <slot :text="text">
      <p class="small muted">The shown run as a testcase file. Download it to change it, and run it with orrery.</p>
      <textarea :value="text" class="file mono" readonly aria-label="Testcase file" data-scenario></textarea>
    </slot>
    <div class="row">
      <slot name="buttons" :text="text"></slot>
      <CopyButton v-if="savedText" :get-text="() => savedText ?? ''" advice="Select the text to copy it" data-copy />
      <button type="button" :disabled="!savedText" @click="download(savedText ?? '')">Download</button>
      <span v-if="lacksNode" class="small muted">The copy also names your node.</span>
    </div>
  </section>
</template>

<style scoped>
.scenario { height: 100%; display: flex; flex-direction: column; gap: 0.6rem; }
.scenario :deep(.file) {
  flex: 1 1 16rem;
  min-height: 8rem;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: 9px;
  background: var(--stage);
  color: var(--ink);
  font-size: var(--small);
}
textarea { resize: none; padding: 0.6rem 0.7rem; line-height: 1.5; }
.row { display: flex; flex-wrap: wrap; gap: 0.5rem; }
</style>
