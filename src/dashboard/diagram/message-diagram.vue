<script setup lang="ts">
// The "messages" tab: a zoomable space-time diagram of the current run. Clicking a packet opens its menu, and
// clicking anywhere else seeks. `Painter` does the drawing.

import { computed, ref, shallowRef, watch } from 'vue';
import type { Story } from '../../explore/explain/story.ts';
import { useTimeZoom } from '../band/use-time-zoom.ts';
import { usePlayer } from '../player/player.ts';
import { listPacketActions } from '../ring/actions.ts';
import ActionMenu from '../shell/action-menu.vue';
import { Palette } from '../style/palette.ts';
import { useCanvas } from '../style/use-canvas.ts';
import { FAMILIES, familyOf } from './families.ts';
import { useFilter } from './filter.ts';
import { listLifelines } from './lifelines.ts';
import MessageFilter from './message-filter.vue';
import { findPacketAt } from './packet-at.ts';
import { PacketIndex } from './packet-index.ts';
import type { DiagramContent } from './painter.ts';
import { LEFT_MARGIN, Painter, RIGHT_MARGIN } from './painter.ts';

const props = defineProps<{ story: Story | undefined }>();

const player = usePlayer();
const filter = useFilter();
const canvas = ref<HTMLCanvasElement>();
const menu = ref<InstanceType<typeof ActionMenu>>();
/** The send event of the packet that the user clicked. */
const selectedPacket = ref<number>();

/** The content that depends only on the run and the filter, so it is not recomputed during playback. */
const runContent = computed(() => {
  const branch = player.currentBranch.value;
  if (branch === undefined) return undefined;
  const { log, worldEvents } = branch.playback;
  // An operation without a reply has a negative `endEvent`.
  const requestsAndReplies = branch.playback.operations.flatMap((bar) =>
    bar.endEvent < 0 ? [bar.requestEvent] : [bar.requestEvent, bar.endEvent],
  );
  const faultEvents = worldEvents
    .filter(({ event }) => 'node' in event && event.kind !== 'noted')
    .map(({ at: eventIndex }) => eventIndex);
  const { hiddenFamilies, onlyNode } = filter;
  const isUnfiltered = hiddenFamilies.value.size === 0 && onlyNode.value === undefined;
  const passesFilter = (eventIndex: number): boolean => {
    const node = onlyNode.value;
    if (node !== undefined && log.node[eventIndex] !== node && log.peer[eventIndex] !== node) return false;
    return !hiddenFamilies.value.has(FAMILIES[familyOf(log.message[eventIndex] as number)] ?? 'members');
  };
  return {
    branch,
    packetIndex: isUnfiltered ? branch.packetIndex : new PacketIndex(log, passesFilter),
    marks: Int32Array.from([...requestsAndReplies, ...faultEvents]).sort(),
    lifelines: listLifelines(branch.playback, branch.timeline.rows),
  };
});
/** The indexes of the events that led to the selected failure. */
const storyEvents = computed(() => new Set(props.story?.slice ?? []));

/** Debounce delay for redrawing in full detail after a pan or zoom. */
const SETTLE_DELAY_MS = 140;
let isMoving = false;
let settleTimer = 0;
const { size, repaint } = useCanvas(canvas, paint);
/** The time range for the caption. It is updated only after a pan or zoom ends. */
const settledView = shallowRef(player.view.value);
const painter = new Painter(new Palette());

function collectContent(): DiagramContent | undefined {
  if (runContent.value === undefined) return undefined;
  return {
    ...runContent.value,
    view: player.view.value,
    ...size.value,
    time: player.time.value,
    storyEvents: storyEvents.value,
    selectedPacket: selectedPacket.value,
    isMoving,
  };
}

function paint(ctx: CanvasRenderingContext2D) {
  const content = collectContent();
  if (content === undefined) return;
  const startMs = performance.now();
  painter.paint(ctx, content);
  // Read by the page benchmark.
  ctx.canvas.dataset['paintMs'] = (performance.now() - startMs).toFixed(2);
}

watch([runContent, player.time, storyEvents, selectedPacket], repaint);
// Draw with less detail while the view keeps changing, and in full once it has settled.
watch(player.view, () => {
  isMoving = true;
  clearTimeout(settleTimer);
  settleTimer = window.setTimeout(() => {
    isMoving = false;
    settledView.value = player.view.value;
    repaint();
  }, SETTLE_DELAY_MS);
  repaint();
});
useTimeZoom(player, canvas, { left: LEFT_MARGIN, right: RIGHT_MARGIN, canStartDrag: () => true });

/**
 * Opens the menu of the clicked packet, or else seeks to the clicked time. d3 suppresses clicks that end a
 * drag.
 */
async function handleClick(event: MouseEvent) {
  const content = collectContent();
  if (content === undefined) return;
  player.isPlaying.value = false;
  selectedPacket.value = findPacketAt(content, event.offsetX, event.offsetY);
  if (selectedPacket.value === undefined) {
    const { from, to } = player.view.value;
    const plotWidth = content.width - LEFT_MARGIN - RIGHT_MARGIN;
    player.goTo(from + ((event.offsetX - LEFT_MARGIN) / plotWidth) * (to - from));
    return;
  }
  const { run } = content.branch;
  const [title = ''] = await player.runSource.call(
    'words',
    run,
    selectedPacket.value,
    selectedPacket.value + 1,
  );
  const actions = [
    { label: 'Go to it', onSelect: () => player.goToEvent((selectedPacket.value ?? 0) + 1) },
    ...listPacketActions(player, content.branch, selectedPacket.value),
  ];
  await menu.value?.open({ x: event.clientX + 6, y: event.clientY }, title, actions);
}

/** The caption below the diagram, which also serves as its text alternative. */
const summary = computed(() => {
  const { from, to } = settledView.value;
  const packetIndex = runContent.value?.packetIndex;
  const [firstPacket = 0, endPacket = 0] = packetIndex?.findSentRange(Math.floor(from), Math.ceil(to)) ?? [];
  const lostCount = packetIndex?.countLost(firstPacket, endPacket) ?? 0;
  const lostSuffix = lostCount === 0 ? '' : `, ${lostCount.toLocaleString('en')} lost`;
  const range = `from tick ${Math.max(0, Math.floor(from))} to ${Math.floor(to)}`;
  return `${(endPacket - firstPacket).toLocaleString('en')} messages ${range}${lostSuffix}`;
});
</script>

<template>
  <div class="diagram">
    <MessageFilter />
    <canvas
      ref="canvas" role="img" data-diagram
      :aria-label="`Space–time diagram: a line for each node, and messages between them. ${summary}. The list of events says the same in words.`"
      @click="handleClick"
    ></canvas>
    <p class="small muted">{{ summary }}. Pinch, or turn the wheel with Ctrl, to come closer.</p>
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
