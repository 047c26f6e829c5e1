<script setup lang="ts">
import type { Component } from 'vue';
import type { OperationBar } from '../../explore/recorded/playback.ts';
import TimeSection from '../band/time-section.vue';
import BranchBar from '../branches/branch-bar.vue';
import RunHeadline from '../findings/run-headline.vue';
import type { Findings } from '../findings/use-findings.ts';
import DetailTabs from '../panels/detail-tabs.vue';
import type { Tab } from '../panels/tabs.ts';
import RingView from '../ring/ring-view.vue';
import { usePlayer } from './player.ts';
import './page.css';

const tab = defineModel<Tab>({ required: true });
const props = defineProps<{
  findings: Findings;
  /** The panels of further tabs, if the run has data for them. */
  panels: Readonly<Partial<Record<Tab, Component>>>;
  /** The result of the last "copy link"; `no` means the browser denied clipboard access. */
  copied: '' | 'yes' | 'no';
}>();
const emit = defineEmits<{ share: [] }>();

const player = usePlayer();

/** Explains the operation if it failed; otherwise seeks to it. */
function lookAt(bar: OperationBar) {
  const finding = props.findings.all.value?.findings.find(
    ({ moment, row }) => moment - 1 === (row === undefined ? bar.requestEvent : bar.endEvent),
  );
  if (finding !== undefined) {
    props.findings.choose(finding);
    return;
  }
  player.isPlaying.value = false;
  if (bar.key !== undefined) player.key.value = bar.key;
  player.goToEvent(bar.requestEvent + 1);
}
</script>

<template>
  <template v-if="player.shown.value">
    <RunHeadline :findings="findings" :copied="copied" @share="emit('share')" />
    <TimeSection @operation="lookAt" />
    <div class="stage" :class="[tab, { two: player.beside.value }]">
      <div class="sky" :class="{ two: player.beside.value }">
        <figure>
          <figcaption v-if="player.beside.value" class="small">{{ player.shown.value.name }}</figcaption>
          <RingView :branch="player.shown.value" :other="player.beside.value" />
        </figure>
        <figure v-if="player.beside.value">
          <figcaption class="small muted">{{ player.beside.value.name }}</figcaption>
          <RingView :branch="player.beside.value" :other="player.shown.value" />
        </figure>
      </div>
      <DetailTabs v-model="tab" :findings="findings" :panels="panels" />
    </div>
    <BranchBar v-if="player.branches.value.length > 1" />
  </template>
</template>

<style scoped>
.stage { display: grid; grid-template-columns: minmax(0, 1fr) minmax(360px, 1fr); gap: 1rem; min-height: 0; }
.stage.two { grid-template-columns: minmax(0, 1.5fr) minmax(330px, 1fr); }
.stage.messages, .stage.charts { grid-template-columns: minmax(260px, 0.6fr) minmax(0, 1fr); }
.sky { display: grid; min-height: 0; min-width: 0; }
.sky.two { grid-template-columns: 1fr 1fr; gap: 0.6rem; }
.messages .sky.two, .charts .sky.two { grid-template-columns: 1fr; }
figure { margin: 0; min-height: 0; min-width: 0; display: flex; flex-direction: column; }
figure > :last-child { flex: 1; min-height: 0; }
figcaption { text-align: center; }
@media (min-width: 900px) and (min-height: 600px) {
  /* Rows of a known height: otherwise a change in one panel measures the other, and lays out all names on the ring again. */
  .stage, .sky { flex: 1; grid-auto-rows: minmax(0, 1fr); }
  /* Below lessons there may be no room left. Then the page scrolls. */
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
