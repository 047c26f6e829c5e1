<script setup lang="ts">
// Shown when the user requests a fork (a rerun with changes) on a page that holds only a recording. It offers
// the shell command that runs the fork.

import { computed, ref, watch } from 'vue';
import CopyButton from '../controls/copy-button.vue';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';

const player = usePlayer();
const dialog = ref<HTMLDialogElement>();
const command = computed(() => player.unavailableFork.value?.command ?? '');

// The player opens the dialog by setting `unavailableFork`; closing the dialog clears it.
watch(player.unavailableFork, (fork) => {
  if (fork !== undefined) dialog.value?.showModal();
});
</script>

<template>
  <dialog
    ref="dialog" aria-labelledby="command-dialog-title" data-command
    @click.self="dialog?.close()" @close="player.unavailableFork.value = undefined"
  >
    <h2 id="command-dialog-title"><LegibleText :text="player.unavailableFork.value?.name" /></h2>
    <template v-if="command">
      <p>This page holds the run as it was recorded. The command runs it again with this change,
        and shows both side by side:</p>
      <pre tabindex="0"><code>{{ command }}</code></pre>
    </template>
    <p v-else>This page holds the run as it was recorded, and no command can run it again.</p>
    <div>
      <button type="button" @click="dialog?.close()">Close</button>
      <CopyButton v-if="command" class="primary" :get-text="() => command" advice="Select the command to copy it" />
    </div>
  </dialog>
</template>

<style scoped>
dialog { width: min(40rem, 94vw); }
p { margin: 0.5rem 0; color: var(--soft); }
pre {
  margin: 0.6rem 0 1.1rem;
  padding: 0.7rem 0.9rem;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
  background: var(--stage);
  border: 1px solid var(--line);
  border-radius: 9px;
}
div { display: flex; justify-content: flex-end; gap: 0.6rem; }
</style>
