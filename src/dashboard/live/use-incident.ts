import type { Ref } from 'vue';
import { onBeforeUnmount, onMounted, ref } from 'vue';

/**
 * Identifies an incident, a past fault of the live cluster, by its node and its start as Unix time in
 * milliseconds.
 */
export interface IncidentId {
  readonly node: number;
  readonly since: number;
}

/** Encodes an incident as a URL query string, without the leading `?`. */
export function formatIncidentQuery({ node, since }: IncidentId): string {
  return `${new URLSearchParams({ node: `${node}`, since: `${since}` })}`;
}

/** Parses a query string. Returns undefined if it names no incident, which selects the live view. */
export function parseIncidentQuery(query: string): IncidentId | undefined {
  const fields = new URLSearchParams(query);
  const [node, since] = [Number(fields.get('node')), Number(fields.get('since'))];
  return Number.isSafeInteger(node) && Number.isSafeInteger(since) && node > 0 && since > 0
    ? { node, since }
    : undefined;
}

/**
 * Tracks which incident is being replayed in place of the live view. The state is kept in the URL, so links
 * and the back button work. `open(undefined)` returns to the live view.
 */
export function useIncident(): {
  readonly incident: Ref<IncidentId | undefined>;
  readonly open: (incident: IncidentId | undefined) => void;
} {
  const incident = ref(parseIncidentQuery(location.search));
  const syncFromUrl = (): void => {
    const urlIncident = parseIncidentQuery(location.search);
    // Assigning an equal but new object would needlessly rerender the page.
    const isSame = urlIncident?.node === incident.value?.node && urlIncident?.since === incident.value?.since;
    if (!isSame) incident.value = urlIncident;
  };
  onMounted(() => window.addEventListener('popstate', syncFromUrl));
  onBeforeUnmount(() => window.removeEventListener('popstate', syncFromUrl));
  return {
    incident,
    open: (next) => {
      history.pushState(null, '', next === undefined ? location.pathname : `?${formatIncidentQuery(next)}`);
      incident.value = next;
    },
  };
}
