<script setup lang="ts">
// A card for each node of the live cluster, with its statistics and buttons to pause, kill or remove it. A
// new node has no ID (`node`) until its first start is complete.

import { computed } from 'vue';
import SteadyButton from '../../web/controls/steady-button.vue';
import { REPLICA_ROLES } from '../../web/ring/placement.ts';
import { hostColorName } from '../../web/style/palette.ts';
import { formatNodeList, type NodeCard } from './card.ts';
import type { KnownRecord } from './known-records.ts';
import type { Rates } from './request-rates.ts';
import type { NodeStatus } from './updates.ts';

const props = defineProps<{
  cards: readonly NodeCard[];
  /** Request rates by node address. */
  rates: ReadonlyMap<string, Rates>;
  /** The replicas of the selected key, and each node's record of it. */
  replicas: readonly number[];
  records: ReadonlyMap<number, KnownRecord>;
  selectedNode: number | undefined;
}>();
const emit = defineEmits<{
  select: [node: number];
  remove: [node: number];
  abandon: [worker: number];
  signal: [action: 'pause' | 'continue' | 'kill', node: number];
}>();

const countKeys = (status: NodeStatus | undefined) =>
  status?.ranges?.reduce((sum, { keys }) => sum + keys, 0);
const maxKeys = computed(() =>
  Math.max(1, ...props.cards.map((card) => countKeys(card.reportedStatus) ?? 0)),
);

const formatCount = (value: number | undefined) => value?.toLocaleString('en') ?? '–';
const formatRate = (value: number | undefined) => value?.toFixed(value < 10 ? 1 : 0) ?? '–';
const displayedCards = computed(() =>
  props.cards.map((card) => {
    const { node, reportedStatus, address } = card;
    const rates = props.rates.get(address);
    const keyCount = countKeys(reportedStatus);
    const replicaIndex = node === undefined ? -1 : props.replicas.indexOf(node);
    const known = node === undefined ? undefined : props.records.get(node);
    return {
      ...card,
      hasKey: known?.isUnresponsive === false && known.record?.value !== undefined,
      role: replicaIndex < 0 ? '' : (REPLICA_ROLES[replicaIndex] ?? 'replica'),
      color: node === undefined ? 'var(--line)' : `var(--${hostColorName(node)})`,
      barWidth: `${100 * (getFullness(reportedStatus) ?? (keyCount ?? 0) / maxKeys.value)}%`,
      stats: [
        [formatCount(keyCount), keyCount === 1 ? 'key' : 'keys'],
        [card.share === undefined ? '–' : `${(card.share * 100).toFixed(1)} %`, 'of ring'],
        [formatRate(rates?.reads), 'reads/s'],
        [formatRate(rates?.writes), 'writes/s'],
        [formatCount(reportedStatus?.hints), reportedStatus?.hints === 1 ? 'hint' : 'hints'],
        ...listCacheStats(reportedStatus),
      ],
      capacity: describeCapacity(reportedStatus),
      problems: describeProblems(card),
    };
  }),
);

/** Returns the used share of the capacity's tighter limit; undefined if there is none. */
function getFullness({ capacity }: Partial<NodeStatus> = {}): number | undefined {
  if (capacity === undefined) return undefined;
  return Math.max(
    capacity.entries / (capacity.max_entries ?? Infinity),
    capacity.bytes / (capacity.max_bytes ?? Infinity),
  );
}

function describeCapacity({ capacity }: Partial<NodeStatus> = {}): string {
  if (capacity === undefined) return '';
  const { entries, max_entries: maxEntries, bytes, max_bytes: maxBytes, evictions } = capacity;
  return [
    ...(maxEntries === null ? [] : [`${formatCount(entries)} of ${formatCount(maxEntries)} keys`]),
    ...(maxBytes === null ? [] : [`${formatCount(bytes)} of ${formatCount(maxBytes)} bytes`]),
    `${formatCount(evictions)} evicted`,
  ].join(', ');
}

function listCacheStats({ cache, copies }: Partial<NodeStatus> = {}): readonly string[][] {
  return Object.entries(cache === undefined ? {} : { cached: copies, ...cache }).map(([label, count]) => [
    formatCount(count),
    label,
  ]);
}

/** Lists anything unusual about a node, or returns '' if there is nothing. */
function describeProblems(card: NodeCard): string {
  const { ringRole, waitsFor, suspectedBy, isBehind, nodeState, startCount, unreadyReason } = card;
  const waiting = waitsFor.length === 0 ? '' : `, waits for ${formatNodeList(waitsFor)}`;
  return [
    ...(ringRole === undefined || ringRole === 'owner' ? [] : [`${ringRole}${waiting}`]),
    ...(card.failedStart ? [`cannot start: ${card.failedStart.detail}`] : []),
    ...(card.isOutsideRing ? ['not in the ring'] : []),
    ...(card.reportedStatus?.warning === undefined ? [] : [card.reportedStatus.warning]),
    ...(unreadyReason === undefined ? [] : [`not ready: ${unreadyReason}`]),
    ...(suspectedBy.length === 0 ? [] : [`suspected by ${suspectedBy.map((id) => `n${id}`).join(', ')}`]),
    ...(isBehind ? ['sees an older ring'] : []),
    ...(nodeState === 'up' && startCount > 1 ? [`process started ${startCount} times`] : []),
  ].join('; ');
}

