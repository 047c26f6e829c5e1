import type { View } from '../band/view.ts';

/** What the page shows of a run. */
export interface Place {
  /** Unit: ticks. */
  readonly time: number | undefined;
  readonly node: number | undefined;
  readonly key: string | undefined;
  readonly tab: string | undefined;
  /** undefined: the whole run. */
  readonly view: View | undefined;
}

/** Formats the fields that follow those of the run in the fragment of a link. */
export function formatPlace({ time, node, key, tab, view }: Place): string {
  const fields = new URLSearchParams();
  if (time !== undefined) fields.set('at', formatTime(time));
  if (node !== undefined) fields.set('node', `${node}`);
  if (key !== undefined) fields.set('key', key);
  if (tab !== undefined) fields.set('tab', tab);
  if (view !== undefined) {
    fields.set('from', formatTime(view.from));
    fields.set('to', formatTime(view.to));
  }
  return fields.size === 0 ? '' : `&${fields}`;
}

function formatTime(time: number): string {
  return `${Math.round(time * 1000) / 1000}`;
}

/** Parses these fields. Invalid ones are ignored. */
export function parsePlace(fragment: string): Place {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  const number = (name: string): number | undefined => {
    const text = fields.get(name);
    return text !== null && /^\d{1,9}(\.\d{1,6})?$/.test(text) ? Number(text) : undefined;
  };
  const [from, to] = [number('from'), number('to')];
  return {
    time: number('at'),
    node: number('node'),
    key: fields.get('key') ?? undefined,
    tab: fields.get('tab') ?? undefined,
    view: from !== undefined && to !== undefined && from < to ? { from, to } : undefined,
  };
}
