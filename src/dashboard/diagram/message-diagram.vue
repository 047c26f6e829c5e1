<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue';
import type { Story } from '../../explore/explain/story.ts';
import { useTimeZoom } from '../band/use-time-zoom.ts';
import { usePlayer } from '../player/player.ts';
import { packetActions } from '../ring/actions.ts';
import ActionMenu from '../shell/action-menu.vue';
import { Palette } from '../style/palette.ts';
import { useCanvas } from '../style/use-canvas.ts';
import { FAMILIES, familyOf } from './families.ts';
import { useFilter } from './filter.ts';
import { listLifelines } from './lifelines.ts';
import MessageFilter from './message-filter.vue';
import { findPacketAt } from './packet-at.ts';
import type { DiagramContent } from './painter.ts';
import { LEFT_MARGIN, Painter, RIGHT_MARGIN } from './painter.ts';
import { SpanIndex } from './span-index.ts';

const props = defineProps<{ story: Story | undefined }>();

const player = usePlayer();
const filter = useFilter();
const canvas = ref<HTMLCanvasElement>();
const menu = ref<InstanceType<typeof ActionMenu>>();
const picked = ref<number>();

/** The parts of the current run that are drawn. */
const drawing = computed(() => {
  const branch = player.shown.value;
  if (branch === undefined) return undefined;
  const { log, worldEvents } = branch.playback;
  const requestsAndReplies = branch.playback.operations.flatMap((bar) =>
    bar.endEvent < 0 ? [bar.requestEvent] : [bar.requestEvent, bar.endEvent],
  );
  const faults = worldEvents
    .filter(({ event }) => 'node' in event && event.kind !== 'noted')
    .map(({ at }) => at);
  const { hidden, onlyNode } = filter;
  const isAll = hidden.value.size === 0 && onlyNode.value === undefined;
  const isWanted = (at: number): boolean => {
    const node = onlyNode.value;
    if (node !== undefined && log.node[at] !== node && log.peer[at] !== node) return false;
    return !hidden.value.has(FAMILIES[familyOf(log.message[at] as number)] ?? 'members');
  };
  return {
    branch,
    spans: isAll ? branch.spans : new SpanIndex(log, isWanted),
    marks: Int32Array.from([...requestsAndReplies, ...faults]).sort(),
    lifelines: listLifelines(branch.playback, branch.timeline.rows),
  };
});
const storyEvents = computed(() => new Set(props.story?.slice ?? []));

/** Debounce delay for redrawing in full detail after a pan or zoom. */
const SETTLED_MS = 140;
let isMoving = false;
let settleTimer = 0;
const { size, repaint } = useCanvas(canvas, paint);
/** The view that the text below describes. It is updated when the picture has stopped moving. */
const settledView = shallowRef(player.view.value);
const painter = new Painter(new Palette());

function collectContent(): DiagramContent | undefined {
  if (drawing.value === undefined) return undefined;
  return {
    ...drawing.value,
    view: player.view.value,
    ...size.value,
    time: player.time.value,
    storyEvents: storyEvents.value,
    picked: picked.value,
    isMoving,
  };
}

function paint(pen: CanvasRenderingContext2D) {
  const drawn = collectContent();
  if (drawn === undefined) return;
  const begun = performance.now();
  painter.paint(pen, drawn);
  // For the benchmark.
  pen.canvas.dataset['paintMs'] = (performance.now() - begun).toFixed(2);
}

watch([drawing, player.time, storyEvents, picked], repaint);
watch(player.view, () => {
  isMoving = true;
  clearTimeout(settleTimer);
  settleTimer = window.setTimeout(() => {
    isMoving = false;
    settledView.value = player.view.value;
    repaint();
  }, SETTLED_MS);
  repaint();
});
useTimeZoom(player, canvas, { left: LEFT_MARGIN, right: RIGHT_MARGIN, isFree: () => true });

/** Handles clicks. d3 suppresses the click after a drag. */
async function press(event: MouseEvent) {
  const drawn = collectContent();
  if (drawn === undefined) return;
  player.isPlaying.value = false;
  picked.value = findPacketAt(drawn, event.offsetX, event.offsetY);
  if (picked.value === undefined) {
    const { from, to } = player.view.value;
    player.goTo(
      from + ((event.offsetX - LEFT_MARGIN) / (drawn.width - LEFT_MARGIN - RIGHT_MARGIN)) * (to - from),
    );
    return;
  }
  const { run } = drawn.branch;
  const [words = ''] = await player.runSource.ask('words', run, picked.value, picked.value + 1);
  const actions = [
    { label: 'Go to it', act: () => player.goToEvent((picked.value ?? 0) + 1) },
    ...packetActions(player, drawn.branch, picked.value),
  ];
  await menu.value?.open({ x: event.clientX + 6, y: event.clientY }, words, actions);
}

const summary = computed(() => {
  const { from, to } = settledView.value;
  const spans = drawing.value?.spans;
  const [first = 0, end = 0] = spans?.sentIn(Math.floor(from), Math.ceil(to)) ?? [];
  const lost = spans?.lostIn(first, end) ?? 0;
  return `${(end - first).toLocaleString('en')} messages from tick ${Math.max(0, Math.floor(from))} to ${Math.floor(to)}${lost === 0 ? '' : `, ${lost.toLocaleString('en')} lost`}`;
});
</script>

<template>
  <div class="diagram">
    <MessageFilter />
    <canvas ref="canvas" role="img" data-diagram :aria-label="`Space–time diagram: a line for each node, and messages between them. ${summary}. The list of events says the same in words.`" @click="press"></canvas>
    <p class="small muted">{{ summary }}. Pinch, or turn the wheel with Ctrl, to come closer.</p>
    <ActionMenu ref="menu" />
  </div>
</template>

<style scoped>
.diagram { height: 100%; min-height: 320px; display: grid; grid-template-rows: auto minmax(0, 1fr) auto; gap: 0.5rem; }
canvas { display: block; width: 100%; height: 100%; min-height: 220px; touch-action: pan-y; cursor: pointer; }
</style>
