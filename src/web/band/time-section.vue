<script setup lang="ts">
// The playback controls and the band (timeline) of the current run. The parent of a fork gets its own
// band below. A visually hidden slider makes seeking accessible by keyboard.

import { formatCount } from '../../base/lib/words.ts';
import { usePlayer } from '../player/player.ts';
import { SPEEDS } from '../player/speeds.ts';
import TimeBand from './time-band.vue';

/** SVG paths of the button icons, in a 16 by 16 box. */
const ICONS = {
  back: 'M11 3L5 8l6 5z',
  forward: 'M5 3l6 5-6 5z',
  play: 'M4 2.5l9 5.5-9 5.5z',
  pause: 'M4 3h3v10H4zM9 3h3v10H9z',
};

const player = usePlayer();

function handleSliderInput(event: Event) {
  player.pauseAt(Number((event.target as HTMLInputElement).value));
}
</script>

<template>
  <section class="time" aria-label="Time">
    <div class="controls">
      <div class="buttons" role="group" aria-label="Step and play">
        <button
          type="button" class="quiet" aria-label="Previous event"
          title="Previous event (←), previous tick (shift ←)"
          @click="player.stepEvent(-1)"
        >
          <svg viewBox="0 0 16 16"><path :d="ICONS.back" /></svg>
        </button>
        <button
          type="button" class="play" :aria-label="player.isPlaying.value ? 'Pause' : 'Play'"
          title="Play or pause (space)" data-play
          @click="player.togglePlay()"
        >
          <svg viewBox="0 0 16 16"><path :d="player.isPlaying.value ? ICONS.pause : ICONS.play" /></svg>
        </button>
        <button
          type="button" class="quiet" aria-label="Next event"
          title="Next event (→), next tick (shift →)"
          @click="player.stepEvent(1)"
        >
          <svg viewBox="0 0 16 16"><path :d="ICONS.forward" /></svg>
        </button>
      </div>
      <select v-model.number="player.speed.value" aria-label="Speed" class="small quiet">
        <option v-for="speed in SPEEDS" :key="speed" :value="speed">{{ formatCount(speed, 'tick') }}/s</option>
      </select>
    </div>
    <div class="bands">
      <input
        type="range" class="visually-hidden" min="0" :max="player.fullRange.to" step="any"
        :value="player.time.value" aria-label="Tick" data-time :data-event-count="player.playedEventCount.value"
        :aria-valuetext="`tick ${player.tick.value} of ${player.fullRange.to - 1}`"
        @input="handleSliderInput"
      />
      <TimeBand :branch="player.branch" />
      <template v-if="player.branch.parent">
        <span class="small muted compared-name">{{ player.branch.parent.name }}</span>
        <TimeBand :branch="player.branch.parent" is-parent />
      </template>
      <button
        v-if="player.isZoomed"
        type="button" class="small reset-zoom"
        @click="player.setVisibleRange(player.fullRange)"
      >whole run</button>
    </div>
  </section>
</template>

<style scoped>
.time {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 0.9rem;
  align-items: center;
}
.controls { display: grid; justify-items: center; gap: 0.15rem; }
.buttons { display: flex; align-items: center; }
button svg {
  width: 15px;
  height: 15px;
  fill: currentcolor;
  stroke: currentcolor;
  stroke-width: 1.4;
  stroke-linejoin: round;
}
.buttons button { width: 30px; padding: 0; display: grid; place-items: center; }
.buttons .play {
  width: 42px;
  height: 42px;
  border-radius: 50%;
  border-color: var(--accent);
  color: var(--accent);
}
select { min-height: 26px; border-color: transparent; background: none; color: var(--muted); }
.bands { position: relative; min-width: 0; }
.bands:has(input:focus-visible) {
  outline: 2px solid var(--accent);
  outline-offset: 3px;
  border-radius: 4px;
}
.compared-name { display: block; border-top: 1px solid var(--line); padding-top: 0.15rem; }
.reset-zoom {
  position: absolute;
  right: 0;
  top: 0;
  min-height: 24px;
  background: var(--raised);
}

@media (max-width: 700px) {
  .time { grid-template-columns: minmax(0, 1fr); gap: 0.3rem; }
  .controls { grid-row: 2; display: flex; justify-content: center; }
}
</style>
