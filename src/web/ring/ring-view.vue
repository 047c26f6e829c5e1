<script setup lang="ts">
// The ring of a simulated run at the playback time, in three layers: a canvas with the colored arcs, an SVG
// with the nodes and the selected key's replicas, and a canvas with the packets in flight. Clicking a node or
// a packet opens a menu of faults to inject.

import { computed, ref, watch } from 'vue';
import type { Branch } from '../branches/branch.ts';
import ActionMenu from '../controls/action-menu.vue';
import { usePlayer } from '../player/player.ts';
import { Palette } from '../style/palette.ts';
import { createPacketMenu, listNodeActions } from './actions.ts';
import { paintRing } from './arc-painter.ts';
import type { DrawnNode } from './drawn-node.ts';
import { BAND_RADIUS, CENTER, ORBIT_RADIUS, pointAt, SIDE } from './layout.ts';
import { findNearestPacket, findPacketsInFlight, paintPackets } from './packets.ts';
import ReplicaLinks from './replica-links.vue';
import RequestDialog from './request-dialog.vue';
import RingNodes from './ring-nodes.vue';
import { useRingCanvas } from './use-ring-canvas.ts';
import { useRingState } from './use-ring-state.ts';
import './ring.css';

const props = defineProps<{
  /** The run to draw: the original, or a rerun with changes. */
  branch: Branch;
  /** The run to compare with. Hosts whose state differs there are highlighted. */
  comparedBranch?: Branch | undefined;
}>();
const emit = defineEmits<{ showMembers: [nodeId: number, branch: Branch] }>();

/** The radii of the thin circles on both sides of the colored arcs. */
const BAND_INNER_RADIUS = BAND_RADIUS - 8;
const BAND_OUTER_RADIUS = BAND_RADIUS + 8;
/** The style sheet below has this many colors for the sides of a partition. */
const SIDE_COLOR_COUNT = 3;
/** A click selects a packet within this distance, in SVG units. */
const MAX_PACKET_DISTANCE = 16;

const player = usePlayer();
const palette = new Palette();
const arcLayer = ref<HTMLCanvasElement>();
const packetLayer = ref<HTMLCanvasElement>();
const menu = ref<InstanceType<typeof ActionMenu>>();
const requestDialog = ref<InstanceType<typeof RequestDialog>>();
const { world, hasPositions, placedNodes, nodes, displayedRing, viewer, partitions } = useRingState(
  player,
  props,
);

/** The text in the center: whose view is displayed, or else how many of the drawn nodes are up. */
const caption = computed(() => {
  if (viewer.value !== undefined) return `as ${player.getNodeName(viewer.value)} sees it`;
  return `${nodes.value.filter(({ nodeState }) => nodeState === 'up').length} of ${nodes.value.length} up`;
});
/** A line from each node to its token on the ring, if nodes are placed by their tokens. */
const tokenLines = computed(() =>
  placedNodes.value.flatMap(({ x, y, tokenAngle }) =>
    tokenAngle === undefined ? [] : `M${x} ${y}L${pointAt(tokenAngle, BAND_OUTER_RADIUS).join(' ')}`,
  ),
);

const { screenPixelSize, repaint: repaintArcs } = useRingCanvas(arcLayer, (ctx) => {
  const memberIds = hasPositions.value ? (displayedRing.value?.members ?? []) : [];
  paintRing(ctx, memberIds, props.branch.playback.ring, palette, viewer.value);
});
// Watch the fingerprint, because `displayedRing` is a new object after every event.
watch([() => displayedRing.value?.fingerprint, viewer, () => props.branch], repaintArcs);

const placedNodeById = computed(() => new Map(placedNodes.value.map((node) => [node.id, node])));
const flyingPackets = computed(() =>
  findPacketsInFlight(props.branch, placedNodeById.value, player.time.value),
);
const packetCanvas = useRingCanvas(packetLayer, (ctx) => paintPackets(ctx, flyingPackets.value, palette));
watch(flyingPackets, packetCanvas.repaint);

