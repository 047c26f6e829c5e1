<script setup lang="ts">
// The "nodes" tab: a summary card for each node at the playback time. Selecting a card shows that node's
// members, timers and records.

import { computed, ref, shallowRef, watch } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import type { RecordCounts } from '../../explore/recorded/stored-records.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import { keyName, valueName } from '../../trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import { getRingView } from '../ring/views.ts';
import type { HostDetail } from '../simulator/simulator.ts';
import LegibleText from '../style/legible-text.vue';
import { nodeColor } from '../style/palette.ts';
import { getOpinion, listCurrentNodes, OPINION } from '../world/world-state.ts';
import { countMessages } from './count-messages.ts';

/** The window, in ticks, over which messages are counted. */
const MESSAGE_WINDOW_TICKS = 20;
const MAX_RECORDS = 200;
const MAX_TIMERS = 6;
/** Debounce delay for computing the state of the node after a seek. */
const INSPECT_DELAY_MS = 160;

const player = usePlayer();
/** Samples of each host's record count over time; undefined while loading or if they were not recorded. */
const recordCounts = shallowRef<RecordCounts>();
/** The full state of the selected node, as of `inspectedTick`. */
const detail = shallowRef<HostDetail>();
const inspectedTick = ref(0);

// Load the record counts of each new branch, and discard them if the user has switched meanwhile.
watch(
  player.currentBranch,
  async (branch) => {
    recordCounts.value = undefined;
    if (branch === undefined) return;
    const result = await player.runSource.call('recordCounts', branch.run);
    if (player.currentBranch.value === branch) recordCounts.value = result;
  },
  { immediate: true },
);

/** The index of the last sample at or before the playback time. */
const sampleIndex = computed(() => {
  const ticks = recordCounts.value?.ticks ?? new Int32Array();
  return Math.max(
    0,
    ticks.findLastIndex((tick) => tick <= player.tick.value),
  );
});

const cards = computed(() => {
  const [branch, world] = [player.currentBranch.value, player.world.value];
  if (branch === undefined || world === undefined) return [];
  const { playback, timeline, times } = branch;
  const { rows } = timeline;
  const { hosts: hostCount } = playback.outcome;
  const messageCounts = countMessages(
    playback.log,
    rows,
    times.countBefore(player.tick.value - MESSAGE_WINDOW_TICKS),
    player.eventCount.value,
  );
  return listCurrentNodes(world, rows, hostCount).map((id) => {
    const row = rows.rowOf(id);
    const host = hostNumber(id, hostCount);
    const suspects = rows.ids.filter(
      (_, subjectRow) => getOpinion(world, row, subjectRow) === OPINION.suspected,
    );
    return {
      id,
      name: getNodeName(playback, id),
      host,
      suspects: suspects.map((nodeId) => getNodeName(playback, nodeId)),
      nodeState: world.nodeStates[row] ?? 'waiting',
      memberCount: getRingView(world, rows, playback.ring, row).members.length,
      epoch: world.epochs[row]?.number,
      // The samples are stored one after the other, with one count per host in each.
      recordCount: recordCounts.value?.records[sampleIndex.value * hostCount + host - 1],
      sentCount: messageCounts.sent[row] ?? 0,
      receivedCount: messageCounts.received[row] ?? 0,
      color: `var(--${nodeColor(host)})`,
      faultSummary: [
        world.clocks[row] && `clock ${world.clocks[row]}`,
        world.disks[row] && `disk ${world.disks[row]}`,
        world.slowBy[row] ? `slow by ${world.slowBy[row]}` : '',
      ]
        .filter(Boolean)
        .join(', '),
    };
  });
});
const maxRecords = computed(() => Math.max(1, ...cards.value.map(({ recordCount }) => recordCount ?? 0)));

let inspectTimer = 0;
// Load the full state of the selected node whenever playback is paused.
watch(
  [player.selectedNode, player.tick, player.currentBranch, player.isPlaying],
  () => {
    clearTimeout(inspectTimer);
    const [id, branch] = [player.selectedNode.value, player.currentBranch.value];
    if (id === undefined || branch === undefined) {
      detail.value = undefined;
      return;
    }
    if (player.isPlaying.value) return;
    // Debounced, because this re-simulates the run up to the tick.
    inspectTimer = window.setTimeout(async () => {
      const tick = player.tick.value;
      const result = await player.runSource.call('inspect', branch.run, id, tick);
      if (player.selectedNode.value === id && player.currentBranch.value === branch)
        [detail.value, inspectedTick.value] = [result, tick];
    }, INSPECT_DELAY_MS);
  },
  { immediate: true },
);

/** Formats the first `MAX_TIMERS` timers, and counts the rest. */
function formatTimers(timers: NonNullable<HostDetail['timers']>): string {
  const texts = timers.slice(0, MAX_TIMERS).map(({ purpose, due }) => `${purpose} at ${due}`);
  const omittedCount = timers.length - texts.length;
  return texts.join(', ') + (omittedCount > 0 ? ` and ${omittedCount} more` : '');
}

function toggleSelection(id: number) {
  player.selectedNode.value = player.selectedNode.value === id ? undefined : id;
}
</script>

