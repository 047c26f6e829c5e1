import { onBeforeUnmount, watch } from 'vue';
import type { Player } from './player.ts';

/** Caps the gap between frames, so that playback does not jump after the tab was hidden. */
const MAX_STEP_MS = 100;

/** Drives playback: while the player is playing, advances its time on every animation frame. */
export function useClock(player: Player): void {
  let frameId = 0;
  let previousMs = 0;
  const step = (nowMs: number): void => {
    const elapsedMs = Math.min(MAX_STEP_MS, nowMs - previousMs);
    previousMs = nowMs;
    const ticksPerSecond = player.speed.value;
    player.advance((ticksPerSecond * elapsedMs) / 1000);
    if (player.isPlaying.value) frameId = requestAnimationFrame(step);
  };
  watch(player.isPlaying, (isPlaying) => {
    cancelAnimationFrame(frameId);
    if (!isPlaying) return;
    previousMs = performance.now();
    frameId = requestAnimationFrame(step);
  });
  onBeforeUnmount(() => cancelAnimationFrame(frameId));
}
