import { onBeforeUnmount, watch } from 'vue';
import type { Player } from './player.ts';

/** Caps the gap between frames, so that playback does not jump after the tab was hidden. */
const MAX_STEP_MS = 100;

/** Advances the time of the player in each frame while it plays. */
export function useClock(player: Player): void {
  let frame = 0;
  let previousMs = 0;
  const step = (nowMs: number): void => {
    const passedMs = Math.min(MAX_STEP_MS, nowMs - previousMs);
    previousMs = nowMs;
    player.advance((player.speed.value * passedMs) / 1000);
    if (player.isPlaying.value) frame = requestAnimationFrame(step);
  };
  watch(player.isPlaying, (isPlaying) => {
    cancelAnimationFrame(frame);
    if (!isPlaying) return;
    previousMs = performance.now();
    frame = requestAnimationFrame(step);
  });
  onBeforeUnmount(() => cancelAnimationFrame(frame));
}
