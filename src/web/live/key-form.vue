<script setup lang="ts">
// A form to put, get and delete keys in the live cluster. It changes a key only if that is still as the form has shown
// it. It emits `requestDone` after each request, so that the page can refresh the key's records.

import { computed, ref } from 'vue';
import { stringifyDeep } from '../../base/lib/json.ts';
import { formatTypedValue } from '../../base/lib/typed-value.ts';
import { formatCount } from '../../base/lib/words.ts';
import { shorten } from '../../sim/trace/format/name.ts';
import type ConfirmDialog from '../controls/confirm-dialog.vue';
import SteadyButton from '../controls/steady-button.vue';
import { makeLegible } from '../style/legible.ts';
import LegibleText from '../style/legible-text.vue';
import { hasCapacity, type NodeCard } from './card.ts';
import type { ControllerClient, ControllerResponse } from './controller-client.ts';
import { describeKeyFailure, encodeKey, formatValueBody, isAddressable } from './controller-client.ts';
import { formatKeyName } from './key-name.ts';

const props = defineProps<{
  controller: ControllerClient;
  selectedKey: string;
  /** The replicas of the selected key. */
  replicas: readonly number[];
  cards: readonly NodeCard[];
  confirmDialog: InstanceType<typeof ConfirmDialog> | undefined;
}>();
const emit = defineEmits<{ select: [key: string]; requestDone: [] }>();

/** A value that the form has read or written. `expires` is in Unix milliseconds. */
interface ShownValue {
  readonly key: string;
  readonly etag: string;
  readonly expires: number | undefined;
}

const MAX_SHOWN_LENGTH = 80;
const MAX_VALUE_ROWS = 8;
const CHARACTERS_PER_ROW = 30;
const RANDOM_KEY_COUNT = 20;

const key = ref('greeting');
const value = ref('hello');
const lastShown = ref<ShownValue>();
const shown = computed(() => (lastShown.value?.key === key.value ? lastShown.value : undefined));
const valueRows = computed(() =>
  Math.min(MAX_VALUE_ROWS, Math.ceil(value.value.length / CHARACTERS_PER_ROW) || 1),
);
const message = ref('');
const isBusy = ref(false);
/** Typed text that was replaced before it was stored, with the key that it was meant for. */
const draft = ref<{ readonly key: string; readonly text: string }>();
/** The text that the form has last read or written. Any other was typed. */
let untypedText = value.value;
let requestCount = 0;

function showValue(text: string): void {
  if (![untypedText, text, ''].includes(value.value)) draft.value = { key: key.value, text: value.value };
  value.value = untypedText = text;
}

function restoreDraft(): void {
  const restored = draft.value;
  if (restored === undefined) return;
  draft.value = value.value === untypedText ? undefined : { key: key.value, text: value.value };
  [key.value, value.value] = [restored.key, restored.text];
  emit('select', restored.key);
}

/** Shows a key that was chosen elsewhere on the page, with its own value. */
function choose(chosenKey: string): void {
  showValue('');
  [key.value, lastShown.value] = [chosenKey, undefined];
  void getKey();
}
defineExpose({ choose });

const formatName = (keyName: string) => shorten(formatKeyName(keyName), MAX_SHOWN_LENGTH);

