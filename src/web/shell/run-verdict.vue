<script setup lang="ts">
// Shows the verdict and the digest (a hash of all events) of the current run. If the run came from a link, it
// also shows whether the digest matches the link's. The `data-` attributes serve tests and benchmarks.

import { computed } from 'vue';
import { createBadge } from '../../runner/report/terminal/damage.ts';
import { isWithheld } from '../../runner/report/terminal/points.ts';
import { usePlayer } from '../player/player.ts';

const CROSS_ICON = 'M4 4l8 8M12 4l-8 8';
/** The SVG path for each style of verdict: a check mark, a cross, an exclamation mark or a dash. */
const ICONS = {
  holds: 'M3 8.5l3.2 3.2L13 4.8',
  broken: CROSS_ICON,
  intended: CROSS_ICON,
  damaged: 'M8 2.5v7M8 13.5v0',
  undecided: 'M3 8h10',
};

const player = usePlayer();
const { outcome } = player;
const label = computed(
  () => outcome.value && createBadge(outcome.value, player.originalBranch.playback.outcome),
);
/** Whether the run's digest matches that of the link that opened it; undefined if there is none. */
const matchesLink = computed(() => {
  const expectedDigest = player.expectedDigest.value;
  return expectedDigest === undefined ? undefined : expectedDigest === outcome.value?.digest;
});
</script>

<template>
  <div v-if="outcome && label" class="run-verdict" aria-live="polite">
    <span class="verdict" :class="label.style" data-verdict>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path :d="ICONS[label.style]" /></svg>
      {{ label.text }}<template
        v-if="outcome.points && !isWithheld(outcome.points, outcome.facts)"
      >&nbsp;{{ outcome.points.earned }}/{{ outcome.points.gradable }}</template>
    </span>
    <span class="small muted" title="A hash of all events of the run: equal digests mean equal runs">
      <code data-digest :data-took="player.currentBranch.value?.tookMs">{{ outcome.digest }}</code>
    </span>
    <span
      v-if="matchesLink !== undefined"
      class="small" :class="matchesLink ? 'digest-match' : 'digest-mismatch'" data-digest-check
    >
      {{ matchesLink ? '= digest matches the link' : '≠ digest differs from the link' }}
    </span>
  </div>
</template>

<style scoped>
.run-verdict { display: flex; flex-wrap: wrap; align-items: center; gap: 0.2rem 0.9rem; }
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
.holds, .digest-match { color: var(--good); }
.broken, .digest-mismatch { color: var(--bad); }
.undecided, .intended, .damaged { color: var(--warning); }
</style>
