<script setup lang="ts">
// A run of a cluster: its timeline, the story of its failure, and the logs of the selected moment.
// The slot holds what is said about the run.

import { ref } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import type { ClusterRun } from '../../services/recording/cluster-run.ts';
import { formatServicesHeadline } from '../../services/recording/headline.ts';
import type { ServicesRun } from '../../services/recording/services-run.ts';
import ClusterTimeline from './cluster-timeline.vue';
import { ClusterView } from './cluster-view.ts';
import HostLogs from './host-logs.vue';

/** A value mostly reaches its replicas within this time. */
const WRITE_MS = 200;

const props = defineProps<{ run: ServicesRun; cluster: ClusterRun }>();

const view = new ClusterView(props.run, props.cluster);
const { moment } = view;
const faults = props.cluster.periods.map(({ from, text }) => ({ tick: from, text }));
const hasStory = props.run.evidence.length > 0;
const tab = ref<'story' | 'files' | 'faults' | 'about'>(hasStory ? 'story' : 'about');

function showWrite(): void {
  const ticks = props.cluster.trail.map(
    (sighting) => (sighting.kind === 'sent' && sighting.received?.tick) || sighting.tick,
  );
  const first = props.cluster.trail[0]?.tick ?? 0;
  view.show(first, Math.max(first, ...ticks.filter((tick) => tick < first + WRITE_MS)));
}
</script>

<template>
  <main class="services">
    <div class="headline" data-headline><h1><LegibleText :text="formatServicesHeadline(run)" /></h1></div>
    <ClusterTimeline :cluster="cluster" :view="view" />
    <div class="panes">
      <section class="panel" aria-label="Explanation">
        <div class="toolbar small">
          <button v-if="hasStory" type="button" :aria-pressed="tab === 'story'" @click="tab = 'story'">Failure</button>
          <button v-if="run.fileCalls?.length" type="button" :aria-pressed="tab === 'files'" @click="tab = 'files'">Files</button>
          <button type="button" :aria-pressed="tab === 'faults'" @click="tab = 'faults'">Faults</button>
          <button type="button" :aria-pressed="tab === 'about'" @click="tab = 'about'">About the run</button>
          <span class="gap"></span>
          <button v-if="cluster.trail.length > 0" type="button" @click="showWrite">Zoom to the write</button>
          <button type="button" @click="view.setVisibleRange(view.fullRange)">Whole run</button>
          <button type="button" aria-label="Zoom in" @click="view.zoom(0.5)">+</button>
          <button type="button" aria-label="Zoom out" @click="view.zoom(2)">−</button>
        </div>
        <div v-if="tab === 'about'" class="detail small" tabindex="0" data-detail><slot></slot></div>
        <div v-else-if="tab === 'files'" class="detail small" tabindex="0" data-files>
          <table v-for="{ title, rows } in run.fileCalls" :key="title">
            <caption><LegibleText :text="title" /></caption>
            <tbody>
              <tr v-for="(row, index) in rows" :key="index"><td v-for="(text, column) in row" :key="column"><LegibleText :text="text" /></td></tr>
            </tbody>
          </table>
        </div>
        <ol v-else class="small" data-story>
          <li v-for="({ tick, text }, index) in tab === 'story' ? run.evidence : faults" :key="index">
            <button type="button" :aria-current="tick === moment || undefined" @click="view.select(tick)">
              <span class="muted">{{ tick }} ms</span><LegibleText :text="text" />
            </button>
          </li>
        </ol>
      </section>
      <section class="panel" aria-label="Logs"><HostLogs :cluster="cluster" :moment="moment" /></section>
    </div>
  </main>
</template>

<style scoped>
.services .headline h1 { font-size: 1.2rem; }
.gap { flex: 1; }
caption { padding: 0.3rem 0; font-weight: 600; text-align: left; }
td { padding: 0.1rem 1rem 0.1rem 0; vertical-align: top; }
ol { margin: 0; padding: 0.3rem; overflow: auto; list-style: none; }
li button { display: grid; grid-template-columns: 4.8rem 1fr; align-items: baseline; width: 100%; min-height: 24px; padding: 0.15rem 0.4rem; border: 0; background: none; text-align: left; white-space: normal; overflow-wrap: anywhere; }
li button:is(:hover, [aria-current]) { background: var(--raised); }
@media (min-width: 900px) and (min-height: 600px) {
  .services .panes { min-height: 14rem; grid-template-columns: repeat(2, minmax(0, 1fr)); }
}
</style>
