import { isTyping } from '../controls/is-typing.ts';
import { useWindowEvent } from '../controls/use-window-event.ts';
import type { Player } from '../player/player.ts';

const ZOOM_FACTOR = 0.6;

/** Registers the player's global keyboard shortcuts for playback, zoom and stepping through failures. */
export function useKeyboardShortcuts(player: Player): void {
  useWindowEvent('keydown', (event) => {
    const { target, key, shiftKey } = event;
    if (event.altKey || event.ctrlKey || event.metaKey || event.defaultPrevented || isTyping(event)) return;
    // Space activates a focused button or link.
    if (key === ' ' && target instanceof Element && target.closest('button, [role="button"], a, summary'))
      return;
    const shortcuts: Readonly<Record<string, () => void>> = {
      ' ': () => player.togglePlay(),
      ArrowRight: () => (shiftKey ? player.stepTick(1) : player.stepEvent(1)),
      ArrowLeft: () => (shiftKey ? player.stepTick(-1) : player.stepEvent(-1)),
      Home: () => player.goTo(0),
      End: () => player.goTo(Number.MAX_SAFE_INTEGER),
      n: () => player.stepFinding(1),
      p: () => player.stepFinding(-1),
      '+': () => player.zoom(ZOOM_FACTOR),
      '-': () => player.zoom(1 / ZOOM_FACTOR),
      0: () => player.setVisibleRange(player.fullRange),
      Escape: () => {
        player.selectedNode.value = undefined;
      },
    };
    const shortcut = shortcuts[key];
    if (shortcut === undefined || player.currentBranch.value === undefined) return;
    event.preventDefault();
    shortcut();
  });
}
