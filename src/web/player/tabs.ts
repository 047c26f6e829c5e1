/** The tabs of the detail panel next to the ring, in display order. The names also appear in links. */
export const TABS = ['story', 'nodes', 'key', 'events', 'messages', 'charts', 'scenario'] as const;

export type Tab = (typeof TABS)[number];
