<script setup lang="ts">
// The "messages" tab: a zoomable space-time diagram of the current run. Clicking a packet opens its menu, and
// clicking anywhere else seeks. `DiagramPainter` does the drawing.

import { computed, ref, shallowRef, watch } from 'vue';
import type { Story } from '../../runner/explain/story.ts';
import { useTimeZoom } from '../band/use-time-zoom.ts';
import ActionMenu from '../controls/action-menu.vue';
import { usePlayer } from '../player/player.ts';
import { createPacketMenu } from '../ring/actions.ts';
import { Palette } from '../style/palette.ts';
import { useCanvas } from '../style/use-canvas.ts';
import { PacketIndex } from '../world/packet-index.ts';
import { filter, findHiddenCodes } from './filter.ts';
import { listLifelines } from './lifelines.ts';
import MessageFilter from './message-filter.vue';
import { findPacketAt } from './packet-at.ts';
import { type DiagramContent, DiagramPainter, LEFT_MARGIN, RIGHT_MARGIN, xToTick } from './painter.ts';

const props = defineProps<{
  /** The explanation of the selected failure. Its `slice` lists the events that led to the failure. */
  story: Story | undefined;
}>();

const player = usePlayer();
const canvas = ref<HTMLCanvasElement>();
const menu = ref<InstanceType<typeof ActionMenu>>();
/** The index of the send event of the packet that the user clicked. */
const selectedSendEvent = ref<number>();

/** The content that depends only on the run and the filter, so it is not recomputed during playback. */
const runContent = computed(() => {
  const { branch } = player;
  const { log, worldEvents } = branch.playback;
  // An operation without a reply has a negative `endEvent`.
  const requestsAndReplies = branch.playback.operations.flatMap(({ requestEvent, endEvent }) =>
    endEvent < 0 ? [requestEvent] : [requestEvent, endEvent],
  );
  const faultEvents = worldEvents
    .filter(({ event }) => 'node' in event && event.kind !== 'noted')
    .map(({ at: eventIndex }) => eventIndex);
  const { onlyNode } = filter;
  const hiddenCodes = findHiddenCodes(branch.playback);
  const pair: readonly (number | undefined)[] | undefined = filter.onlyPair.value;
  const isUnfiltered = hiddenCodes.size === 0 && onlyNode.value === undefined && pair === undefined;
  const passesFilter = (eventIndex: number): boolean => {
    const node = onlyNode.value;
    if (node !== undefined && log.node[eventIndex] !== node && log.peer[eventIndex] !== node) return false;
    if (pair && !(pair.includes(log.node[eventIndex]) && pair.includes(log.peer[eventIndex]))) return false;
    return !hiddenCodes.has(log.message[eventIndex] as number);
  };
  return {
    branch,
    packetIndex: isUnfiltered ? branch.packetIndex : new PacketIndex(log, passesFilter),
    isOfPair: pair !== undefined,
    markedEvents: Int32Array.from([...requestsAndReplies, ...faultEvents]).sort(),
    lifelines: listLifelines(branch.playback, branch.timeline.rows),
  };
});
const storyEvents = computed(() => new Set(props.story?.slice ?? []));

/** Debounce delay for redrawing in full detail after a pan or zoom. */
const SETTLE_DELAY_MS = 140;
let isMoving = false;
let settleTimer = 0;
const { size, repaint } = useCanvas(canvas, paint);
/** The time range for the caption. It is updated only after a pan or zoom ends. */
const settledView = shallowRef(player.visibleRange.value);
const painter = new DiagramPainter(new Palette());

function collectContent(): DiagramContent {
  return {
    ...runContent.value,
    view: player.visibleRange.value,
    ...size.value,
    time: player.time.value,
    storyEvents: storyEvents.value,
    selectedSendEvent: selectedSendEvent.value,
    isMoving,
  };
}

function paint(ctx: CanvasRenderingContext2D) {
  const startMs = performance.now();
  painter.paint(ctx, collectContent());
  // Read by the page benchmark.
  ctx.canvas.dataset['paintMs'] = (performance.now() - startMs).toFixed(2);
}

watch([runContent, player.time, storyEvents, selectedSendEvent], repaint);
// Draw with less detail while the view keeps changing, and in full once it has settled.
watch(player.visibleRange, () => {
  isMoving = true;
  clearTimeout(settleTimer);
  settleTimer = window.setTimeout(() => {
    isMoving = false;
    settledView.value = player.visibleRange.value;
    repaint();
  }, SETTLE_DELAY_MS);
  repaint();
});
useTimeZoom(player, canvas, { left: LEFT_MARGIN, right: RIGHT_MARGIN, canStartDrag: () => true });

/** Opens the menu of the clicked packet, or else seeks. d3 suppresses clicks that end a drag. */
async function handleClick(event: MouseEvent) {
  const content = collectContent();
  player.isPlaying.value = false;
  selectedSendEvent.value = findPacketAt(content, event.offsetX, event.offsetY);
  if (selectedSendEvent.value === undefined) player.goTo(xToTick(event.offsetX, content));
  else await openPacketMenu(selectedSendEvent.value, event);
}

async function openPacketMenu(sendEventIndex: number, { clientX, clientY }: MouseEvent) {
  const { title, actions } = await createPacketMenu(player, player.branch, sendEventIndex);
  const seekAction = { label: 'Go to it', onSelect: () => player.goPastEvent(sendEventIndex) };
  await menu.value?.open({ x: clientX, y: clientY }, title, [seekAction, ...actions]);
}

/** The caption below the diagram, which also serves as its text alternative. */
const summary = computed(() => {
  const { from, to } = settledView.value;
  const { packetIndex } = runContent.value;
  const [firstPacket, endPacket] = packetIndex.findSentRange(Math.floor(from), Math.ceil(to));
  const lostCount = packetIndex.countLost(firstPacket, endPacket);
  const lostSuffix = lostCount === 0 ? '' : `, ${lostCount.toLocaleString('en')} lost`;
  const range = `from tick ${Math.max(0, Math.floor(from))} to ${Math.floor(to)}`;
  const count = endPacket - firstPacket;
  return `${count.toLocaleString('en')} ${count === 1 ? 'message' : 'messages'} ${range}${lostSuffix}`;
});
</script>

<template>
  <div class="diagram">
    <MessageFilter has-pair-button />
    <canvas
      ref="canvas" role="img" data-diagram
      :aria-label="`Space–time diagram: a line for each node, and messages between them. ${summary}. The list of events says the same in words.`"
      @click="handleClick"
    ></canvas>
    <p class="small muted">
      {{ summary }}. Kinds that are switched off above are not counted.
      <template v-if="storyEvents.size > 0">Bold lines belong to the story, whatever their kind.</template>
      Dashed lines were lost. To zoom, pinch or scroll with Ctrl held.
    </p>
    <ActionMenu ref="menu" />
  </div>
</template>

<style scoped>
.diagram {
  height: 100%;
  min-height: 320px;
  display: grid;
  grid-template-rows: auto minmax(0, 1fr) auto;
  gap: 0.5rem;
}
canvas {
  display: block;
  width: 100%;
  height: 100%;
  min-height: 220px;
  touch-action: pan-y;
  cursor: pointer;
}
</style>