/** One button does both, so that it keeps the keyboard's focus. */
const getPauseButton = ({ nodeState }: Pick<NodeCard, 'nodeState'>) =>
  nodeState === 'paused'
    ? ({ action: 'continue', label: 'Continue', title: 'Resumes its process' } as const)
    : ({ action: 'pause', label: 'Pause', title: 'Pauses its process; the others get no reply' } as const);
</script>

<template>
  <ul class="cards" aria-label="Nodes">
    <li
      v-for="card in displayedCards" :key="card.address"
      :class="card.nodeState" :data-card="card.node" :data-node-state="card.nodeState"
      :data-has-key="card.hasKey"
    >
      <button
        type="button" class="summary-button" :disabled="card.node === undefined"
        :aria-pressed="selectedNode === card.node && card.node !== undefined"
        :title="card.node === undefined ? undefined : `Show the ring and the keys of n${card.node}`"
        @click="card.node !== undefined && emit('select', card.node)"
      >
        <span class="heading">
          <i :style="{ background: card.color }"></i>
          <b>{{ card.node === undefined ? 'new node' : `n${card.node}` }}</b>
          <span v-if="card.role" class="role">{{ card.role }}</span>
          <span class="node-state small">{{ card.nodeState === 'silent' ? 'no reply' : card.nodeState }}</span>
        </span>
        <span class="bar" aria-hidden="true">
          <i :style="{ width: card.barWidth, background: card.color }"></i>
        </span>
        <span class="stats small numbers">
          <span v-for="[value, label] in card.stats" :key="label"><b>{{ value }}</b> {{ label }}</span>
        </span>
        <span v-if="card.capacity" class="small numbers" data-capacity>capacity: {{ card.capacity }}</span>
        <span class="small holder">{{ card.hasKey ? 'holds the selected key' : '' }}</span>
        <span class="small numbers muted">
          {{ card.address }}<span v-if="card.pid !== undefined" class="pid"> · pid {{ card.pid }}</span>
        </span>
        <span v-if="card.problems" class="small warning">{{ card.problems }}</span>
      </button>
      <span v-if="card.node !== undefined" class="buttons small">
        <SteadyButton
          class="quiet" :disabled="card.nodeState !== 'up' && card.nodeState !== 'paused'"
          :aria-label="`${getPauseButton(card).label} n${card.node}`" :title="getPauseButton(card).title"
          @click="emit('signal', getPauseButton(card).action, card.node)"
        >{{ getPauseButton(card).label }}</SteadyButton>
        <SteadyButton
          class="quiet"
          :disabled="card.pid === undefined || card.nodeState === 'gone'"
          :aria-label="`Kill n${card.node}`"
          title="Kills its process, which is then started again"
          @click="emit('signal', 'kill', card.node)"
        >Kill</SteadyButton>
        <SteadyButton
          class="quiet" :disabled="card.ringRole === 'leaving'"
          :aria-label="`Remove n${card.node}`"
          title="It hands over what it has, and leaves for good"
          @click="emit('remove', card.node)"
        >Remove</SteadyButton>
      </span>
      <span v-else-if="card.failedStart" class="buttons small">
        <button type="button" class="quiet" aria-label="Remove the new node" @click="emit('abandon', card.failedStart.worker)">Remove</button>
      </span>
    </li>
  </ul>
</template>

<style scoped>
.cards {
  list-style: none;
  margin: 0;
  padding: 0;
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
  gap: 0.6rem;
}
li {
  display: grid;
  grid-template-rows: 1fr auto;
  border: 1px solid var(--line);
  border-radius: 10px;
  background: var(--surface);
  overflow: hidden;
}
li.gone { border-color: var(--bad); border-style: dashed; }
li.paused, li.silent { border-color: var(--warning); border-style: dashed; }
.summary-button {
  text-align: left;
  border: 0;
  border-radius: 0;
  background: none;
  display: grid;
  align-content: start;
  gap: 0.35rem;
  padding: 0.7rem 0.8rem 0.4rem;
}
.summary-button:hover:not(:disabled) { background: var(--raised); }
.summary-button:disabled { opacity: 1; }
.summary-button[aria-pressed="true"] { background: color-mix(in srgb, var(--accent) 13%, var(--surface)); }
.heading { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.45rem; }
.heading i { width: 12px; height: 12px; border-radius: 50%; }
.role { color: var(--accent); font-weight: 600; font-size: 0.75rem; }
.node-state { margin-left: auto; color: var(--good); }
.gone .node-state { color: var(--bad); font-weight: 600; }
:is(.paused, .silent, .recovering) .node-state { color: var(--warning); font-weight: 600; }
.starting .node-state { color: var(--muted); }
.bar { height: 3px; border-radius: 2px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; transition: width var(--slow); }
.stats { display: grid; grid-template-columns: 1fr 1fr; gap: 0 0.6rem; color: var(--soft); }
.stats b { color: var(--ink); }
.warning { color: var(--warning); overflow-wrap: anywhere; }
/* The empty line keeps its height, so that selecting a key does not move the form. */
.holder { min-height: 1lh; color: var(--accent); }
.buttons { display: flex; padding: 0.1rem 0.3rem 0.3rem; }
.buttons button { min-height: 30px; padding: 0 0.5rem; color: var(--soft); }
.buttons button:hover:not([aria-disabled="true"]) { color: var(--ink); }
</style>
