<script setup lang="ts">
import { ref, watch } from 'vue';
import LegibleText from '../style/legible-text.vue';
import type { Card } from './card.ts';
import type { Answer, ControllerClient } from './controller-client.ts';
import { encodeKey, formatValueBody, isAddressable } from './controller-client.ts';
import { describeKeyFailure } from './describe-safety.ts';

const props = defineProps<{
  controller: ControllerClient;
  shown: string;
  /** The replicas of the key `shown`. */
  replicas: readonly number[];
  cards: readonly Card[];
}>();
const emit = defineEmits<{ chosen: [key: string]; written: [] }>();

const MAX_VALUE_LENGTH = 2_000;
const RANDOM_KEY_COUNT = 20;

const key = ref('greeting');
const value = ref('hello');
const message = ref('');
const isBusy = ref(false);

watch(
  () => props.shown,
  (shown) => {
    if (shown !== '') key.value = shown;
  },
);

const ask = (method: string, name: string, body?: string) =>
  props.controller.ask(method, `/kv/${encodeKey(name)}`, body);

async function act(what: string, operation: () => Promise<string>) {
  isBusy.value = true;
  message.value = `${what} …`;
  message.value = `${what}: ${await operation()}`;
  isBusy.value = false;
  emit('written');
}

function describeWrite(answer: Answer, what: 'have' | 'have deleted'): string {
  const { replicas, note } = JSON.parse(answer.text) as { readonly replicas: number; readonly note?: string };
  return `${replicas} replicas ${what} it${note === undefined ? '' : ', the others will soon'}`;
}

function describeRead(answer: Answer): string {
  const { value: found } = JSON.parse(answer.text) as { readonly value: unknown };
  const text = JSON.stringify(found);
  return text.length > MAX_VALUE_LENGTH
    ? `${text.slice(0, MAX_VALUE_LENGTH)} … (${text.length} characters)`
    : text;
}

async function run(method: 'PUT' | 'GET' | 'DELETE') {
  const name = key.value;
  if (!isAddressable(name)) {
    message.value = `${name} is a key that no browser can ask for; the command get reads it`;
    return;
  }
  emit('chosen', name);
  const body = method === 'PUT' ? formatValueBody(value.value) : undefined;
  const words = { PUT: 'put', GET: 'get', DELETE: 'delete' }[method];
  await act(`${words} ${name}`, async () => {
    const answer = await ask(method, name, body);
    if (answer.status === 404) return 'there is no such key';
    if (answer.status !== 200)
      return describeKeyFailure(answer, props.shown === name ? props.replicas : [], props.cards);
    return method === 'GET'
      ? describeRead(answer)
      : describeWrite(answer, method === 'PUT' ? 'have' : 'have deleted');
  });
}

async function putRandomKeys() {
  await act(`put ${RANDOM_KEY_COUNT} random keys`, async () => {
    const numbers = [...crypto.getRandomValues(new Uint16Array(RANDOM_KEY_COUNT))];
    const answers = await Promise.all(
      numbers.map((number) => ask('PUT', `random-${number.toString(36)}`, formatValueBody(`${number}`))),
    );
    return `${answers.filter(({ status }) => status === 200).length} were written`;
  });
}
</script>

<template>
  <form class="form" aria-label="Keys" @submit.prevent="run('PUT')">
    <label><span class="small muted">Key</span><input v-model="key" type="text" class="mono" autocomplete="off" data-key @change="emit('chosen', key)" /></label>
    <label><span class="small muted">Value, JSON or text</span><input v-model="value" type="text" class="mono" autocomplete="off" data-value /></label>
    <span class="buttons">
      <button type="submit" class="primary" :disabled="isBusy || key === ''" data-do="put">Put</button>
      <button type="button" :disabled="isBusy || key === ''" data-do="get" @click="run('GET')">Get</button>
      <button type="button" :disabled="isBusy || key === ''" data-do="delete" @click="run('DELETE')">Delete</button>
      <button type="button" :disabled="isBusy" data-do="random" @click="putRandomKeys">Random data</button>
    </span>
    <p class="small message" role="status" data-told><LegibleText :text="message" /></p>
  </form>
</template>

<style scoped>
.form { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0.6rem 0.7rem; }
label { display: grid; gap: 0.15rem; min-width: 0; }
input { width: 100%; }
.buttons { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 0.5rem; }
.message { grid-column: 1 / -1; min-height: 1.5em; max-height: 8rem; overflow: auto; overflow-wrap: anywhere; color: var(--soft); }
</style>
