<script setup lang="ts">
// Lists the branches (the original run and its reruns with changes), with buttons to switch to a branch or
// compare with it. During a comparison, it also shows where the two runs diverge.

import { computed } from 'vue';
import { type Branch, findFirstDifference } from '../branches/branch.ts';
import { createBadge } from '../findings/damage.ts';
import { usePlayer } from '../player/player.ts';

const player = usePlayer();
/** Where the compared runs diverge, as an event and as text; undefined unless two runs are compared. */
const divergence = computed(() => {
  const [current, compared] = [player.currentBranch.value, player.comparedBranch.value];
  if (current === undefined || compared === undefined) return undefined;
  const eventIndex = findFirstDifference(current.playback.log, compared.playback.log);
  if (eventIndex === undefined) return { eventIndex, text: 'the same events' };
  // One of the logs may end just before this event.
  const tick = current.playback.log.tick[eventIndex] ?? compared.playback.log.tick[eventIndex];
  const eventNumber = (eventIndex + 1).toLocaleString('en');
  return { eventIndex, text: `diverges from ${compared.name} at tick ${tick}, event ${eventNumber}` };
});

/** Returns the CSS class of a verdict. `intended` is a failure that the testcase demonstrates on purpose. */
function getVerdictStyle({ playback }: Branch): string {
  return createBadge(playback.outcome, player.originalBranch?.playback.outcome).style;
}

function toggleComparison(branch: Branch) {
  player.comparedBranch.value = player.comparedBranch.value === branch ? undefined : branch;
}
</script>

<template>
  <nav class="branches" aria-label="Branches of the run">
    <span
      v-for="branch in player.branches.value" :key="branch.runId"
      class="chip" :class="{ current: branch === player.currentBranch.value }"
    >
      <button
        type="button" class="small quiet" :aria-pressed="branch === player.currentBranch.value"
        data-branch
        @click="player.switchTo(branch)"
      >
        <span class="dot" :class="getVerdictStyle(branch)"></span>{{ branch.name }}
      </button>
      <button
        v-if="branch !== player.currentBranch.value"
        type="button" class="small quiet compare"
        :aria-pressed="player.comparedBranch.value === branch"
        :aria-label="`Compare with ${branch.name}`"
        @click="toggleComparison(branch)"
      >⇄</button>
    </span>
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
.chip {
  display: inline-flex;
  border: 1px solid var(--line);
  border-radius: 9px;
  background: var(--surface);
}
.chip.current {
  border-color: var(--accent);
  background: color-mix(in srgb, var(--accent) 13%, var(--surface));
}
.chip button {
  min-height: 28px;
  border: 0;
  background: none;
  padding: 0 0.7rem;
  display: inline-flex;
  align-items: center;
  gap: 0.45rem;
}
.chip .compare { padding: 0 0.5rem; color: var(--muted); }
.chip .compare[aria-pressed="true"] { color: var(--accent); }
.dot { width: 8px; height: 8px; border-radius: 50%; background: var(--warning); }
.dot.holds { background: var(--good); }
.dot.broken { background: var(--bad); }
.dot.broken, .dot.intended { border-radius: 1px; transform: rotate(45deg); }
</style>
