<script setup lang="ts">
// A form to put, get and delete keys in the live cluster. It emits `requestDone` after each request, so that
// the page can refresh the key's records.

import { computed, ref } from 'vue';
import { formatCount } from '../../base/lib/words.ts';
import SteadyButton from '../controls/steady-button.vue';
import LegibleText from '../style/legible-text.vue';
import type { NodeCard } from './card.ts';
import type { ControllerClient, ControllerResponse } from './controller-client.ts';
import { encodeKey, formatValueBody, isAddressable } from './controller-client.ts';
import { describeKeyFailure } from './describe-safety.ts';
import { findWholeValue, type KnownRecord } from './known-records.ts';

const props = defineProps<{
  controller: ControllerClient;
  selectedKey: string;
  /** The replicas of the selected key. */
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  cards: readonly NodeCard[];
}>();
const emit = defineEmits<{ select: [key: string]; requestDone: [] }>();

const MAX_SHOWN_LENGTH = 2_000;
const RANDOM_KEY_COUNT = 20;

const key = ref('greeting');
/** Undefined while the field shows the stored value of the chosen key. */
const typedValue = ref<string | undefined>('hello');
const value = computed({
  get: () => typedValue.value ?? findWholeValue(props.records) ?? '',
  set: (text: string) => {
    typedValue.value = text;
  },
});
const message = ref('');
const isBusy = ref(false);

/** Shows a key that was chosen elsewhere on the page, with its own value. */
function choose(chosenKey: string): void {
  [key.value, typedValue.value, message.value] = [chosenKey, undefined, ''];
  emit('select', chosenKey);
}
defineExpose({ choose });

const requestKey = (method: string, keyName: string, body?: string) =>
  props.controller.request(method, `/kv/${encodeKey(keyName)}`, body);

/** Runs an operation with the buttons disabled, and shows the text that it returns in the status line. */
async function runWithStatus(label: string, operation: () => Promise<string>) {
  isBusy.value = true;
  message.value = `${label} …`;
  message.value = `${label}: ${await operation()}`;
  isBusy.value = false;
  emit('requestDone');
}

function describeWrite(response: ControllerResponse, method: 'PUT' | 'DELETE'): string {
  // The response has a `note` if some replicas have not acknowledged the write yet.
  const { replicas: ackCount, note } = JSON.parse(response.text) as {
    readonly replicas: number;
    readonly note?: string;
  };
  const subject = formatCount(ackCount, 'replica has', 'replicas have');
  return `${subject} ${method === 'PUT' ? 'it' : 'deleted it'}${note === undefined ? '' : ', the others will soon'}`;
}

function describeRead(response: ControllerResponse): string {
  const { value: storedValue } = JSON.parse(response.text) as { readonly value: unknown };
  const text = JSON.stringify(storedValue);
  return text.length > MAX_SHOWN_LENGTH
    ? `${text.slice(0, MAX_SHOWN_LENGTH)} … (${text.length} characters)`
    : text;
}

async function submit(method: 'PUT' | 'GET' | 'DELETE') {
  const keyName = key.value;
  if (!isAddressable(keyName)) {
    message.value = `a browser cannot use the key '${keyName}' in a URL; use the command line instead`;
    return;
  }
  if (method === 'PUT' && typedValue.value === undefined && value.value === '') {
    message.value = `put ${keyName}: type a value first`;
    return;
  }
  emit('select', keyName);
  const body = method === 'PUT' ? formatValueBody(value.value) : undefined;
  await runWithStatus(`${method.toLowerCase()} ${keyName}`, async () => {
    const response = await requestKey(method, keyName, body);
    if (response.status === 404) return 'there is no such key';
    if (response.status !== 200)
      return describeKeyFailure(response, props.selectedKey === keyName ? props.replicas : [], props.cards);
    return method === 'GET' ? describeRead(response) : describeWrite(response, method);
  });
}

async function putRandomKeys() {
  await runWithStatus(`put ${RANDOM_KEY_COUNT} random keys`, async () => {
    const numbers = [...crypto.getRandomValues(new Uint16Array(RANDOM_KEY_COUNT))];
    const responses = await Promise.all(
      numbers.map((number) =>
        requestKey('PUT', `random-${number.toString(36)}`, formatValueBody(`${number}`)),
      ),
    );
    return `${responses.filter(({ status }) => status === 200).length} were written`;
  });
}
</script>

<template>
  <form class="form" aria-label="Keys" @submit.prevent="submit('PUT')">
    <label>
      <span class="small muted">Key</span>
      <input
        v-model="key"
        type="text" class="mono" autocomplete="off" data-key
        @input="typedValue = value" @change="emit('select', key)"
      />
    </label>
    <label>
      <span class="small muted">Value, JSON or text</span>
      <input v-model="value" type="text" class="mono" autocomplete="off" data-value />
    </label>
    <span class="buttons">
      <SteadyButton type="submit" class="primary" :disabled="isBusy || key === ''" data-action="put">Put</SteadyButton>
      <SteadyButton :disabled="isBusy || key === ''" data-action="get" @click="submit('GET')">Get</SteadyButton>
      <SteadyButton
        :disabled="isBusy || key === ''" data-action="delete"
        @click="submit('DELETE')"
      >Delete</SteadyButton>
      <SteadyButton :disabled="isBusy" data-action="random" @click="putRandomKeys">Random data</SteadyButton>
    </span>
    <p class="small message" role="status" data-request-status><LegibleText :text="message" /></p>
  </form>
</template>

<style scoped>
.form { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0.6rem 0.7rem; }
label { display: grid; gap: 0.15rem; min-width: 0; }
input { width: 100%; }
.buttons { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 0.5rem; }
.message {
  grid-column: 1 / -1;
  min-height: 1.5em;
  max-height: 8rem;
  overflow: auto;
  overflow-wrap: anywhere;
  color: var(--soft);
}
</style>