function openNodeMenu({ id, name, nodeState }: DrawnNode, anchor: { x: number; y: number }) {
  player.isPlaying.value = false;
  const title = `${name}, ${nodeState}, at tick ${player.tick.value}`;
  const { branch } = props;
  const storeActions = [
    { label: 'Show its membership table', onSelect: () => emit('showMembers', id, branch) },
    ...(branch.playback.refusesRequests
      ? []
      : [{ label: 'Send it a request …', onSelect: () => requestDialog.value?.open(id) }]),
  ];
  const actions = [...listNodeActions(player, branch, id, nodeState)];
  // They go between the change of viewpoint and the faults.
  if (branch.playback.runsStore && (nodeState === 'up' || nodeState === 'paused'))
    actions.splice(1, 0, ...storeActions);
  void menu.value?.open(anchor, title, actions);
}

/** Opens the menu of the packet nearest to the click, if any. Nodes handle their own clicks. */
async function openPacketMenu({ currentTarget, clientX, clientY }: MouseEvent) {
  const { left, top, width } = (currentTarget as Element).getBoundingClientRect();
  const scale = SIDE / width;
  const point = [(clientX - left) * scale, (clientY - top) * scale] as const;
  const packet = findNearestPacket(flyingPackets.value, point, MAX_PACKET_DISTANCE);
  if (packet === undefined) return;
  player.isPlaying.value = false;
  const { title, actions } = await createPacketMenu(player, props.branch, packet.sendEvent);
  await menu.value?.open({ x: clientX, y: clientY }, title, actions);
}
</script>

<template>
  <div class="ring-box">
    <div class="ring" :style="{ '--pixel': screenPixelSize }">
      <canvas ref="arcLayer" aria-hidden="true"></canvas>
      <svg
        :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group"
        :aria-label="`The ring at tick ${player.tick.value}`"
        @click="openPacketMenu"
      >
        <circle
          v-for="radius in [ORBIT_RADIUS, BAND_INNER_RADIUS, BAND_OUTER_RADIUS]" :key="radius"
          class="guide" :cx="CENTER" :cy="CENTER" :r="radius"
        />
        <path class="token-line" :d="tokenLines.join('')" />
        <ReplicaLinks
          v-if="player.selectedKey.value !== undefined && displayedRing && hasPositions"
          :selected-key="player.selectedKey.value" :nodes="nodes"
        />
        <RingNodes v-slot="{ node }" :nodes="nodes" @open-menu="openNodeMenu">
          <circle
            v-if="node.partitionSide !== undefined"
            :r="node.radius + 10" class="partition" :class="`side-${node.partitionSide % SIDE_COLOR_COUNT}`"
          />
          <circle v-if="node.differs" :r="node.radius + 12" class="differs" />
        </RingNodes>
      </svg>
      <canvas ref="packetLayer" aria-hidden="true"></canvas>
      <div class="centre numbers" aria-hidden="true">
        <span class="label">tick</span>
        <span class="figure">{{ player.tick.value }}</span>
        <span v-if="displayedRing?.epoch !== undefined" class="sub">epoch {{ displayedRing.epoch }}</span>
        <span class="sub">{{ caption }}</span>
        <span v-if="world.lossRate" class="sub fault">{{ world.lossRate }} of packets lost</span>
        <span v-if="partitions.length > 0" class="sub fault">partition</span>
      </div>
    </div>
    <ActionMenu ref="menu" />
    <RequestDialog ref="requestDialog" :branch="branch" />
  </div>
</template>

<style scoped>
.differs { fill: none; stroke: var(--accent); stroke-width: 3; }
.token-line { fill: none; stroke: var(--line-strong); stroke-width: 1; }
.partition { fill: none; stroke-width: 2; stroke-dasharray: 2 5; stroke-linecap: round; }
.side-0 { stroke: var(--bad); }
.side-1 { stroke: var(--node-0); }
.side-2 { stroke: var(--node-4); }
</style>
