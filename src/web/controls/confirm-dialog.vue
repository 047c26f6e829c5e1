<script setup lang="ts">
// A modal confirmation dialog for destructive actions. The parent shows it by calling the exposed `open`
// method. The `data-` attributes are for browser tests.

import { ref } from 'vue';

const dialog = ref<HTMLDialogElement>();
const content = ref({ title: '', text: '', action: '' });
let onConfirm: () => void = () => {};

/** Shows the dialog and calls `callback` if the user confirms. `action` labels the confirm button. */
function open(
  question: { readonly title: string; readonly text: string; readonly action: string },
  callback: () => void,
) {
  content.value = question;
  onConfirm = callback;
  dialog.value?.showModal();
}

function confirm() {
  dialog.value?.close();
  onConfirm();
}

defineExpose({ open });
</script>

<template>
  <dialog ref="dialog" aria-labelledby="question" data-confirm-dialog @click.self="dialog?.close()">
    <h2 id="question">{{ content.title }}</h2>
    <p>{{ content.text }}</p>
    <div>
      <button type="button" autofocus @click="dialog?.close()">Cancel</button>
      <button type="button" class="destructive" data-confirm-button @click="confirm">{{ content.action }}</button>
    </div>
  </dialog>
</template>

<style scoped>
dialog { width: min(30rem, 92vw); overflow-wrap: anywhere; }
p { margin: 0.5rem 0 1.1rem; color: var(--soft); }
div { display: flex; justify-content: flex-end; gap: 0.6rem; }
.destructive { border-color: var(--bad); color: var(--bad); font-weight: 600; }
</style>
