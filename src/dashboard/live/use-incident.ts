import type { Ref } from 'vue';
import { onBeforeUnmount, onMounted, ref } from 'vue';

/** Names a fault that the controller knows: the node, and when it began, in milliseconds since 1970. */
export interface IncidentName {
  readonly node: number;
  readonly since: number;
}

/** Formats the query string of the URL. */
export function formatIncidentName({ node, since }: IncidentName): string {
  return `${new URLSearchParams({ node: `${node}`, since: `${since}` })}`;
}

/** @returns undefined if the URL is that of the live view */
export function parseIncidentName(query: string): IncidentName | undefined {
  const fields = new URLSearchParams(query);
  const [node, since] = [Number(fields.get('node')), Number(fields.get('since'))];
  return Number.isSafeInteger(node) && Number.isSafeInteger(since) && node > 0 && since > 0
    ? { node, since }
    : undefined;
}

/** The fault being replayed instead of the live view. It is kept in the URL, so links and the back button work. */
export function useIncident(): {
  readonly incident: Ref<IncidentName | undefined>;
  readonly open: (incident: IncidentName | undefined) => void;
} {
  const incident = ref(parseIncidentName(location.search));
  const follow = (): void => {
    const named = parseIncidentName(location.search);
    const isSame = named?.node === incident.value?.node && named?.since === incident.value?.since;
    if (!isSame) incident.value = named;
  };
  onMounted(() => window.addEventListener('popstate', follow));
  onBeforeUnmount(() => window.removeEventListener('popstate', follow));
  return {
    incident,
    open: (next) => {
      history.pushState(null, '', next === undefined ? location.pathname : `?${formatIncidentName(next)}`);
      incident.value = next;
    },
  };
}
