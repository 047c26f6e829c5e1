<script setup lang="ts">
// Lists the branches (the original run and its forks), and shows where a fork diverges from its parent.

import { computed } from 'vue';
import { createBadge } from '../../runner/report/terminal/damage.ts';
import { type Branch, findFirstDifference } from '../branches/branch.ts';
import { usePlayer } from '../player/player.ts';

const player = usePlayer();
const divergence = computed(() => {
  const [current, compared] = [player.branch, player.branch.parent];
  if (compared === undefined) return undefined;
  const eventIndex = findFirstDifference(current.playback, compared.playback);
  if (eventIndex === undefined) return { eventIndex, text: 'the same events' };
  // One of the logs may end just before this event.
  const tick = current.playback.log.tick[eventIndex] ?? compared.playback.log.tick[eventIndex];
  const eventNumber = (eventIndex + 1).toLocaleString('en');
  return { eventIndex, text: `diverges from ${compared.name} at tick ${tick}, event ${eventNumber}` };
});

/** Returns the CSS class of a verdict. `intended` is a failure that the testcase demonstrates on purpose. */
function getVerdictStyle({ playback }: Branch): string {
  return createBadge(playback.outcome, player.originalBranch.playback.outcome).style;
}
</script>

<template>
  <nav class="branches" aria-label="Branches of the run">
    <button
      v-for="branch in player.branches.value" :key="branch.runId"
      type="button" class="small chip" :aria-pressed="branch === player.currentBranch.value" data-branch
      @click="player.switchTo(branch)"
    >
      <span class="dot" :class="getVerdictStyle(branch)"></span>{{ branch.name }}
    </button>
    <span v-if="divergence" class="small muted" data-divergence>
      {{ divergence.text }}
      <button
        v-if="divergence.eventIndex !== undefined"
        type="button" class="small quiet"
        @click="player.goToEventCount(divergence.eventIndex)"
      >go there</button>
    </span>
  </nav>
</template>

<style scoped>
.branches { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem; }
.chip { min-height: 30px; padding: 0 0.7rem; display: inline-flex; align-items: center; gap: 0.45rem; }
.dot { flex: none; width: 8px; height: 8px; border-radius: 50%; background: var(--warning); }
.dot.holds { background: var(--good); }
.dot.broken { background: var(--bad); }
.dot.broken, .dot.intended { border-radius: 1px; transform: rotate(45deg); }
</style>
