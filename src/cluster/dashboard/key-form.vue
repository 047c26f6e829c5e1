<script setup lang="ts">
// A form to put, get and delete keys in the live cluster. It changes a key only if that is still as the form has shown
// it. It emits `requestDone` after each request, so that the page can refresh the key's records.

import { computed, reactive, ref, shallowRef } from 'vue';
import { catchError } from '../../base/lib/attempt.ts';
import { stringifyDeep } from '../../base/lib/json.ts';
import { shorten } from '../../sim/trace/format/name.ts';
import type ConfirmDialog from '../../web/controls/confirm-dialog.vue';
import SteadyButton from '../../web/controls/steady-button.vue';
import { makeLegible } from '../../web/style/legible.ts';
import LegibleText from '../../web/style/legible-text.vue';
import { hasCapacity, type NodeCard } from './card.ts';
import type { ControllerClient, ControllerResponse } from './controller-client.ts';
import { describeFailures, describeKeyFailure, encodeKey, isAddressable } from './controller-client.ts';
import { type FormValue, formatValueBody, toFormValue } from './form-value.ts';
import { formatKeyName } from './key-name.ts';
import { compareVersions, type KnownRecord } from './known-records.ts';

const props = defineProps<{
  controller: ControllerClient;
  selectedKey: string;
  /** The replicas of the selected key. */
  replicas: readonly number[];
  /** Each node's record of the selected key. */
  records: ReadonlyMap<number, KnownRecord>;
  /** The current Unix time. */
  nowMs: number;
  cards: readonly NodeCard[];
  confirmDialog: InstanceType<typeof ConfirmDialog> | undefined;
}>();
const emit = defineEmits<{ select: [key: string]; requestDone: [] }>();

