import type { TimeRange } from '../player/time-range.ts';

/** The UI state stored in a link next to the run itself: the playback time, selection, tab and zoom. */
export interface ViewState {
  /** The playback time in ticks. */
  readonly time: number | undefined;
  readonly node: number | undefined;
  readonly key: string | undefined;
  readonly tab: string | undefined;
  /** Undefined for the whole run. */
  readonly visibleRange: TimeRange | undefined;
}

/** Encodes the UI state as `&name=value` pairs to append to the run's URL fragment. */
export function formatViewState({ time, node, key, tab, visibleRange }: ViewState): string {
  const fields = new URLSearchParams();
  if (time !== undefined) fields.set('at', formatTime(time));
  if (node !== undefined) fields.set('node', `${node}`);
  if (key !== undefined) fields.set('key', key);
  if (tab !== undefined) fields.set('tab', tab);
  if (visibleRange !== undefined) {
    fields.set('from', formatTime(visibleRange.from));
    fields.set('to', formatTime(visibleRange.to));
  }
  return fields.size === 0 ? '' : `&${fields}`;
}

/** Rounds to three decimals, which keeps links short. */
function formatTime(time: number): string {
  return `${Math.round(time * 1000) / 1000}`;
}

/** Parses the UI state from a URL fragment. Missing and invalid fields become undefined. */
export function parseViewState(fragment: string): ViewState {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  const getNumber = (name: string): number | undefined => {
    const text = fields.get(name);
    return text !== null && /^\d{1,9}(\.\d{1,6})?$/.test(text) ? Number(text) : undefined;
  };
  const [from, to] = [getNumber('from'), getNumber('to')];
  return {
    time: getNumber('at'),
    node: getNumber('node'),
    key: fields.get('key') ?? undefined,
    tab: fields.get('tab') ?? undefined,
    visibleRange: from !== undefined && to !== undefined && from < to ? { from, to } : undefined,
  };
}
