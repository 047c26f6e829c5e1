<script setup lang="ts">
// The main layout for a run: the headline, the timeline, the ring (for a fork also that of its parent), the detail
// tabs, and the list of branches (the original run and its reruns with changes).

import { type Component, nextTick, watch } from 'vue';
import TimeSection from '../band/time-section.vue';
import type { Branch } from '../branches/branch.ts';
import { filter } from '../diagram/filter.ts';
import RunHeadline from '../findings/run-headline.vue';
import DetailTabs from '../panels/detail-tabs.vue';
import { usePlayer } from '../player/player.ts';
import type { Tab } from '../player/tabs.ts';
import PacketLegend from '../ring/packet-legend.vue';
import RingView from '../ring/ring-view.vue';
import BranchBar from './branch-bar.vue';
import '../style/page.css';

defineProps<{
  /** Components for the optional tabs. A tab without a component is hidden. */
  panels: Readonly<Partial<Record<Tab, Component>>>;
  getLink: () => Promise<string>;
}>();

const player = usePlayer();
const { currentBranch: branch, tab } = player;
watch(
  player.markedNodes,
  (nodes) => {
    filter.onlyPair.value = nodes.length === 2 ? nodes : undefined;
  },
  { immediate: true },
);

async function showMembers(nodeId: number, shown: Branch): Promise<void> {
  if (shown !== branch.value) player.switchTo(shown);
  player.selectedNode.value = nodeId;
  tab.value = 'nodes';
  await nextTick();
  // On a phone, the panel is below the ring.
  document.getElementById('detail')?.scrollIntoView({ block: 'nearest' });
}
</script>

<template>
  <template v-if="branch">
    <RunHeadline :branch="branch" :get-link="getLink" />
    <TimeSection />
    <div class="columns" :class="[tab, { comparing: branch.parent }]">
      <div class="stage">
        <div class="rings" :class="{ comparing: branch.parent }">
          <figure>
            <figcaption v-if="branch.parent" class="small">{{ branch.name }}</figcaption>
            <RingView :branch="branch" :compared-branch="branch.parent" @show-members="showMembers" />
          </figure>
          <figure v-if="branch.parent">
            <figcaption class="small muted">{{ branch.parent.name }}</figcaption>
            <RingView :branch="branch.parent" :compared-branch="branch" @show-members="showMembers" />
          </figure>
        </div>
        <PacketLegend />
      </div>
      <DetailTabs :panels="panels" />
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
