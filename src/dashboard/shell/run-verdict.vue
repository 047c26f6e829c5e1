<script setup lang="ts">
// Shows the verdict and the digest (a hash of all events) of the current run. If the run came from a link, it
// also shows whether the digest matches the link's.

import { computed } from 'vue';
import { labelVerdict } from '../../report/terminal/verdict-label.ts';
import { usePlayer } from '../player/player.ts';

const CROSS_ICON = 'M4 4l8 8M12 4l-8 8';
/** The SVG path for each style of verdict: a check mark, a cross or a dash. */
const ICONS = {
  holds: 'M3 8.5l3.2 3.2L13 4.8',
  broken: CROSS_ICON,
  intended: CROSS_ICON,
  undecided: 'M3 8h10',
};

const player = usePlayer();
const outcome = computed(() => player.currentBranch.value?.playback.outcome);
const label = computed(
  () => outcome.value && labelVerdict(outcome.value, player.branches.value[0]?.playback.outcome),
);
/**
 * Whether the run's digest matches the one in the link that opened it; undefined if there is none to compare.
 */
const matchesLink = computed(() => {
  const expectedDigest = player.currentBranch.value?.expectedDigest;
  return expectedDigest === undefined ? undefined : expectedDigest === outcome.value?.digest;
});
</script>

<template>
  <div v-if="outcome && label" class="came" aria-live="polite">
    <span class="verdict" :class="label.style" data-verdict>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path :d="ICONS[label.style]" /></svg>
      {{ label.text }}<template
        v-if="outcome.points">&nbsp;{{ outcome.points.earned }}/{{ outcome.points.gradable }}</template>
    </span>
    <span
      class="digest small muted"
      title="All events of the run, in sixteen digits: equal digests are equal runs"
    >
      <code data-digest :data-took="player.currentBranch.value?.tookMs">{{ outcome.digest }}</code>
    </span>
    <span v-if="matchesLink !== undefined" class="small" :class="matchesLink ? 'same' : 'other'" data-promise>
      {{ matchesLink ? '= as promised by the link' : '≠ the link promised another' }}
    </span>
  </div>
</template>

<style scoped>
.came { display: flex; flex-wrap: wrap; align-items: center; gap: 0.2rem 0.9rem; }
.verdict { display: inline-flex; align-items: center; gap: 0.35rem; font-weight: 600; }
.verdict svg {
  width: 17px;
  height: 17px;
  fill: none;
  stroke: currentcolor;
  stroke-width: 2.4;
  stroke-linecap: round;
  stroke-linejoin: round;
}
.holds, .same { color: var(--good); }
.broken, .other { color: var(--bad); }
.undecided, .intended { color: var(--doubt); }
</style>
