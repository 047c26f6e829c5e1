<script setup lang="ts">
// The "nodes" tab: a summary card for each node at the playback time, and the details of the selected one.

import { computed } from 'vue';
import { formatCount } from '../../base/lib/words.ts';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { usePlayer } from '../player/player.ts';
import { useAsync } from '../player/use-async.ts';
import { getRingView } from '../ring/views.ts';
import { hostColorName } from '../style/palette.ts';
import { describeHostFaults, getOpinion, listCurrentNodes, OPINION } from '../world/world-state.ts';
import { countMessages, type MessageCounts } from './count-messages.ts';
import NodeDetail from './node-detail.vue';

/** The window, in ticks, over which messages are counted. */
const MESSAGE_WINDOW_TICKS = 20;

const player = usePlayer();
/** Samples of each host's record count over time; undefined while loading or if they were not recorded. */
const recordCounts = useAsync(() => player.query('getRecordCounts'));
/** The index of the last sample at or before the playback time. */
const sampleIndex = computed(() =>
  Math.max(0, recordCounts.value?.ticks.findLastIndex((tick) => tick <= player.tick.value) ?? 0),
);

const cards = computed(() => {
  const { playback, timeline, times } = player.branch;
  const windowStart = times.countBefore(player.tick.value - MESSAGE_WINDOW_TICKS);
  const messageCounts = countMessages(
    playback.log,
    timeline.rows,
    windowStart,
    player.playedEventCount.value,
  );
  const nodeIds = listCurrentNodes(player.world.value, timeline.rows, playback.outcome.hosts);
  return nodeIds.map((id) => createCard(id, messageCounts));
});
/** The record count that fills a card's bar. */
const fullBarCount = computed(() => Math.max(1, ...cards.value.map(({ recordCount }) => recordCount ?? 0)));

function createCard(id: number, messages: MessageCounts) {
  const [{ playback }, { rows }, world] = [player.branch, player.branch.timeline, player.world.value];
  // A node's row is its index in the arrays of `world` and `messages`.
  const row = rows.rowOf(id);
  const hostCount = playback.outcome.hosts;
  const host = hostNumber(id, hostCount);
  const suspectIds = rows.ids.filter((_, otherRow) => getOpinion(world, row, otherRow) === OPINION.suspected);
  return {
    id,
    name: getNodeName(playback, id),
    suspects: suspectIds.map((suspectId) => getNodeName(playback, suspectId)),
    nodeState: world.nodeStates[row] ?? 'waiting',
    memberCount: getRingView(world, rows, playback.ring, row).members.length,
    epoch: world.epochs[row]?.number,
    // The samples are stored one after the other, with one count per host in each.
    recordCount: recordCounts.value?.records[sampleIndex.value * hostCount + host - 1],
    sentCount: messages.sent[row] ?? 0,
    receivedCount: messages.received[row] ?? 0,
    color: `var(--${hostColorName(host)})`,
    faultSummary: describeHostFaults(world, row).join(', '),
  };
}
</script>

<template>
  <div class="nodes-tab">
    <ul class="cards" aria-label="Nodes">
      <li v-for="card in cards" :key="card.id" :class="card.nodeState">
        <button
          type="button" class="card" :aria-pressed="player.selectedNode.value === card.id"
          :data-card="card.id"
          @click="player.toggleNode(card.id)"
        >
          <span class="heading">
            <i :style="{ background: card.color }"></i>
            <b>{{ card.name }}</b>
            <span class="node-state small">{{ card.nodeState }}</span>
          </span>
          <span
            class="bar" role="img"
            :aria-label="card.recordCount === undefined ? 'number of records unknown' : formatCount(card.recordCount, 'record')"
          >
            <i :style="{ width: `${((card.recordCount ?? 0) / fullBarCount) * 100}%`, background: card.color }"></i>
          </span>
          <span class="figures numbers small">
            <span><b>{{ card.recordCount ?? '–' }}</b> records</span>
            <span><b>{{ card.memberCount }}</b> in its ring</span>
          </span>
          <span class="figures numbers small muted">
            <span>↑{{ card.sentCount }} ↓{{ card.receivedCount }}</span>
            <!-- There is room for one caption only, and the epoch of the ring matters more. -->
            <span>
              {{ card.epoch === undefined ? `last ${MESSAGE_WINDOW_TICKS} ticks` : `epoch ${card.epoch}` }}
            </span>
          </span>
          <span v-if="card.suspects.length > 0" class="small warning">suspects {{ card.suspects.join(' ') }}</span>
          <span v-if="card.faultSummary" class="small bad">{{ card.faultSummary }}</span>
        </button>
      </li>
    </ul>
    <NodeDetail />
  </div>
</template>

<style scoped>
.nodes-tab { display: grid; gap: 1rem; }
.cards {
  list-style: none;
  margin: 0;
  padding: 0;
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(185px, 48%), 1fr));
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
  gap: 0.15rem;
  padding: 0.35rem 0.7rem;
  border-radius: 10px;
  background: var(--raised);
}
.heading { display: flex; align-items: center; gap: 0.45rem; }
.heading i { width: 12px; height: 12px; border-radius: 50%; }
.node-state { margin-left: auto; color: var(--good); }
.crashed .node-state, .paused .node-state { color: var(--bad); }
.waiting .node-state { color: var(--muted); }
.crashed .card { border-style: dashed; border-color: var(--bad); }
.crashed .heading i { opacity: 0.25; }
.bar { height: 4px; border-radius: 2px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; }
.figures { display: flex; justify-content: space-between; gap: 0.4rem; }
.warning { color: var(--warning); }
.bad { color: var(--bad); }
</style>
