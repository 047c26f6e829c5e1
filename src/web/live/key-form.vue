<script setup lang="ts">
// A form to put, get and delete keys in the live cluster. It changes a key only if that is still as the form has shown
// it. It emits `requestDone` after each request, so that the page can refresh the key's records.

import { computed, reactive, ref } from 'vue';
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
import {
  describeFailures,
  describeKeyFailure,
  encodeKey,
  formatValueBody,
  isAddressable,
} from './controller-client.ts';
import { formatKeyName } from './key-name.ts';
import { compareVersions } from './known-records.ts';

const props = defineProps<{
  controller: ControllerClient;
  selectedKey: string;
  /** The replicas of the selected key. */
  replicas: readonly number[];
  /** The newest version of the selected key that a node has reported. */
  newestVersion: string | undefined;
  /** The current Unix time. */
  nowMs: number;
  cards: readonly NodeCard[];
  confirmDialog: InstanceType<typeof ConfirmDialog> | undefined;
}>();
const emit = defineEmits<{ select: [key: string]; requestDone: [] }>();

/** A value that the form has read or written. `expires` is in Unix milliseconds. */
interface ShownValue {
  readonly key: string;
  readonly etag: string;
  readonly version: string;
  readonly expires: number | undefined;
}

interface StatusLine {
  text: string;
  /** The method of the request, until it has ended. */
  pending: Method | undefined;
}

type Method = 'PUT' | 'GET' | 'DELETE';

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
const expiry = computed(() => {
  const { expires, version = '' } = shown.value ?? {};
  if (expires === undefined) return '';
  const time = new Date(expires).toLocaleString();
  if (expires <= props.nowMs) return `The value that was read expired at ${time}.`;
  const isReplaced = compareVersions(props.newestVersion ?? '', version) > 0;
  return isReplaced ? '' : `Expires at ${time}. Put keeps that time.`;
});
/** The status of the latest request, after that of each write that was still pending when it began. */
const statusLines = ref<StatusLine[]>([]);
const isBusy = computed(() => statusLines.value.at(-1)?.pending !== undefined);
/** Typed text that was replaced before it was stored, with the key that it was meant for. */
const draft = ref<{ readonly key: string; readonly text: string }>();
/** The text that the form has last read or written. Any other was typed. */
let untypedText = value.value;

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
const isSuccess = ({ status }: ControllerResponse) => status === 200 || status === 201;

function addStatusLine(line: StatusLine): void {
  const pendingWrites = statusLines.value.filter(({ pending }) => pending === 'PUT' || pending === 'DELETE');
  statusLines.value = [...pendingWrites, line];
}

/** Awaits a request with the buttons disabled. `apply` returns its outcome, and changes the form only if `isLatest`. */
async function runWithStatus<T>(
  method: Method,
  subject: string,
  request: Promise<T>,
  apply: (result: T, isLatest: boolean) => string,
): Promise<void> {
  const label = `${method.toLowerCase()} ${subject}`;
  const line = reactive<StatusLine>({ text: `${label} …`, pending: method });
  addStatusLine(line);
  const result = await request;
  emit('requestDone');
  line.text = `${label}: ${apply(result, line === statusLines.value.at(-1))}`;
  line.pending = undefined;
}

function describeResponse(method: Method, keyName: string, response: ControllerResponse): string {
  if (response.status === 412)
    return 'nothing was changed, since the key is not as shown here: press Get first';
  if (response.status === 404)
    return method === 'PUT'
      ? 'nothing was stored, since the key is gone: press Put again to create it'
      : 'there is no such key';
  if (!isSuccess(response))
    return describeKeyFailure(response, props.selectedKey === keyName ? props.replicas : [], props.cards);
  // The response to a write has a `note` if some replicas have not acknowledged it yet.
  const body = JSON.parse(response.text) as { value?: unknown; replicas: number; note?: string };
  if (method === 'GET') {
    const json = stringifyDeep(body.value);
    return json.length > MAX_SHOWN_LENGTH
      ? `${json.slice(0, MAX_SHOWN_LENGTH)} … (${json.length} characters)`
      : json;
  }
  const subject = formatCount(body.replicas, 'replica has', 'replicas have');
  return `${subject} ${method === 'PUT' ? 'it' : 'deleted it'}${body.note === undefined ? '' : ' so far'}`;
}

/** Sends a request for the key in the form. Calls `onSuccess` unless a later request has begun. */
async function requestKey(
  method: Method,
  { query = '', body, headers }: { query?: string; body?: string; headers?: Record<string, string> },
  onSuccess: (stored: ShownValue, text: string) => void,
): Promise<void> {
  const keyName = key.value;
  if (!isAddressable(keyName)) {
    const text = `a browser cannot use the key '${keyName}' in a URL; use the command line instead`;
    return addStatusLine({ text, pending: undefined });
  }
  emit('select', keyName);
  const request = props.controller.request(method, `/kv/${encodeKey(keyName)}${query}`, body, headers);
  await runWithStatus(method, formatName(keyName), request, (response, isLatest) => {
    const getHeader = (name: string) => response.headers?.get(name) ?? '';
    const [etag, version] = [getHeader('etag'), getHeader('record-version')];
    const expires = Number(getHeader('record-expires')) || undefined;
    if (isLatest && isSuccess(response)) onSuccess({ key: keyName, etag, version, expires }, response.text);
    if (isLatest && response.status === 404 && lastShown.value?.key === keyName) lastShown.value = undefined;
    return describeResponse(method, keyName, response);
  });
}

function getKey(): Promise<void> {
  const textBefore = value.value;
  // At the default level, a node may answer from a stale cache.
  return requestKey('GET', { query: '?level=linearizable' }, (stored, text) => {
    if (key.value !== stored.key || value.value !== textBefore) return;
    showValue(formatTypedValue(JSON.parse(text).value));
    lastShown.value = stored;
  });
}

function putKey(): Promise<void> {
  const text = value.value;
  const { etag, expires } = shown.value ?? {};
  const condition =
    etag === undefined
      ? { headers: { 'if-none-match': '*' } }
      : { query: '?keep_ttl=true', headers: { 'if-match': etag } };
  return requestKey('PUT', { ...condition, body: formatValueBody(text) }, (stored) => {
    untypedText = text;
    lastShown.value = { ...stored, expires };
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
    requestKey('DELETE', { headers }, () => (lastShown.value = undefined)),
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
  void runWithStatus('PUT', `${RANDOM_KEY_COUNT} random keys`, Promise.all(requests), (responses) => {
    const failures = responses.filter((response) => !isSuccess(response));
    return `${RANDOM_KEY_COUNT - failures.length} were written${describeFailures(failures)}`;
  });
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
    <p v-if="expiry" class="small expiry" data-expiry>{{ expiry }}</p>
    <div class="small message" role="status" data-request-status>
      <p v-for="({ text }, index) in statusLines" :key="index"><LegibleText :text="text" /></p>
    </div>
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
