<script setup lang="ts">
// Root component of the player for runs produced outside the browser: HTML reports, replayed incidents of a
// live cluster, and runs served by `orrery play`.

import { computed, provide } from 'vue';
import NodeCards from '../cards/node-cards.vue';
import ThemeButton from '../controls/theme-button.vue';
import { useUrlSync } from '../link/use-url-sync.ts';
import KeyHolders from '../panels/key-holders.vue';
import ScenarioFile from '../panels/scenario-file.vue';
import { PLAYER, Player } from '../player/player.ts';
import { REAL_SPEED } from '../player/speeds.ts';
import { useAsync } from '../player/use-async.ts';
import { useClock } from '../player/use-clock.ts';
import CommandDialog from '../shell/command-dialog.vue';
import ErrorAlert from '../shell/error-alert.vue';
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
const getLink = useUrlSync(player, openDefaultRun);
useKeyboardShortcuts(player);
const { outcome } = player;
const title = computed(() =>
  [props.metadata.name, player.currentBranch.value?.playback.ownNode].filter(Boolean).join(' with '),
);

/** Opens the page's single run if the URL names none. It stays open when the user navigates back. */
function openDefaultRun(): Promise<boolean> {
  const { name, changes = [] } = props.metadata;
  // The source knows its testcase, so it needs no text.
  return player.open({ file: name, text: '', seed: player.request.value?.seed, changes });
}

/** An incident of a live cluster has no testcase file. */
const scenario = useAsync(() => player.query('exportScenario'));
/** The panels by tab. The "charts" tab shows the `#odds` section that `orrery explain` puts into the HTML. */
const panels = computed(() => ({
  nodes: NodeCards,
  ...(player.currentBranch.value?.playback.keys.length ? { key: KeyHolders } : {}),
  ...(document.getElementById('odds') === null ? {} : { charts: OddsPanel }),
  ...(scenario.value ? { scenario: ScenarioFile } : {}),
}));
</script>

<template>
  <header class="recorded">
    <LegibleText class="name" :text="title" />
    <template v-if="!metadata.isFromLiveCluster">
      <span class="muted small">seed <span class="numbers">{{ outcome?.seed }}</span></span>
      <RunVerdict />
    </template>
    <slot></slot>
    <ThemeButton />
  </header>
  <main class="run-page" :aria-busy="player.isBusy.value">
    <ErrorAlert />
    <p v-if="player.isBusy.value && !player.currentBranch.value" class="muted" role="status">
      {{ metadata.isFromLiveCluster ? 'replaying the nodes’ records …' : 'simulating …' }}
    </p>
    <p v-for="remark in outcome?.remarks" :key="remark" class="small muted">note: {{ remark }}</p>
    <RunView :panels="panels" :get-link="getLink" />
  </main>
  <CommandDialog />
</template>
