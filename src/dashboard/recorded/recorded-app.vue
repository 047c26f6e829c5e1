<script setup lang="ts">
// Root component of the player for runs produced outside the browser: HTML reports, replayed incidents of a
// live cluster, and runs served by `orrery play`.

import { computed, provide, ref, watch } from 'vue';
import NodeCards from '../cards/node-cards.vue';
import { useFindings } from '../findings/use-findings.ts';
import { useUrlSync } from '../link/use-url-sync.ts';
import KeyHolders from '../panels/key-holders.vue';
import ScenarioEditor from '../panels/scenario-editor.vue';
import type { Tab } from '../panels/tabs.ts';
import { PLAYER, Player } from '../player/player.ts';
import RunView from '../player/run-view.vue';
import { REAL_SPEED } from '../player/speeds.ts';
import { useClock } from '../player/use-clock.ts';
import CommandDialog from '../shell/command-dialog.vue';
import RunVerdict from '../shell/run-verdict.vue';
import ThemeButton from '../shell/theme-button.vue';
import { useCopy } from '../shell/use-copy.ts';
import { useKeys } from '../shell/use-keys.ts';
import type { RunSource } from '../simulator/run-source.ts';
import LegibleText from '../style/legible-text.vue';
import { useTheme } from '../style/use-theme.ts';
import type { AboutRun } from './about-run.ts';
import OddsPanel from './odds-panel.vue';
import './header.css';

const props = defineProps<{ about: AboutRun; source: RunSource }>();

const player = new Player(props.source);
if (props.about.isReal) player.speed.value = REAL_SPEED;
provide(PLAYER, player);
useClock(player);
const theme = useTheme();
const { copyStatus, copy } = useCopy();
const tab = ref<Tab>('story');
const urlSync = useUrlSync(player, tab, async () => {
  // This page has a single run, so keep it open when the user navigates back.
  if (player.currentBranch.value !== undefined) return;
  const { name, changes = [] } = props.about;
  await player.open({ file: name, text: '', seed: undefined, changes });
});
const { linkProblem } = urlSync;
const findings = useFindings(player, () => urlSync.linkHasTime);
useKeys(player, findings);
const outcome = computed(() => player.currentBranch.value?.playback.outcome);

/** Whether the run has a testcase file to show. An incident of a live cluster does not. */
const hasScenario = ref(false);
watch(player.currentBranch, async (branch) => {
  hasScenario.value = branch !== undefined && (await player.runSource.call('yaml', branch.run)) !== '';
});
/**
 * The optional tabs for which this run has data. Only reports from `orrery explain` contain the odds chart.
 */
const panels = computed(() => ({
  nodes: NodeCards,
  ...(player.currentBranch.value?.playback.keys.length ? { key: KeyHolders } : {}),
  ...(document.getElementById('odds') === null ? {} : { charts: OddsPanel }),
  ...(hasScenario.value ? { scenario: ScenarioEditor } : {}),
}));

async function copyLink() {
  await urlSync.write();
  await copy(location.href);
}
</script>

<template>
  <header class="recorded">
    <LegibleText class="name" :text="about.name" />
    <template v-if="!about.isReal">
      <span class="muted small">seed <span class="numbers">{{ outcome?.seed }}</span></span>
      <RunVerdict />
    </template>
    <slot></slot>
    <ThemeButton :theme="theme" @theme="theme = $event" />
  </header>
  <main class="run-page" :aria-busy="player.isBusy.value">
    <p v-if="linkProblem || player.errorMessage.value" role="alert" class="mistake" data-mistake>
      {{ linkProblem || player.errorMessage.value }}
    </p>
    <p v-if="player.isBusy.value && !player.currentBranch.value" class="muted" role="status">
      {{ about.isReal ? 'the nodes’ records are replayed …' : 'simulating …' }}
    </p>
    <p
      v-for="remark in outcome?.remarks" :key="remark"
      class="small muted"
    >note: {{ remark }}</p>
    <RunView
      v-model="tab"
      :findings="findings" :panels="panels" :copy-status="copyStatus"
      @share="copyLink"
    />
  </main>
  <CommandDialog />
</template>

<style scoped>
.mistake { color: var(--bad); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
