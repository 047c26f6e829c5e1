import { ref, shallowRef } from 'vue';
import type { Family } from '../world/families.ts';

/** The filter of the message diagram and the event list. It is page-wide, so it survives switching tabs. */
export const filter = {
  /** Gossip (`members`) is hidden by default because it outnumbers all other messages. */
  hiddenFamilies: shallowRef<ReadonlySet<Family>>(new Set(['members'])),
  /** If set, only events that involve this node are shown. */
  onlyNode: ref<number>(),
};
