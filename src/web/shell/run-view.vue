<script setup lang="ts">
// The main layout for a run: the headline, the timeline, the ring (two rings when comparing runs), the detail
// tabs, and the list of branches (the original run and its reruns with changes).

import { type Component, nextTick, watch } from 'vue';
import type { OperationBar } from '../../runner/report/recording/playback.ts';
import TimeSection from '../band/time-section.vue';
import type { Branch } from '../branches/branch.ts';
import { filter } from '../diagram/filter.ts';
import { isAboutOperation } from '../findings/finding-events.ts';
import RunHeadline from '../findings/run-headline.vue';
import type { Findings } from '../findings/use-findings.ts';
import type { UrlSync } from '../link/use-url-sync.ts';
import DetailTabs from '../panels/detail-tabs.vue';
import { usePlayer } from '../player/player.ts';
import type { Tab } from '../player/tabs.ts';
import PacketLegend from '../ring/packet-legend.vue';
import RingView from '../ring/ring-view.vue';
import BranchBar from './branch-bar.vue';
import '../style/page.css';

const tab = defineModel<Tab>({ required: true });
const props = defineProps<{
  findings: Findings;
  /** Components for the optional tabs. A tab without a component is hidden. */
  panels: Readonly<Partial<Record<Tab, Component>>>;
  urlSync: UrlSync;
}>();

const player = usePlayer();
watch(
  player.markedNodes,
  (nodes) => {
    filter.onlyPair.value = nodes.length === 2 ? nodes : undefined;
  },
  { immediate: true },
);

/** Selects the failure that belongs to the operation, if there is one. Otherwise seeks to the operation. */
function selectOperation(operation: OperationBar) {
  const finding = props.findings.summary.value?.findings.find((candidate) =>
    isAboutOperation(candidate, operation),
  );
  if (finding !== undefined) return props.findings.select(finding);
  player.isPlaying.value = false;
  if (operation.key !== undefined) player.selectedKey.value = operation.key;
  player.goPastEvent(operation.requestEvent);
}

async function showMembers(nodeId: number, branch: Branch): Promise<void> {
  player.switchTo(branch);
  player.selectedNode.value = nodeId;
  tab.value = 'nodes';
  await nextTick();
  // On a phone, the panel is below the ring.
  document.getElementById('detail')?.scrollIntoView({ block: 'nearest' });
}
</script>

<template>
  <template v-if="player.currentBranch.value">
    <RunHeadline :findings="findings" :url-sync="urlSync" />
    <TimeSection @select-operation="selectOperation" />
    <div class="columns" :class="[tab, { comparing: player.comparedBranch.value }]">
      <div class="stage">
        <div class="rings" :class="{ comparing: player.comparedBranch.value }">
          <figure>
            <figcaption v-if="player.comparedBranch.value" class="small">
              {{ player.currentBranch.value.name }}
            </figcaption>
            <RingView
              :branch="player.currentBranch.value" :compared-branch="player.comparedBranch.value"
              @show-members="showMembers"
            />
          </figure>
          <figure v-if="player.comparedBranch.value">
            <figcaption class="small muted">{{ player.comparedBranch.value.name }}</figcaption>
            <RingView
              :branch="player.comparedBranch.value" :compared-branch="player.currentBranch.value"
              @show-members="showMembers"
            />
          </figure>
        </div>
        <PacketLegend />
      </div>
      <DetailTabs v-model="tab" :findings="findings" :panels="panels" />
    </div>
    <BranchBar v-if="player.branches.value.length > 1" />
  </template>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(360px, 1fr);
  gap: 1rem;
  min-height: 0;
}
.columns.comparing { grid-template-columns: minmax(0, 1.5fr) minmax(330px, 1fr); }
.columns.messages, .columns.charts { grid-template-columns: minmax(260px, 0.6fr) minmax(0, 1fr); }
.stage { display: grid; grid-template-rows: minmax(0, 1fr) auto; min-width: 0; }
.rings { display: grid; min-height: 0; min-width: 0; }
.rings.comparing { grid-template-columns: 1fr 1fr; gap: 0.6rem; }
figure {
  margin: 0;
  min-height: 0;
  min-width: 0;
  display: flex;
  flex-direction: column;
}
figure > :last-child { flex: 1; min-height: 0; }
figcaption { text-align: center; }

@media (min-width: 900px) and (min-height: 600px) {
  /* Fixed row heights. Otherwise a change in one panel triggers a relayout of the other, including all ring labels. */
  .columns, .rings { flex: 1; grid-auto-rows: minmax(0, 1fr); }
  /* If the lessons panel leaves too little space, the page scrolls. */
  .columns { min-height: 15rem; }
  .columns > * { contain: size layout; }
}

@media (min-height: 960px) {
  .messages .rings.comparing, .charts .rings.comparing { grid-template-columns: 1fr; }
}

@media (max-width: 899px) {
  .columns, .columns.comparing, .columns.messages, .columns.charts { grid-template-columns: minmax(0, 1fr); }
}

@media (max-width: 599px) {
  .rings.comparing { grid-template-columns: minmax(0, 1fr); }
}
</style>
