import { useWindowEvent } from '../../../web/controls/use-window-event.ts';
import type { ServicesView } from './services-view.ts';

const PAGE_STEPS = 20;

/** Handles the keys of the page of services. `run-detail.vue` lists them for the user. */
export function useStepKeys(view: ServicesView, focusSearch: () => void): void {
  const moves: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: PAGE_STEPS,
    PageUp: -PAGE_STEPS,
    End: Number.POSITIVE_INFINITY,
    Home: Number.NEGATIVE_INFINITY,
  };
  const actions: Readonly<Record<string, () => void>> = {
    f: () => view.showFailure(),
    a: () => view.showAll(),
    l: () => {
      const lane = view.selected.value?.lane;
      if (lane !== undefined) view.toggleLane(lane);
    },
    '/': focusSearch,
    '+': () => view.zoom(0.5),
    '=': () => view.zoom(0.5),
    '-': () => view.zoom(2),
  };
  useWindowEvent('keydown', (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || target instanceof HTMLInputElement) return;
    // In the details, the same keys scroll.
    const distance = target instanceof Element && target.closest('aside') ? undefined : moves[key];
    const action = distance === undefined ? actions[key] : () => view.move(distance);
    if (action === undefined) return;
    event.preventDefault();
    action();
  });
}
