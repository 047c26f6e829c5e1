<script setup lang="ts">
// Root component of the player for runs produced outside the browser: HTML reports, replayed incidents of a
// live cluster, and runs served by `orrery play`.

import { computed, provide, ref, watch } from 'vue';
import NodeCards from '../cards/node-cards.vue';
import ThemeButton from '../controls/theme-button.vue';
import { useFindings } from '../findings/use-findings.ts';
import { useUrlSync } from '../link/use-url-sync.ts';
import KeyHolders from '../panels/key-holders.vue';
import ScenarioEditor from '../panels/scenario-editor.vue';
import { PLAYER, Player } from '../player/player.ts';
import { REAL_SPEED } from '../player/speeds.ts';
import type { Tab } from '../player/tabs.ts';
import { useClock } from '../player/use-clock.ts';
import CommandDialog from '../shell/command-dialog.vue';
import RunVerdict from '../shell/run-verdict.vue';
import RunView from '../shell/run-view.vue';
import { useKeyboardShortcuts } from '../shell/use-keyboard-shortcuts.ts';
import type { RunSource } from '../simulator/run-source.ts';
import LegibleText from '../style/legible-text.vue';
import OddsPanel from './odds-panel.vue';
import type { RunMetadata } from './run-metadata.ts';
import './header.css';

const props = defineProps<{ metadata: RunMetadata; source: RunSource }>();

const player = new Player(props.source);
if (props.metadata.isFromLiveCluster) player.speed.value = REAL_SPEED;
provide(PLAYER, player);
useClock(player);
const tab = ref<Tab>('story');
const urlSync = useUrlSync(player, tab, openDefaultRun);
const { linkProblem } = urlSync;
const findings = useFindings(player, () => urlSync.linkHasTime);
useKeyboardShortcuts(player, findings);
const { outcome } = player;

/** Opens the page's single run if the URL names none. It stays open when the user navigates back. */
async function openDefaultRun() {
  if (player.currentBranch.value !== undefined) return;
  const { name, changes = [] } = props.metadata;
  // The source knows its testcase, so it needs no text.
  await player.open({ file: name, text: '', seed: undefined, changes });
}

/** Whether the run has a testcase file to show. An incident of a live cluster does not. */
const hasScenario = ref(false);
watch(player.currentBranch, async (branch) => {
  hasScenario.value =
    branch !== undefined && (await player.runSource.call('exportScenario', branch.runId)) !== '';
});
/** The panels by tab. The "charts" tab shows the `#odds` section that `orrery explain` puts into the HTML. */
const panels = computed(() => ({
  nodes: NodeCards,
  ...(player.currentBranch.value?.playback.keys.length ? { key: KeyHolders } : {}),
  ...(document.getElementById('odds') === null ? {} : { charts: OddsPanel }),
  ...(hasScenario.value ? { scenario: ScenarioEditor } : {}),
}));
</script>

<template>
  <header class="recorded">
    <LegibleText class="name" :text="metadata.name" />
    <template v-if="!metadata.isFromLiveCluster">
      <span class="muted small">seed <span class="numbers">{{ outcome?.seed }}</span></span>
      <RunVerdict />
    </template>
    <slot></slot>
    <ThemeButton />
  </header>
  <main class="run-page" :aria-busy="player.isBusy.value">
    <p v-if="linkProblem || player.errorMessage.value" role="alert" class="error" data-error>
      {{ linkProblem || player.errorMessage.value }}
    </p>
    <p v-if="player.isBusy.value && !player.currentBranch.value" class="muted" role="status">
      {{ metadata.isFromLiveCluster ? 'replaying the nodes’ records …' : 'simulating …' }}
    </p>
    <p v-for="remark in outcome?.remarks" :key="remark" class="small muted">note: {{ remark }}</p>
    <RunView v-model="tab" :findings="findings" :panels="panels" :url-sync="urlSync" />
  </main>
  <CommandDialog />
</template>

<style scoped>
.error { color: var(--bad); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