/** A value that the form has read. `expires` is in Unix milliseconds. */
interface ShownValue {
  readonly key: string;
  readonly summary: string;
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
const value = shallowRef<FormValue>({ type: 'text', text: 'hello' });
const valueText = computed({ get: () => value.value.text, set: (text) => edit({ text }) });
const valueType = computed({ get: () => value.value.type, set: (type) => edit({ type }) });
const lastShown = ref<ShownValue>();
const shown = computed(() => (lastShown.value?.key === key.value ? lastShown.value : undefined));
const valueRows = computed(() =>
  Math.min(
    MAX_VALUE_ROWS,
    valueText.value
      .split('\n', MAX_VALUE_ROWS)
      .reduce((rows, line) => rows + (Math.ceil(line.length / CHARACTERS_PER_ROW) || 1), 0),
  ),
);
const expiry = computed(() => {
  const { expires, version = '' } = shown.value ?? {};
  const newer = [...props.records.values()].flatMap(({ record }) =>
    record && compareVersions(record.version, version) > 0 ? record : [],
  );
  if (expires === undefined || newer.some((record) => record.value !== undefined)) return '';
  const time = new Date(expires).toLocaleString();
  if (expires <= props.nowMs) return `The value that was read expired at ${time}.`;
  return newer.length > 0 ? '' : `Expires at ${time}. Put keeps that time.`;
});
/** The status of the latest request, after that of each write that was still pending when it began. */
const statusLines = ref<StatusLine[]>([]);
const isBusy = computed(() => statusLines.value.at(-1)?.pending !== undefined);
/** A typed value that was replaced before it was stored, with the key that it was meant for. */
const draft = shallowRef<{ readonly key: string; readonly value: FormValue }>();
/** The value that the form has last read or written. Any other was typed. */
let untypedValue = value.value;

const isSameValue = (a: FormValue, b: FormValue) => a.type === b.type && a.text === b.text;

function edit(change: Partial<FormValue>): void {
  value.value = { ...value.value, ...change };
}

function showValue(next: FormValue): void {
  if (valueText.value !== '' && ![untypedValue, next].some((other) => isSameValue(other, value.value)))
    draft.value = { key: key.value, value: value.value };
  value.value = untypedValue = next;
}

function restoreDraft(): void {
  const restored = draft.value;
  if (restored === undefined) return;
  draft.value = isSameValue(value.value, untypedValue) ? undefined : { key: key.value, value: value.value };
  [key.value, value.value] = [restored.key, restored.value];
  emit('select', restored.key);
}

/** Shows a key that was chosen elsewhere on the page, with its own value. */
function choose(chosenKey: string): void {
  showValue(toFormValue(''));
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
  if (response.status === 404)
    return method === 'PUT'
      ? 'nothing was stored, since the key is gone: press Put again to create it'
      : 'there is no such key';
  if (!isSuccess(response))
    return describeKeyFailure(response, props.selectedKey === keyName ? props.replicas : [], props.cards);
  if (method !== 'GET') return method === 'PUT' ? 'stored' : 'deleted';
  const json = stringifyDeep(JSON.parse(response.text).value);
  return json.length > MAX_SHOWN_LENGTH
    ? `${json.slice(0, MAX_SHOWN_LENGTH)} … (${json.length} characters)`
    : json;
}

/**
 * Sends a request for the key in the form, and then shows what the store holds, unless a later request has begun. A
 * write is conditional on the value that is shown, or else on the absence of the key.
 */
async function requestKey(method: Method, body?: string): Promise<void> {
  const [keyName, sentValue, etag] = [key.value, value.value, shown.value?.etag];
  if (!isAddressable(keyName)) {
    const text = `a browser cannot use the key '${keyName}' in a URL; use the command line instead`;
    return addStatusLine({ text, pending: undefined });
  }
  emit('select', keyName);
  await runWithStatus(
    method,
    formatName(keyName),
    send(method, keyName, etag, body),
    ([response, read], isLatest) => {
      if (isLatest && key.value === keyName) {
        if (method === 'PUT' && isSuccess(response)) untypedValue = sentValue;
        if (read !== undefined) showRead(read, sentValue, method === 'PUT' ? response : undefined);
        else if (isSuccess(response) || response.status === 404) lastShown.value = undefined;
      }
      if (response.status !== 412) return describeResponse(method, keyName, response);
      const reason = etag === undefined ? 'it exists already' : 'the key is not as shown here';
      return `nothing was changed, since ${reason}: press Get first`;
    },
  );
}

/** Returns the response, and that of a successful read. Only a read tells the expiry, so one follows each Put. */
async function send(method: Method, keyName: string, etag: string | undefined, body: string | undefined) {
  const path = `/kv/${encodeKey(keyName)}`;
  // At the default level, a node may answer from a stale cache.
  const get = () => props.controller.request('GET', `${path}?level=linearizable`);
  const query = method === 'PUT' && etag !== undefined ? '?keep_ttl=true' : '';
  const condition = etag === undefined ? { 'if-none-match': '*' } : { 'if-match': etag };
  const response = await (method === 'GET'
    ? get()
    : props.controller.request(method, path + query, body, condition));
  const read = method === 'PUT' && isSuccess(response) ? await get() : response;
  return [response, method !== 'DELETE' && isSuccess(read) ? read : undefined] as const;
}

/** Typing during the request is kept. It then counts as an edit of the value that was read only if `write` has stored that. */
function showRead(
  read: ControllerResponse,
  sentValue: FormValue,
  write: ControllerResponse | undefined,
): void {
  const getHeader = (name: string) => read.headers?.get(name) ?? '';
  const etag = getHeader('etag');
  if (etag !== write?.headers?.get('etag')) {
    if (value.value !== sentValue) return;
    showValue(toFormValue(JSON.parse(read.text).value));
  }
  const expires = Number(getHeader('record-expires')) || undefined;
  const summary = describeResponse('GET', key.value, read);
  lastShown.value = { key: key.value, summary, etag, version: getHeader('record-version'), expires };
}

const getKey = () => requestKey('GET');

async function putKey(): Promise<void> {
  const body = catchError(SyntaxError, () => formatValueBody(value.value));
  if (typeof body === 'string') return requestKey('PUT', body);
  const text = `nothing was stored, since the value is not JSON (${body.message}): correct it, or choose the type text`;
  addStatusLine({ text, pending: undefined });
}

/** Shift+Enter inserts a line break. An input method uses Enter to choose a word. */
function putOnEnter(event: KeyboardEvent): void {
  if (event.isComposing) return;
  event.preventDefault();
  if (!isBusy.value) void putKey();
}

async function confirmDelete(): Promise<void> {
  if (shown.value === undefined) await getKey();
  if (shown.value === undefined) return;
  const question = {
    title: `Delete ${makeLegible(formatName(key.value))}?`,
    text: `Its value cannot be restored: ${makeLegible(shown.value.summary)}`,
    action: 'Delete',
  };
  props.confirmDialog?.open(question, () => requestKey('DELETE'));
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
    props.controller.request(
      'PUT',
      `/kv/random-${number.toString(36)}`,
      formatValueBody(toFormValue(number)),
      {
        'if-none-match': '*',
      },
    ),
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
    <div class="value">
      <label>
        <span class="small muted">Value</span>
        <textarea
          v-model="valueText" :rows="valueRows" class="mono" autocapitalize="off" spellcheck="false" data-value
          @keydown.enter.exact="putOnEnter"
        ></textarea>
      </label>
      <label>
        <span class="small muted">Type</span>
        <select v-model="valueType" data-type><option value="text">text</option><option value="json">JSON</option></select>
      </label>
    </div>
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
.value { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 0.5rem; }
.wide > * { grid-column: 1 / -1; }
.expiry { grid-column: 1 / -1; color: var(--soft); }
.buttons { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: 0.5rem; }
.message {
  grid-column: 1 / -1;
  min-height: 1.5em;
  overflow-wrap: anywhere;
  color: var(--soft);
}

@media (max-width: 600px) {
  .form > * { grid-column: 1 / -1; }
}
</style>
