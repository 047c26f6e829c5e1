import { type Ref, ref, shallowRef, watchEffect } from 'vue';
import type { Player } from '../player/player.ts';

/** Searching all events is slow, so it waits for a pause in typing. */
const SEARCH_DELAY_MS = 200;

/** Searches the descriptions of the current run's events, for the event list and the search dialog. */
export function useEventSearch(player: Player, query: Readonly<Ref<string>>) {
  /** Ascending event indexes; undefined for an empty query. Outdated while `isSearching`. */
  const matches = shallowRef<Int32Array>();
  const isSearching = ref(false);
  let searchTimer = 0;
  watchEffect(() => {
    const [text, branch] = [query.value, player.currentBranch.value];
    clearTimeout(searchTimer);
    isSearching.value = text !== '';
    if (text === '') matches.value = undefined;
    else
      searchTimer = window.setTimeout(async () => {
        const result = await player.query('searchEvents', text);
        if (query.value === text && player.currentBranch.value === branch)
          [matches.value, isSearching.value] = [result, false];
      }, SEARCH_DELAY_MS);
  });
  return { matches, isSearching };
}
