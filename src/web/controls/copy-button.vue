<script setup lang="ts">
// Copies text to the clipboard. Browsers deny that outside secure contexts (HTTPS and localhost).

import { ref } from 'vue';

/** `advice` tells the user what to do if the browser denies it. */
const props = defineProps<{ getText: () => string | Promise<string>; advice: string }>();

const CONFIRMATION_MS = 1_600;
const status = ref<string>();

async function copy(): Promise<void> {
  try {
    await navigator.clipboard.writeText(await props.getText());
    status.value = 'Copied';
    setTimeout(() => {
      status.value = undefined;
    }, CONFIRMATION_MS);
  } catch {
    status.value = props.advice;
  }
}
</script>

<template>
  <button type="button" @click="copy">
    <template v-if="status">{{ status }}</template>
    <slot v-else>Copy</slot>
  </button>
</template>
