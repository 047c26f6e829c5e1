<script setup lang="ts">
// The main layout for a run: the headline, the timeline, the ring (two rings when comparing runs), the detail
// tabs, and the list of forks.

import type { Component } from 'vue';
import type { OperationBar } from '../../explore/recorded/playback.ts';
import TimeSection from '../band/time-section.vue';
import BranchBar from '../branches/branch-bar.vue';
import RunHeadline from '../findings/run-headline.vue';
import type { Findings } from '../findings/use-findings.ts';
import DetailTabs from '../panels/detail-tabs.vue';
import type { Tab } from '../panels/tabs.ts';
import RingView from '../ring/ring-view.vue';
import type { CopyStatus } from '../shell/use-copy.ts';
import { usePlayer } from './player.ts';
import './page.css';

const tab = defineModel<Tab>({ required: true });
const props = defineProps<{
  findings: Findings;
  /** Components for the optional tabs. A tab without a component is hidden. */
  panels: Readonly<Partial<Record<Tab, Component>>>;
  /** The status of the button that copies the link. */
  copyStatus: CopyStatus;
}>();
const emit = defineEmits<{ share: [] }>();

const player = usePlayer();

/** Selects the failure that belongs to the operation, if there is one. Otherwise seeks to the operation. */
function handleOperationClick(bar: OperationBar) {
  // A failed operation is located at its request, and a checker's finding (with a `row`) at the reply.
  const finding = props.findings.all.value?.findings.find(
    ({ moment: eventCount, row }) => eventCount - 1 === (row === undefined ? bar.requestEvent : bar.endEvent),
  );
  if (finding !== undefined) {
    props.findings.select(finding);
    return;
  }
  player.isPlaying.value = false;
  if (bar.key !== undefined) player.selectedKey.value = bar.key;
  player.goToEvent(bar.requestEvent + 1);
}
</script>

<template>
  <template v-if="player.currentBranch.value">
    <RunHeadline :findings="findings" :copy-status="copyStatus" @share="emit('share')" />
    <TimeSection @operation="handleOperationClick" />
    <div class="stage" :class="[tab, { two: player.comparedBranch.value }]">
      <div class="sky" :class="{ two: player.comparedBranch.value }">
        <figure>
          <figcaption v-if="player.comparedBranch.value" class="small">
            {{ player.currentBranch.value.name }}
          </figcaption>
          <RingView :branch="player.currentBranch.value" :compared-branch="player.comparedBranch.value" />
        </figure>
        <figure v-if="player.comparedBranch.value">
          <figcaption class="small muted">{{ player.comparedBranch.value.name }}</figcaption>
          <RingView :branch="player.comparedBranch.value" :compared-branch="player.currentBranch.value" />
        </figure>
      </div>
      <DetailTabs v-model="tab" :findings="findings" :panels="panels" />
    </div>
    <BranchBar v-if="player.branches.value.length > 1" />
  </template>
</template>

<style scoped>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(360px, 1fr);
  gap: 1rem;
  min-height: 0;
}
.stage.two { grid-template-columns: minmax(0, 1.5fr) minmax(330px, 1fr); }
.stage.messages, .stage.charts { grid-template-columns: minmax(260px, 0.6fr) minmax(0, 1fr); }
.sky { display: grid; min-height: 0; min-width: 0; }
.sky.two { grid-template-columns: 1fr 1fr; gap: 0.6rem; }
.messages .sky.two, .charts .sky.two { grid-template-columns: 1fr; }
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
  .stage, .sky { flex: 1; grid-auto-rows: minmax(0, 1fr); }
  /* If the lessons panel leaves too little space, the page scrolls. */
  .stage { min-height: 15rem; }
  .stage > * { contain: size layout; }
}

@media (max-width: 899px) {
  .stage, .stage.two, .stage.messages, .stage.charts { grid-template-columns: minmax(0, 1fr); }
}

@media (max-width: 599px) {
  .sky.two { grid-template-columns: minmax(0, 1fr); }
}
</style>
