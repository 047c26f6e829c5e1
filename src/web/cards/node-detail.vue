<script setup lang="ts">
// The state of the selected node in the "nodes" tab: its membership table, ring, timers and records.

import { computed, ref, shallowRef, watch } from 'vue';
import { formatCount } from '../../base/lib/words.ts';
import type { HostDetail } from '../../runner/report/session/simulator.ts';
import { formatKey, formatValue } from '../../sim/trace/format/name.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import { getOpinion } from '../world/world-state.ts';
import MemberTable from './member-table.vue';

const MAX_SHOWN_RECORDS = 200;
const MAX_SHOWN_TIMERS = 6;
/** Loading waits this long, because it simulates the run again up to the tick. */
const INSPECT_DELAY_MS = 160;

const player = usePlayer();
const detail = shallowRef<HostDetail>();
/** The tick that `detail` describes. */
const inspectedTick = ref(0);

const section = ref<HTMLElement>();
/** Rises when the player has moved on during a load. */
const retryCount = ref(0);
let isLoading = false;

/** Only the ends of ticks can be inspected. While the node has yet to change its members in this tick, the ring shows the previous one. */
const shownTick = computed(() => {
  const [{ timeline, times }, tick] = [player.branch, player.tick.value];
  const row = timeline.rows.rowOf(player.selectedNode.value ?? -1);
  if (row < 0 || tick === 0) return tick;
  const [now, end] = [player.world.value, timeline.stateAt(times.eventsAt(tick + 1))];
  const isSame = timeline.rows.ids.every(
    (_, other) => getOpinion(now, row, other) === getOpinion(end, row, other),
  );
  return isSame ? tick : tick - 1;
});

/** Loads one state at a time, until it has caught up with the player. */
async function load(): Promise<void> {
  if (player.selectedNode.value === undefined) detail.value = undefined;
  if (isLoading) return;
  isLoading = true;
  await new Promise((resolve) => setTimeout(resolve, INSPECT_DELAY_MS));
  const [nodeId, tick, branch] = [player.selectedNode.value, shownTick.value, player.currentBranch.value];
  try {
    const result = nodeId === undefined ? undefined : await player.query('inspectNode', nodeId, tick);
    const isSameNode = player.selectedNode.value === nodeId && player.currentBranch.value === branch;
    if (isSameNode) [detail.value, inspectedTick.value] = [result, tick];
    if (!isSameNode || shownTick.value !== tick) retryCount.value += 1;
  } finally {
    isLoading = false;
  }
}
watch([player.selectedNode, shownTick, player.currentBranch, retryCount], load, { immediate: true });

/** The cards of the nodes can fill the panel. Only the panel scrolls, so a phone keeps the ring in view. */
function scrollToDetail(): void {
  const panel = section.value?.closest('[role="tabpanel"]');
  if (panel && section.value)
    panel.scrollTop += section.value.getBoundingClientRect().top - panel.getBoundingClientRect().top;
}
watch(() => detail.value?.identity, scrollToDetail, { flush: 'post' });

function formatTimers(timers: NonNullable<HostDetail['timers']>): string {
  const texts = timers.slice(0, MAX_SHOWN_TIMERS).map(({ purpose, due }) => `${purpose} at ${due}`);
  const omittedCount = timers.length - texts.length;
  return texts.join(', ') + (omittedCount > 0 ? ` and ${omittedCount} more` : '');
}
</script>

<template>
  <section v-if="detail" ref="section" class="detail" :aria-label="`State of n${detail.identity}`" data-detail>
    <h2>n{{ detail.identity }} <span class="small muted">at the end of tick {{ inspectedTick }}</span></h2>
    <MemberTable v-if="detail.memberTable.length > 0" :rows="detail.memberTable" :own-id="detail.identity" />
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
        <dt>protocol state</dt>
        <dd class="mono"><LegibleText :text="detail.own" /></dd>
      </template>
      <template v-if="detail.timers !== undefined">
        <dt>timers</dt>
        <dd>{{ formatTimers(detail.timers) }}</dd>
      </template>
    </dl>
    <p v-if="detail.records === undefined" class="small muted">Its records are not part of this recording.</p>
    <h3 v-else>{{ formatCount(detail.records.length, 'record') }}{{ detail.state === 'crashed' ? ' before its crash' : '' }}</h3>
    <div v-if="detail.records !== undefined" class="records">
      <table class="small">
        <thead><tr><th>key</th><th>value</th><th>version</th></tr></thead>
        <tbody>
          <tr v-for="record in detail.records.slice(0, MAX_SHOWN_RECORDS)" :key="record.key">
            <td>
              <button
                type="button" class="quiet mono" :title="`Show the replicas of ${formatKey(record.key)}`"
                @click="player.selectedKey.value = record.key"
              >
                <LegibleText :text="formatKey(record.key)" />
              </button>
            </td>
            <td class="mono value">
              <LegibleText :text="record.value === null ? 'deleted' : formatValue(record.value)" />
            </td>
            <td class="mono muted">{{ record.version }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
.detail { border-top: 1px solid var(--line); padding-top: 0.8rem; display: grid; gap: 0.5rem; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 0.15rem 0.8rem; margin: 0; }
dt { color: var(--muted); }
dd { margin: 0; overflow-wrap: anywhere; }
.records { max-height: 18rem; overflow: auto; }
td, th { padding: 0.12rem 0.4rem 0.12rem 0; vertical-align: top; }
td button { min-height: 0; padding: 0 0.2rem; text-align: left; overflow-wrap: anywhere; }
.value { overflow-wrap: anywhere; }
</style>
