<script setup lang="ts">
// A form that sends a client's request to a node at the current tick, which forks the run.

import { nextTick, ref } from 'vue';
import { formatKey } from '../../sim/trace/format/name.ts';
import type { Branch } from '../branches/branch.ts';
import { createRequestChange, listVerbs, type NodeRequest, takesValue } from '../branches/request-change.ts';
import { usePlayer } from '../player/player.ts';

const props = defineProps<{ branch: Branch }>();

const player = usePlayer();
const dialog = ref<HTMLDialogElement>();
/** Undefined while the dialog is closed. */
const request = ref<{ -readonly [Field in keyof NodeRequest]: NodeRequest[Field] }>();

async function open(nodeId: number): Promise<void> {
  const key = player.selectedKey.value ?? 'greeting';
  request.value = { nodeId, verb: 'read', key, value: `new${player.tick.value}` };
  await nextTick();
  dialog.value?.showModal();
}

function send(sent: NodeRequest): void {
  const { branch } = props;
  dialog.value?.close();
  if (player.runSource.canFork) player.selectedKey.value = sent.key;
  const change = createRequestChange(
    branch.playback,
    Math.min(player.tick.value, branch.times.lastTick),
    sent,
  );
  void player.fork(branch, [change], `${sent.verb} ${formatKey(sent.key)}`);
}

defineExpose({ open });
</script>

<template>
  <dialog v-if="request" ref="dialog" aria-labelledby="request-title" data-request @close="request = undefined">
    <form @submit.prevent="send(request)">
      <h2 id="request-title">A request to {{ player.getNodeName(request.nodeId) }} at tick {{ player.tick.value }}</h2>
      <div role="radiogroup" aria-label="Operation">
        <label v-for="verb in listVerbs(branch.playback)" :key="verb">
          <input v-model="request.verb" type="radio" name="verb" :value="verb" :autofocus="verb === 'read'" /> {{ verb }}
        </label>
      </div>
      <label class="field">Key <input v-model="request.key" type="text" class="mono" required /></label>
      <label v-if="takesValue(request.verb)" class="field">
        Value <input v-model="request.value" type="text" class="mono" />
      </label>
      <div class="buttons">
        <button type="button" @click="dialog?.close()">Cancel</button>
        <button type="submit" class="primary">Send</button>
      </div>
    </form>
  </dialog>
</template>

<style scoped>
dialog { width: min(26rem, 92vw); margin-top: 20vh; accent-color: var(--accent); }
form { display: grid; gap: 0.8rem; }
div { display: flex; flex-wrap: wrap; gap: 0.7rem; }
.field { display: grid; grid-template-columns: 3.5rem minmax(0, 1fr); align-items: center; }
.buttons { justify-content: flex-end; }
</style>
