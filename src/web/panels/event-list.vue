<script setup lang="ts">
// The "events" tab: a searchable, virtualized list of all events of the current run (branch) that follows the
// playback time. Descriptions are fetched from the simulator only for the visible rows.

import { useVirtualizer } from '@tanstack/vue-virtual';
import { computed, onMounted, ref, shallowRef, watch } from 'vue';
import { lowerBound } from '../../base/lib/lower-bound.ts';
import { getKindCode } from '../../runner/report/recording/event-log.ts';
import ActionMenu from '../controls/action-menu.vue';
import { filter, findHiddenCodes } from '../diagram/filter.ts';
import MessageFilter from '../diagram/message-filter.vue';
import { usePlayer } from '../player/player.ts';
import { listPacketActions } from '../ring/actions.ts';
import { makeLegible } from '../style/legible.ts';
import LegibleText from '../style/legible-text.vue';
import { filterEvents } from './filter-events.ts';
import { useEventSearch } from './use-event-search.ts';

const LINE_HEIGHT_PX = 26;

const player = usePlayer();
const log = computed(() => player.branch.playback.log);
const scrollContainer = ref<HTMLElement>();
const { query } = filter;
const { matches: searchMatches, isSearching } = useEventSearch(player, query);

/** The event shown in each row of the list. */
const eventIndexes = computed(() =>
  filterEvents(log.value, {
    hiddenCodes: findHiddenCodes(player.branch.playback),
    node: filter.onlyNode.value,
    candidates: searchMatches.value,
  }),
);
const virtualizer = useVirtualizer(
  computed(() => ({
    count: eventIndexes.value.length,
    getScrollElement: () => scrollContainer.value ?? null,
    estimateSize: () => LINE_HEIGHT_PX,
    overscan: 8,
  })),
);

/** The row of the last event before the playback time, or -1 if there is none. */
const currentRow = computed(() => lowerBound(eventIndexes.value, player.playedEventCount.value) - 1);

function scrollToCurrentRow() {
  if (!player.isPlaying.value && currentRow.value >= 0)
    virtualizer.value.scrollToIndex(currentRow.value, { align: 'center' });
}
// Follow the playback time. `post` waits until the rows have been rendered.
watch([currentRow, player.isPlaying, eventIndexes], scrollToCurrentRow, { flush: 'post' });
onMounted(() => requestAnimationFrame(scrollToCurrentRow));

/** Cache of event descriptions, by event index. */
const descriptions = shallowRef<ReadonlyMap<number, string>>(new Map());
watch(player.currentBranch, () => {
  descriptions.value = new Map();
});
/** The rows that are rendered, with their index in the list and their offset in pixels. */
const visibleRows = computed(() =>
  virtualizer.value.getVirtualItems().map(({ key, index, start }) => ({
    key: String(key),
    index,
    offsetPx: start,
    eventIndex: eventIndexes.value[index] ?? 0,
  })),
);
// Fetch the descriptions of the rows that have scrolled into view.
watch(
  [visibleRows, () => player.branch],
  async ([rows, branch]) => {
    const missing = rows
      .map(({ eventIndex }) => eventIndex)
      .filter((eventIndex) => !descriptions.value.has(eventIndex));
    if (missing.length === 0) return;
    const texts = await player.runSource.call('describeEvents', branch.runId, missing);
    if (player.currentBranch.value === branch)
      descriptions.value = new Map([
        ...descriptions.value,
        ...missing.map((eventIndex, index) => [eventIndex, texts[index] ?? ''] as const),
      ]);
  },
  { immediate: true },
);

const statusText = computed(() => {
  if (isSearching.value) return 'searching …';
  return `${eventIndexes.value.length.toLocaleString('en')} of ${log.value.length.toLocaleString('en')} events`;
});

const menu = ref<InstanceType<typeof ActionMenu>>();
const isSendEvent = (eventIndex: number) => log.value.kind[eventIndex] === getKindCode('sent');

/** Opens a packet's context menu, which cannot be reached by keyboard on the ring. */
function openMenu(sendEvent: number, event: Event) {
  const { left, bottom } = (event.currentTarget as Element).getBoundingClientRect();
  void menu.value?.open(
    { x: left, y: bottom },
    descriptions.value.get(sendEvent) ?? '',
    listPacketActions(player, player.branch, sendEvent),
  );
}
</script>

<template>
  <div class="events">
    <input
      v-model="query"
      type="text" class="small" placeholder="Search events" aria-label="Search events"
      spellcheck="false" data-event-search
    />
    <MessageFilter />
    <p class="small muted numbers" role="status">{{ statusText }}</p>
    <div ref="scrollContainer" class="scroller" tabindex="0" role="region" aria-label="Events in order">
      <ol :style="{ height: `${virtualizer.getTotalSize()}px` }" class="numbers" data-events>
        <li
          v-for="{ key, index, offsetPx, eventIndex } in visibleRows" :key="key"
          :style="{ height: `${LINE_HEIGHT_PX}px`, transform: `translateY(${offsetPx}px)` }"
          :class="{ past: index <= currentRow, now: index === currentRow }"
          :aria-current="index === currentRow ? 'step' : undefined"
        >
          <button
            type="button" class="quiet event" :title="makeLegible(descriptions.get(eventIndex) ?? '')"
            @click="player.goPastEvent(eventIndex)"
          >
            <span class="tick">{{ log.tick[eventIndex] }}</span>
            <LegibleText :text="descriptions.get(eventIndex) ?? '…'" />
          </button>
          <button
            v-if="index === currentRow && isSendEvent(eventIndex)"
            type="button" class="change" aria-haspopup="menu" aria-label="Change this message"
            @click="openMenu(eventIndex, $event)"
          >Change</button>
        </li>
      </ol>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>

<style scoped>
.events {
  height: 100%;
  display: grid;
  grid-template-rows: auto auto auto minmax(0, 1fr);
  gap: 0.45rem;
}
.scroller { overflow: auto; min-height: 260px; }
ol {
  position: relative;
  list-style: none;
  margin: 0;
  padding: 0;
  font-size: var(--small);
}
li { position: absolute; inset: 0 0 auto; display: flex; gap: 0.3rem; }
.change { min-height: 0; padding: 0 0.5rem; }
.event {
  min-width: 0;
  width: 100%;
  min-height: 0;
  padding: 0 0.4rem;
  display: grid;
  grid-template-columns: 3rem minmax(0, 1fr);
  align-items: center;
  text-align: left;
  border-radius: 6px;
  color: var(--muted);
}
bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.past .event { color: var(--ink); }
.tick { color: var(--muted); }
.now .event { background: color-mix(in srgb, var(--accent) 16%, transparent); }

@media (max-width: 899px) {
  .scroller { height: 50vh; }
}
</style>
