<script setup lang="ts">
import { computed } from 'vue';
import { labelVerdict } from '../../report/terminal/verdict-label.ts';
import { usePlayer } from '../player/player.ts';
import type { Branch } from './branch.ts';
import { findFirstDifference } from './first-difference.ts';

const player = usePlayer();
const firstDifference = computed(() => {
  const [shown, beside] = [player.shown.value, player.beside.value];
  if (shown === undefined || beside === undefined) return undefined;
  const at = findFirstDifference(shown.playback.log, beside.playback.log);
  return {
    at,
    tick: at === undefined ? undefined : (shown.playback.log.tick[at] ?? beside.playback.log.tick[at]),
  };
});

function compare(branch: Branch) {
  player.beside.value = player.beside.value === branch ? undefined : branch;
}
</script>

<template>
  <nav class="branches" aria-label="Branches of the run">
    <span v-for="branch in player.branches.value" :key="branch.run" class="chip" :class="{ on: branch === player.shown.value }">
      <button type="button" class="small quiet" :aria-pressed="branch === player.shown.value" data-branch @click="player.show(branch)">
        <span class="dot" :class="labelVerdict(branch.playback.outcome, player.branches.value[0]?.playback.outcome).style"></span>{{ branch.name }}
      </button>
      <button v-if="branch !== player.shown.value" type="button" class="small quiet beside" :aria-pressed="player.beside.value === branch" :aria-label="`Compare with ${branch.name}`" @click="compare(branch)">⇄</button>
    </span>
    <span v-if="firstDifference" class="small muted" data-parting>
      {{ firstDifference.at === undefined ? 'the same events' : `parts from ${player.beside.value?.name} at tick ${firstDifference.tick}, event ${(firstDifference.at + 1).toLocaleString('en')}` }}
      <button v-if="firstDifference.at !== undefined" type="button" class="small quiet" @click="player.goToEvent(firstDifference.at)">go there</button>
    </span>
  </nav>
</template>

<style scoped>
.branches { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem; }
.chip { display: inline-flex; border: 1px solid var(--line); border-radius: 9px; background: var(--surface); }
.chip.on { border-color: var(--brass); background: color-mix(in srgb, var(--brass) 13%, var(--surface)); }
.chip button { min-height: 28px; border: 0; background: none; padding: 0 0.7rem; display: inline-flex; align-items: center; gap: 0.45rem; }
.chip .beside { padding: 0 0.5rem; color: var(--muted); }
.chip .beside[aria-pressed="true"] { color: var(--brass); }
.dot { width: 8px; height: 8px; border-radius: 50%; background: var(--doubt); }
.dot.holds { background: var(--good); }
.dot.broken { background: var(--bad); }
.dot.broken, .dot.intended { border-radius: 1px; transform: rotate(45deg); }
</style>
