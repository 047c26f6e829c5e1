import type { Ref, ShallowRef } from 'vue';
import { ref, shallowRef } from 'vue';
import type { Family } from './families.ts';

/** The message filter shared by the message diagram and the event list. */
export interface Filter {
  readonly hiddenFamilies: ShallowRef<ReadonlySet<Family>>;
  /** If set, only events that involve this node are shown. */
  readonly onlyNode: Ref<number | undefined>;
}

const filter: Filter = {
  // Gossip is hidden by default because it outnumbers all other messages.
  hiddenFamilies: shallowRef(new Set<Family>(['members'])),
  onlyNode: ref(),
};

/** Returns the page-wide filter. It is a singleton, so it survives switching tabs. */
export function useFilter(): Filter {
  return filter;
}
