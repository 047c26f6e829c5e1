<script setup lang="ts">
// Says why the user's last action has failed. It stays in view, since that action may be far down on a phone.

import { usePlayer } from '../player/player.ts';

const { error } = usePlayer();
</script>

<template>
  <div v-if="error" class="alert panel">
    <p role="alert" data-error>{{ error.message }}</p>
    <button type="button" class="small quiet" aria-label="Close the message" @click="error = undefined">✕</button>
  </div>
</template>

<style scoped>
.alert {
  position: sticky;
  top: 0.5rem;
  z-index: 20;
  display: flex;
  align-items: center;
  padding: 0.5rem 0.5rem 0.5rem 1rem;
  border-color: var(--bad);
}
p { flex: 1; white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
