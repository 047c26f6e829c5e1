<script setup lang="ts">
// Root component of the simulation player (index.html). It simulates testcases in web workers and provides
// the `Player` to all other components.

import { defineAsyncComponent, provide, ref } from 'vue';
import NodeCards from './cards/node-cards.vue';
import { useFindings } from './findings/use-findings.ts';
import { useUrlSync } from './link/use-url-sync.ts';
import KeyHolders from './panels/key-holders.vue';
import { PLAYER, Player } from './player/player.ts';
import type { Tab } from './player/tabs.ts';
import { useClock } from './player/use-clock.ts';
import PageHeader from './shell/page-header.vue';
import RunView from './shell/run-view.vue';
import { useDroppedFiles } from './shell/use-dropped-files.ts';
import { useKeyboardShortcuts } from './shell/use-keyboard-shortcuts.ts';
import { SimulatorThreads } from './simulator/simulator-threads.ts';

const HistoryView = defineAsyncComponent(() => import('./histories/history-view.vue'));
/** Components for the optional tabs, all of which a simulated run supports. */
const PANELS = {
  nodes: NodeCards,
  key: KeyHolders,
  charts: defineAsyncComponent(() => import('./charts/time-charts.vue')),
  scenario: defineAsyncComponent(() => import('./panels/scenario-editor.vue')),
};
const LessonGuide = defineAsyncComponent(() => import('./lessons/lesson-guide.vue'));

const simulator = new SimulatorThreads(
  () => new Worker(new URL('./simulator/simulator.worker.ts', import.meta.url), { type: 'module' }),
);
const player = new Player(simulator);
provide(PLAYER, player);
useClock(player);

/** The testcase to open if the URL does not specify one. */
const DEFAULT_TESTCASE = 'read.conf';
const tab = ref<Tab>('story');
const showLessons = ref(false);

const urlSync = useUrlSync(player, tab, () => openTestcase(DEFAULT_TESTCASE));
const { linkProblem } = urlSync;
const findings = useFindings(player, () => urlSync.linkHasTime);
useKeyboardShortcuts(player, findings);
const isDraggingFile = useDroppedFiles(player);

/** Opens the testcase that the user picked, and clears the error of a previous link. */
async function selectTestcase(file: string, seed: number | undefined) {
  linkProblem.value = '';
  await openTestcase(file, seed);
}

/** Runs a bundled testcase, or reruns the current one with a different seed. */
async function openTestcase(file: string, seed?: number) {
  // The text of the open testcase wins, since it may come from a link or a dropped file.
  const shown = player.request.value?.file === file ? player.request.value : undefined;
  const text = shown?.text ?? (await import('./testcases/bundled-testcases.ts')).testcases.get(file);
  if (text !== undefined) await player.open({ file, text, protocol: shown?.protocol, seed, changes: [] });
}
</script>

<template>
  <PageHeader @run="selectTestcase" @lessons="showLessons = !showLessons" />
  <main class="run-page" :aria-busy="player.isBusy.value">
    <p v-if="linkProblem" role="alert" class="alert panel">{{ linkProblem }}</p>
    <p v-else-if="player.errorMessage.value" role="alert" class="alert panel" data-error>
      {{ player.errorMessage.value }}
    </p>
    <p v-if="player.progress.value > 0" class="progress" role="status" data-progress>
      <progress :value="player.progress.value" aria-label="Progress of the simulation"></progress> <span
        class="small muted">{{ Math.round(player.progress.value * 100) }} % simulated</span> <button
        type="button" class="small" data-cancel @click="simulator.cancel()">Cancel</button>
    </p>
    <LessonGuide
      v-if="showLessons"
      @close="showLessons = false" @run="openTestcase" @select-tab="tab = $event"
    />
    <HistoryView
      v-if="player.history.value"
      :history="player.history.value" can-close
      @close="player.history.value = undefined"
    />
    <RunView
      v-else-if="player.currentBranch.value" v-model="tab"
      :findings="findings" :panels="PANELS" :url-sync="urlSync"
    />
    <p v-else class="muted loading" role="status">{{ player.isBusy.value ? 'simulating …' : '' }}</p>
  </main>
  <p v-if="isDraggingFile" class="drop">Drop a testcase or a history</p>
</template>

<style scoped>
.alert {
  padding: 0.7rem 1rem;
  border-color: var(--bad);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.progress { display: flex; align-items: center; gap: 0.8rem; }
progress { flex: 1; height: 6px; accent-color: var(--accent); }
.loading { min-height: 50vh; display: grid; place-items: center; }
.drop {
  position: fixed;
  inset: 0.8rem;
  z-index: 30;
  display: grid;
  place-items: center;
  margin: 0;
  border: 2px dashed var(--accent);
  border-radius: 16px;
  background: color-mix(in srgb, var(--background) 82%, transparent);
  font: 400 1.6rem var(--serif);
  pointer-events: none;
}
</style>