<template>
  <div class="wrap">
    <ul class="cards" aria-label="Nodes">
      <li
        v-for="card in cards" :key="card.id"
        :class="[card.nodeState, { chosen: player.selectedNode.value === card.id }]"
      >
        <button
          type="button" class="card" :aria-pressed="player.selectedNode.value === card.id"
          :data-card="card.id"
          @click="toggleSelection(card.id)"
        >
          <span class="top">
            <i :style="{ background: card.color }"></i>
            <b>{{ card.name }}</b>
            <span class="life small">{{ card.nodeState }}</span>
          </span>
          <span
            class="bar" role="img"
            :aria-label="card.recordCount === undefined ? 'number of records unknown' : `${card.recordCount} records`"
          >
            <i :style="{ width: `${((card.recordCount ?? 0) / maxRecords) * 100}%`, background: card.color }"></i>
          </span>
          <span class="figures numbers small">
            <span><b>{{ card.recordCount ?? '–' }}</b> records</span>
            <span><b>{{ card.memberCount }}</b> in its ring</span>
          </span>
          <span class="figures numbers small muted">
            <span>↑{{ card.sentCount }} ↓{{ card.receivedCount }}</span>
            <span>
              {{ card.epoch === undefined ? `last ${MESSAGE_WINDOW_TICKS} ticks` : `epoch ${card.epoch}` }}
            </span>
          </span>
          <span
            v-if="card.suspects.length > 0"
            class="small doubt"
          >suspects {{ card.suspects.join(' ') }}</span>
          <span v-if="card.faultSummary" class="small bad">{{ card.faultSummary }}</span>
        </button>
      </li>
    </ul>
    <section v-if="detail" class="detail" :aria-label="`What n${detail.identity} knows`" data-detail>
      <h2>n{{ detail.identity }} <span class="small muted">at the end of tick {{ inspectedTick }}</span></h2>
      <dl class="small numbers">
        <dt>state</dt>
        <dd>{{ detail.state }}</dd>
        <template v-if="detail.clock !== undefined">
          <dt>its clock shows</dt>
          <dd>{{ detail.clock }}</dd>
        </template>
        <dt>members of its ring</dt>
        <dd>{{ detail.members.map((nodeId) => `n${nodeId}`).join(' ') }}</dd>
        <template v-if="detail.own !== undefined">
          <dt>what it knows</dt>
          <dd class="mono"><LegibleText :text="detail.own" /></dd>
        </template>
        <template v-if="detail.timers !== undefined">
          <dt>timers</dt>
          <dd>{{ formatTimers(detail.timers) }}</dd>
        </template>
      </dl>
      <p v-if="detail.records === undefined" class="small muted">What it stored was not recorded.</p>
      <h3 v-else>{{ detail.records.length }} records</h3>
      <div v-if="detail.records !== undefined" class="records">
        <table class="small">
          <thead><tr><th>key</th><th>value</th><th>version</th></tr></thead>
          <tbody>
            <tr v-for="record in detail.records.slice(0, MAX_RECORDS)" :key="record.key">
              <td>
                <button
                  type="button" class="quiet mono" :title="`Show where ${keyName(record.key)} lies`"
                  @click="player.selectedKey.value = record.key"
                >
                  <LegibleText :text="keyName(record.key)" />
                </button>
              </td>
              <td class="mono value">
                <LegibleText :text="record.value === null ? 'deleted' : valueName(record.value)" />
              </td>
              <td class="mono muted">{{ record.version }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
  </div>
</template>

<style scoped>
.wrap { display: grid; gap: 1rem; }
.cards {
  list-style: none;
  margin: 0;
  padding: 0;
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
  gap: 0.5rem;
  max-height: 30rem;
  overflow: auto;
}
.card {
  width: 100%;
  height: 100%;
  text-align: left;
  display: grid;
  align-content: start;
  gap: 0.25rem;
  padding: 0.6rem 0.7rem;
  border-radius: 10px;
  background: var(--raised);
}
.top { display: flex; align-items: center; gap: 0.45rem; }
.top i { width: 12px; height: 12px; border-radius: 50%; }
.life { margin-left: auto; color: var(--good); }
.crashed .life, .paused .life { color: var(--bad); }
.waiting .life { color: var(--muted); }
.crashed .card { border-style: dashed; border-color: var(--bad); }
.crashed .top i { opacity: 0.25; }
.bar { height: 4px; border-radius: 2px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; }
.figures { display: flex; justify-content: space-between; gap: 0.4rem; }
.doubt { color: var(--doubt); }
.bad { color: var(--bad); }
.detail { border-top: 1px solid var(--line); padding-top: 0.8rem; display: grid; gap: 0.5rem; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 0.15rem 0.8rem; margin: 0; }
dt { color: var(--muted); }
dd { margin: 0; overflow-wrap: anywhere; }
.records { max-height: 18rem; overflow: auto; }
td, th { padding: 0.12rem 0.4rem 0.12rem 0; vertical-align: top; }
td button { min-height: 0; padding: 0 0.2rem; text-align: left; overflow-wrap: anywhere; }
.value { overflow-wrap: anywhere; }
</style>