/** Awaits a request with the buttons disabled. Unless a later one has begun, calls `apply`, which returns the status line. */
async function runWithStatus<T>(label: string, request: Promise<T>, apply: (result: T) => string) {
  const requestNumber = ++requestCount;
  isBusy.value = true;
  message.value = `${label} …`;
  const result = await request;
  emit('requestDone');
  if (requestNumber !== requestCount) return;
  message.value = `${label}: ${apply(result)}`;
  isBusy.value = false;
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

/** Sends a request for the key in the form. `onSuccess` returns the status line. */
async function requestKey(
  method: 'PUT' | 'GET' | 'DELETE',
  { query = '', body, headers }: { query?: string; body?: string; headers?: Record<string, string> },
  onSuccess: (response: ControllerResponse, keyName: string) => string,
): Promise<void> {
  const keyName = key.value;
  if (!isAddressable(keyName)) {
    message.value = `a browser cannot use the key '${keyName}' in a URL; use the command line instead`;
    return;
  }
  emit('select', keyName);
  const request = props.controller.request(method, `/kv/${encodeKey(keyName)}${query}`, body, headers);
  await runWithStatus(`${method.toLowerCase()} ${formatName(keyName)}`, request, (response) => {
    if (response.status === 200 || response.status === 201) return onSuccess(response, keyName);
    if (response.status === 412)
      return 'nothing was changed, since the key is not as shown here: press Get first';
    if (response.status !== 404)
      return describeKeyFailure(response, props.selectedKey === keyName ? props.replicas : [], props.cards);
    if (lastShown.value?.key === keyName) lastShown.value = undefined;
    return method === 'PUT'
      ? 'nothing was stored, since the key is gone: press Put again to create it'
      : 'there is no such key';
  });
}

function getKey(): Promise<void> {
  const textBefore = value.value;
  // At the default level, a node may answer from a stale cache.
  return requestKey('GET', { query: '?level=linearizable' }, ({ text, headers }, keyName) => {
    const { value: storedValue } = JSON.parse(text) as { readonly value: unknown };
    const expires = Number(headers?.get('record-expires')) || undefined;
    if (key.value === keyName && value.value === textBefore) {
      showValue(formatTypedValue(storedValue));
      lastShown.value = { key: keyName, etag: headers?.get('etag') ?? '', expires };
    }
    const json = stringifyDeep(storedValue);
    return json.length > MAX_SHOWN_LENGTH
      ? `${json.slice(0, MAX_SHOWN_LENGTH)} … (${json.length} characters)`
      : json;
  });
}

function putKey(): Promise<void> {
  const text = value.value;
  const { etag, expires } = shown.value ?? {};
  const condition =
    etag === undefined
      ? { headers: { 'if-none-match': '*' } }
      : { query: '?keep_ttl=true', headers: { 'if-match': etag } };
  return requestKey('PUT', { ...condition, body: formatValueBody(text) }, (response, keyName) => {
    untypedText = text;
    lastShown.value = { key: keyName, etag: response.headers?.get('etag') ?? '', expires };
    return describeWrite(response, 'PUT');
  });
}

/** Shift+Enter inserts a line break. An input method uses Enter to choose a word. */
function putOnEnter(event: KeyboardEvent): void {
  if (event.isComposing) return;
  event.preventDefault();
  if (!isBusy.value) void putKey();
}

function confirmDelete(): void {
  const headers = shown.value === undefined ? {} : { 'if-match': shown.value.etag };
  const question = {
    title: `Delete ${makeLegible(formatName(key.value))}?`,
    text: 'Its value cannot be restored.',
    action: 'Delete',
  };
  props.confirmDialog?.open(question, () =>
    requestKey('DELETE', { headers }, (response) => {
      lastShown.value = undefined;
      return describeWrite(response, 'DELETE');
    }),
  );
}

function confirmRandomKeys(): void {
  const question = {
    title: `Put ${RANDOM_KEY_COUNT} random keys?`,
    text: 'These nodes have a capacity. A full node evicts other keys to make room, and their values cannot be restored.',
    action: 'Put random keys',
  };
  if (hasCapacity(props.cards)) props.confirmDialog?.open(question, putRandomKeys);
  else putRandomKeys();
}

function putRandomKeys(): void {
  const requests = [...crypto.getRandomValues(new Uint16Array(RANDOM_KEY_COUNT))].map((number) =>
    props.controller.request('PUT', `/kv/random-${number.toString(36)}`, formatValueBody(`${number}`), {
      'if-none-match': '*',
    }),
  );
  void runWithStatus(
    `put ${RANDOM_KEY_COUNT} random keys`,
    Promise.all(requests),
    (responses) =>
      `${responses.filter(({ status }) => status === 200 || status === 201).length} were written`,
  );
}
</script>

<template>
  <form class="form" :class="{ wide: valueRows > 1 }" aria-label="Keys" @submit.prevent="putKey">
    <label>
      <span class="small muted">Key</span>
      <input
        v-model="key"
        type="text" class="mono" autocomplete="off" autocapitalize="off" data-key
        @keydown.enter.prevent="getKey" @input="emit('select', key)"
      />
    </label>
    <label>
      <span class="small muted">Value, JSON or text</span>
      <textarea
        v-model="value" :rows="valueRows" class="mono" autocapitalize="off" spellcheck="false" data-value
        @keydown.enter.exact="putOnEnter"
      ></textarea>
    </label>
    <span class="buttons">
      <SteadyButton type="submit" class="primary" :disabled="isBusy || key === ''" data-action="put">Put</SteadyButton>
      <SteadyButton :disabled="isBusy || key === ''" data-action="get" @click="getKey">Get</SteadyButton>
      <SteadyButton
        :disabled="isBusy || key === ''" data-action="delete"
        @click="confirmDelete"
      >Delete</SteadyButton>
      <SteadyButton :disabled="isBusy" data-action="random" @click="confirmRandomKeys">Random data</SteadyButton>
      <button v-if="draft" type="button" data-action="restore" @click="restoreDraft">Restore typed value</button>
    </span>
    <p v-if="shown?.expires !== undefined" class="small expiry" data-expiry>
      Expires at {{ new Date(shown.expires).toLocaleString() }}. Put keeps that time.
    </p>
    <p class="small message" role="status" data-request-status><LegibleText :text="message" /></p>
  </form>
</template>

<style scoped>
.form { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0.6rem 0.7rem; }
label { display: grid; align-content: start; gap: 0.15rem; min-width: 0; }
input, textarea { width: 100%; }
textarea { min-height: 34px; padding: 0.4rem 0.75rem; border: 1px solid var(--line); border-radius: 9px; background: var(--surface); resize: vertical; }
.wide label { grid-column: 1 / -1; }
.expiry { grid-column: 1 / -1; color: var(--soft); }
.buttons { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 0.5rem; }
.message {
  grid-column: 1 / -1;
  min-height: 1.5em;
  overflow-wrap: anywhere;
  color: var(--soft);
}

@media (max-width: 600px) {
  label { grid-column: 1 / -1; }
}
</style>
