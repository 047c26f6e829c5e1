import { type Ref, ref } from 'vue';
import { useWindowEvent } from '../../web/controls/use-window-event.ts';

/** Identifies an incident, a past fault of the live cluster, by its node and the Unix time of its start. */
export interface IncidentId {
  readonly node: number;
  readonly beganAtMs: number;
}

/** Encodes an incident as a URL query string, without the leading `?`. */
export function formatIncidentQuery({ node, beganAtMs }: IncidentId): string {
  return `${new URLSearchParams({ node: `${node}`, since: `${beganAtMs}` })}`;
}

/** Parses a query string. Returns undefined if it names no incident, which selects the live view. */
export function parseIncidentQuery(query: string): IncidentId | undefined {
  const fields = new URLSearchParams(query);
  const [node, beganAtMs] = [Number(fields.get('node')), Number(fields.get('since'))];
  return Number.isSafeInteger(node) && Number.isSafeInteger(beganAtMs) && node > 0 && beganAtMs > 0
    ? { node, beganAtMs }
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
    const isSame =
      urlIncident?.node === incident.value?.node && urlIncident?.beganAtMs === incident.value?.beganAtMs;
    if (!isSame) incident.value = urlIncident;
  };
  useWindowEvent('popstate', syncFromUrl);
  return {
    incident,
    open: (next) => {
      history.pushState(null, '', next === undefined ? location.pathname : `?${formatIncidentQuery(next)}`);
      incident.value = next;
    },
  };
}
