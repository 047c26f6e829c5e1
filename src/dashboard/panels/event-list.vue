<script setup lang="ts">
import { useVirtualizer } from '@tanstack/vue-virtual';
import { computed, onMounted, ref, shallowRef, watch } from 'vue';
import { getKindCode } from '../../explore/recorded/event-log.ts';
import { lowerBound } from '../../lib/lower-bound.ts';
import { useFilter } from '../diagram/filter.ts';
import MessageFilter from '../diagram/message-filter.vue';
import { usePlayer } from '../player/player.ts';
import { packetActions } from '../ring/actions.ts';
import ActionMenu from '../shell/action-menu.vue';
import { makeLegible } from '../style/legible.ts';
import LegibleText from '../style/legible-text.vue';
import { chooseEvents } from './choose-events.ts';

const player = usePlayer();
const filter = useFilter();
const box = ref<HTMLElement>();
const typed = ref('');
/** The indexes of the events that match the search; undefined without one. */
const found = shallowRef<Int32Array>();
const isLooking = ref(false);
const LINE_HEIGHT_PX = 26;
const SEARCH_DELAY_MS = 200;

let searchTimer = 0;
watch([typed, player.shown], () => {
  clearTimeout(searchTimer);
  isLooking.value = typed.value !== '';
  if (typed.value === '') found.value = undefined;
  else searchTimer = window.setTimeout(() => void search(typed.value), SEARCH_DELAY_MS);
});

async function search(text: string) {
  const branch = player.shown.value;
  if (branch === undefined) return;
  const numbers = await player.runSource.ask('find', branch.run, text);
  if (typed.value !== text || player.shown.value !== branch) return;
  found.value = numbers;
  isLooking.value = false;
}

const numbers = computed(() => {
  const log = player.shown.value?.playback.log;
  if (log === undefined) return new Int32Array();
  return chooseEvents(log, { hidden: filter.hidden.value, node: filter.onlyNode.value, among: found.value });
});
const list = useVirtualizer(
  computed(() => ({
    count: numbers.value.length,
    getScrollElement: () => box.value ?? null,
    estimateSize: () => LINE_HEIGHT_PX,
    overscan: 8,
  })),
);

/** The index of the latest event before the playback time. */
const now = computed(() => lowerBound(numbers.value, player.at.value) - 1);
function scrollToNow() {
  if (!player.isPlaying.value && now.value >= 0) list.value.scrollToIndex(now.value, { align: 'center' });
}
watch([now, player.isPlaying, numbers], scrollToNow, { flush: 'post' });
onMounted(() => requestAnimationFrame(scrollToNow));

const words = shallowRef<ReadonlyMap<number, string>>(new Map());
watch(player.shown, () => {
  words.value = new Map();
});
const visibleEvents = computed(() =>
  list.value.getVirtualItems().map(({ index }) => numbers.value[index] ?? 0),
);
watch(
  [visibleEvents, player.shown],
  async ([wanted, branch]) => {
    const missing = wanted.filter((at) => !words.value.has(at));
    if (branch === undefined || missing.length === 0) return;
    const texts = await player.runSource.ask('wordsOf', branch.run, missing);
    if (player.shown.value === branch)
      words.value = new Map([...words.value, ...missing.map((at, nth) => [at, texts[nth] ?? ''] as const)]);
  },
  { immediate: true },
);

const menu = ref<InstanceType<typeof ActionMenu>>();
const isSending = (at: number | undefined) =>
  player.shown.value?.playback.log.kind[at ?? -1] === getKindCode('sent');

/** The context menu of a message. It is offered here because the ring is not keyboard-accessible. */
function openMenu(sent: number, event: Event) {
  const branch = player.shown.value;
  if (branch === undefined) return;
  const { left, bottom } = (event.currentTarget as Element).getBoundingClientRect();
  void menu.value?.open(
    { x: left, y: bottom },
    words.value.get(sent) ?? '',
    packetActions(player, branch, sent),
  );
}
</script>

<template>
  <div class="events">
    <input v-model="typed" type="text" class="small" placeholder="Search events" aria-label="Search events" spellcheck="false" data-event-search />
    <MessageFilter />
    <p class="small muted numbers" role="status">{{ isLooking ? 'looking …' : `${numbers.length.toLocaleString('en')} of ${(player.shown.value?.playback.log.length ?? 0).toLocaleString('en')} events` }}</p>
    <div ref="box" class="box" tabindex="0" role="region" aria-label="Events in order">
      <ol :style="{ height: `${list.getTotalSize()}px` }" class="numbers" data-events>
        <li v-for="{ index, start, key } in list.getVirtualItems()" :key="String(key)" :style="{ transform: `translateY(${start}px)` }" :class="{ past: index <= now, now: index === now }" :aria-current="index === now ? 'step' : undefined">
          <button type="button" class="quiet" :title="makeLegible(words.get(numbers[index] ?? 0) ?? '')" @click="player.goToEvent((numbers[index] ?? 0) + 1)"><span class="tick">{{ player.shown.value?.playback.log.tick[numbers[index] ?? 0] }}</span><LegibleText :text="words.get(numbers[index] ?? 0) ?? '…'" /></button>
          <button v-if="index === now && isSending(numbers[index])" type="button" class="change" aria-haspopup="menu" aria-label="Change this message" @click="openMenu(numbers[index] ?? 0, $event)">Change</button>
        </li>
      </ol>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>

<style scoped>
.events { height: 100%; display: grid; grid-template-rows: auto auto auto minmax(0, 1fr); gap: 0.45rem; }
.box { overflow: auto; min-height: 260px; }
ol { position: relative; list-style: none; margin: 0; padding: 0; font-size: var(--small); }
li { position: absolute; inset: 0 0 auto; display: flex; gap: 0.3rem; }
.change { min-height: 26px; padding: 0 0.5rem; }
.quiet { min-width: 0; width: 100%; min-height: 26px; padding: 0 0.4rem; display: grid; grid-template-columns: 3rem minmax(0, 1fr); align-items: center; text-align: left; border-radius: 6px; color: var(--muted); }
bdi { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.past .quiet { color: var(--ink); }
.tick { color: var(--muted); }
.now .quiet { background: color-mix(in srgb, var(--brass) 16%, transparent); }
@media (max-width: 899px) { .box { height: 50vh; } }
</style>
