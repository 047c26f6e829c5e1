<script setup lang="ts">
// Lists the original run and its forks, with buttons to switch to a branch or compare with it. During a
// comparison, it also shows where the two runs first diverge.

import { computed } from 'vue';
import { labelVerdict } from '../../report/terminal/verdict-label.ts';
import { usePlayer } from '../player/player.ts';
import type { Branch } from './branch.ts';
import { findFirstDifference } from './branch.ts';

const player = usePlayer();
/** Where the compared runs diverge, as an event and as text; undefined unless two runs are compared. */
const firstDifference = computed(() => {
  const [current, compared] = [player.currentBranch.value, player.comparedBranch.value];
  if (current === undefined || compared === undefined) return undefined;
  const eventIndex = findFirstDifference(current.playback.log, compared.playback.log);
  if (eventIndex === undefined) return { eventIndex, text: 'the same events' };
  // One of the logs may end just before this event.
  const tick = current.playback.log.tick[eventIndex] ?? compared.playback.log.tick[eventIndex];
  const eventNumber = (eventIndex + 1).toLocaleString('en');
  return { eventIndex, text: `parts from ${compared.name} at tick ${tick}, event ${eventNumber}` };
});

function getVerdictStyle({ playback }: Branch): string {
  return labelVerdict(playback.outcome, player.branches.value[0]?.playback.outcome).style;
}

function toggleComparison(branch: Branch) {
  player.comparedBranch.value = player.comparedBranch.value === branch ? undefined : branch;
}
</script>

<template>
  <nav class="branches" aria-label="Branches of the run">
    <span
      v-for="branch in player.branches.value" :key="branch.run"
      class="chip" :class="{ on: branch === player.currentBranch.value }"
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
        type="button" class="small quiet beside"
        :aria-pressed="player.comparedBranch.value === branch"
        :aria-label="`Compare with ${branch.name}`"
        @click="toggleComparison(branch)"
      >⇄</button>
    </span>
    <span v-if="firstDifference" class="small muted" data-parting>
      {{ firstDifference.text }}
      <button
        v-if="firstDifference.eventIndex !== undefined"
        type="button" class="small quiet"
        @click="player.goToEvent(firstDifference.eventIndex)"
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
.chip.on {
  border-color: var(--brass);
  background: color-mix(in srgb, var(--brass) 13%, var(--surface));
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
.chip .beside { padding: 0 0.5rem; color: var(--muted); }
.chip .beside[aria-pressed="true"] { color: var(--brass); }
.dot { width: 8px; height: 8px; border-radius: 50%; background: var(--doubt); }
.dot.holds { background: var(--good); }
.dot.broken { background: var(--bad); }
.dot.broken, .dot.intended { border-radius: 1px; transform: rotate(45deg); }
</style>
