<script setup lang="ts">
// Root component of the simulation player (index.html). It simulates testcases in web workers and provides
// the `Player` to all other components.

import { defineAsyncComponent, onErrorCaptured, provide, ref, watch } from 'vue';
import { must } from '../base/lib/assert.ts';
import NodeCards from './cards/node-cards.vue';
import { useWindowEvent } from './controls/use-window-event.ts';
import { clearSearch } from './diagram/filter.ts';
import { fetchServedNode, fetchServedPage } from './link/served-run.ts';
import { useUrlSync } from './link/use-url-sync.ts';
import KeyHolders from './panels/key-holders.vue';
import { PLAYER, Player } from './player/player.ts';
import { useClock } from './player/use-clock.ts';
import ErrorAlert from './shell/error-alert.vue';
import PageHeader from './shell/page-header.vue';
import RunView from './shell/run-view.vue';
import { useDroppedFiles } from './shell/use-dropped-files.ts';
import { useKeyboardShortcuts } from './shell/use-keyboard-shortcuts.ts';
import { InvalidInput } from './simulator/run-source.ts';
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

const props = defineProps<{ startWorker: () => Worker }>();
const simulator = new SimulatorThreads(props.startWorker);
const player = new Player(simulator);
provide(PLAYER, player);
useClock(player);

/** The testcase to open if the URL does not specify one. */
const DEFAULT_TESTCASE = 'read.conf';
const showsLessons = ref(false);

const servedNodeLoaded = fetchServedNode().then((file) => (player.servedNode.value = file));
watch(() => player.request.value?.file, clearSearch);

/** Shows why a view's query has failed, as when `play` has stopped. Returns false if it did. */
function showQueryError(error: unknown): boolean {
  if (error instanceof InvalidInput) player.error.value = error;
  return !(error instanceof InvalidInput);
}
onErrorCaptured(showQueryError);
useWindowEvent('unhandledrejection', ({ reason }) => showQueryError(reason));

const getLink = useUrlSync(player, openDefault);
useKeyboardShortcuts(player);
const isDraggingFile = useDroppedFiles(player);

/** Ends the current lesson, and shows or hides the list of all. */
function listLessons(isShown: boolean) {
  showsLessons.value = isShown;
  player.lesson.value = undefined;
}

/** The bare address of `play` leads to the run that it serves. */
async function openDefault(): Promise<boolean> {
  const servedPage = location.hash === '' ? await fetchServedPage() : null;
  if (servedPage) location.replace(servedPage);
  return !servedPage && openTestcase(DEFAULT_TESTCASE);
}

async function loadText(file: string): Promise<string> {
  const [{ testcases }] = await Promise.all([import('./testcases/bundled-testcases.ts'), servedNodeLoaded]);
  return must(testcases.get(file), 'the testcase', file);
}

async function openTestcase(file: string): Promise<boolean> {
  return player.openFile(file, await loadText(file));
}

/** A lesson describes the built-in node, and all of its events. */
async function openLesson(file: string): Promise<boolean> {
  clearSearch();
  return player.open({ file, text: await loadText(file), seed: undefined, changes: [] });
}
</script>

<template>
  <PageHeader @run="openTestcase" @lessons="listLessons(!showsLessons && !player.lesson.value)" />
  <main class="run-page" :aria-busy="player.isBusy.value">
    <ErrorAlert />
    <p v-if="player.progress.value > 0" class="progress" role="status" data-progress>
      <progress :value="player.progress.value" aria-label="Progress of the simulation"></progress> <span
        class="small muted">{{ Math.round(player.progress.value * 100) }} % simulated</span> <button
        type="button" class="small" data-cancel @click="simulator.cancel()">Cancel</button>
    </p>
    <LessonGuide
      v-if="showsLessons || player.lesson.value" :open-testcase="openLesson"
      @list="listLessons(true)" @close="listLessons(false)"
    />
    <HistoryView
      v-if="player.history.value"
      :history="player.history.value" can-close
      @close="player.history.value = undefined"
    />
    <RunView v-else-if="player.currentBranch.value" :panels="PANELS" :get-link="getLink" />
    <p v-else class="muted loading" role="status">{{ player.isBusy.value ? 'simulating …' : '' }}</p>
  </main>
  <p v-if="isDraggingFile" class="drop">Drop a testcase or a history</p>
</template>

<style scoped>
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
