<script setup lang="ts">
// The ring of a simulated run at the playback time, in three layers: a canvas with the colored arcs, an SVG
// with the nodes and the selected key's replicas, and a canvas with the packets in flight. Clicking a node or
// a packet opens a menu of faults to inject.

import { computed, ref, watch } from 'vue';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { Branch } from '../branches/branch.ts';
import { usePlayer } from '../player/player.ts';
import ActionMenu from '../shell/action-menu.vue';
import { makeLegible } from '../style/legible.ts';
import { nodeColor, Palette } from '../style/palette.ts';
import type { NodeRows } from '../world/node-rows.ts';
import type { WorldState } from '../world/world-state.ts';
import { countOpinions, getOpinion, listCurrentNodes, OPINION } from '../world/world-state.ts';
import { listNodeActions, listPacketActions } from './actions.ts';
import { paintRing } from './arc-painter.ts';
import {
  BAND_RADIUS,
  CENTER,
  KEY_MARKER_RADIUS,
  ORBIT_RADIUS,
  placeBadge,
  placeLeftBadge,
  placeNodes,
  pointAt,
  SIDE,
} from './layout.ts';
import NodeBadge from './node-badge.vue';
import NodeShape from './node-shape.vue';
import { findNearestPacket, findPacketsInFlight, paintPackets } from './packets.ts';
import { formatReplicaRole, KeyPlacements } from './placement.ts';
import ReplicaLinks from './replica-links.vue';
import { useRingCanvas } from './use-ring-canvas.ts';
import { compareRingViews, getRingView } from './views.ts';
import './ring.css';

const props = defineProps<{
  branch: Branch;
  /** The run to compare with. Hosts whose state differs there are highlighted. */
  comparedBranch?: Branch | undefined;
}>();

/** The radii of the thin circles on both sides of the colored arcs. */
const BAND_INNER_RADIUS = BAND_RADIUS - 8;
const BAND_OUTER_RADIUS = BAND_RADIUS + 8;
/** Smaller nodes get no suspicion or stale-ring badge, which would cover them. */
const MIN_BADGE_RADIUS = 10;
/** The style sheet below has this many colors for the sides of a partition. */
const SIDE_COLOR_COUNT = 3;

const player = usePlayer();
const nameOf = (id: number): string => getNodeName(props.branch.playback, id);
const palette = new Palette();
const arcLayer = ref<HTMLCanvasElement>();
const packetLayer = ref<HTMLCanvasElement>();

const plan = computed(() => props.branch.playback.ring);
const rows = computed(() => props.branch.timeline.rows);
const eventCount = computed(() => props.branch.times.eventsAt(player.time.value));
const state = computed(() => props.branch.timeline.stateAt(eventCount.value));
const hostCount = computed(() => props.branch.playback.outcome.hosts);

/** The current node of each host. */
const nodeIds = computed<readonly number[]>((previousIds) => {
  const ids = listCurrentNodes(state.value, rows.value, hostCount.value);
  // Reusing the array avoids recomputing the layout.
  return `${ids}` === `${previousIds}` ? (previousIds ?? ids) : ids;
});
const placedNodes = computed(() => placeNodes(nodeIds.value, plan.value.tokensPerNode));
const placedNodeById = computed(
  () => new Map(placedNodes.value.map((placedNode) => [placedNode.id, placedNode])),
);
const ringViews = computed(() => compareRingViews(state.value, rows.value, plan.value));
/** The row of the selected node, whose view of the cluster is displayed; -1 if no node is selected. */
const observerRow = computed(() =>
  player.selectedNode.value === undefined ? -1 : rows.value.rowOf(player.selectedNode.value),
);
const displayedRing = computed(() =>
  observerRow.value >= 0
    ? getRingView(state.value, rows.value, plan.value, observerRow.value)
    : ringViews.value.mostCommon,
);
const placements = computed(() => new KeyPlacements(plan.value));
const keyPlacement = computed(() =>
  player.selectedKey.value === undefined || displayedRing.value === undefined
    ? undefined
    : placements.value.find(player.selectedKey.value, displayedRing.value),
);

/** The hosts whose state differs in the compared run. */
const changedHosts = computed(() => {
  const { comparedBranch } = props;
  if (comparedBranch === undefined) return new Set<number>();
  const otherHosts = describeHosts(
    comparedBranch.timeline.stateAt(comparedBranch.times.eventsAt(player.time.value)),
    comparedBranch.timeline.rows,
  );
  const shownHosts = describeHosts(state.value, rows.value);
  return new Set(
    [...shownHosts].flatMap(([host, summary]) => (otherHosts.get(host) === summary ? [] : [host])),
  );
});

/** Serializes the state of each host, so that two runs can be compared by string equality. */
function describeHosts(world: WorldState, hostRows: NodeRows): ReadonlyMap<number, string> {
  return new Map(
    listCurrentNodes(world, hostRows, hostCount.value).map((id) => {
      const row = hostRows.rowOf(id);
      const summary = [world.nodeStates[row], world.clocks[row], world.disks[row], world.slowBy[row]].join();
      return [hostNumber(id, hostCount.value), summary];
    }),
  );
}

const partitions = computed(() => state.value.faults.filter(({ groups }) => groups.length > 1));
/** The side of the partition that each host is on, which determines the color of its outline. */
const partitionSideByHost = computed(() => {
  const sideByHost = new Map<number, number>();
  for (const { groups } of partitions.value)
    groups.forEach((hosts, side) => {
      for (const host of hosts) sideByHost.set(host, side);
    });
  return sideByHost;
});

/** Everything that is drawn for each node. */
const nodes = computed(() =>
  placedNodes.value.map((placedNode) => {
    const row = rows.value.rowOf(placedNode.id);
    const host = hostNumber(placedNode.id, hostCount.value);
    const { otherCount, knowingCount, suspectingCount } = countOpinions(state.value, row);
    const isObserved = observerRow.value >= 0 && observerRow.value !== row;
    const opinion = isObserved ? getOpinion(state.value, observerRow.value, row) : OPINION.member;
    const replicas = keyPlacement.value?.replicas ?? [];
    return {
      ...placedNode,
      nodeState: state.value.nodeStates[row] ?? 'waiting',
      // Without a selected node, the suspicion of any node counts.
      isSuspected: observerRow.value < 0 ? suspectingCount > 0 : opinion === OPINION.suspected,
      isUnknown: opinion === OPINION.unknown,
      suspectingCount,
      replicaIndex: replicas.indexOf(placedNode.id),
      knownFraction: otherCount === 0 ? 0 : knowingCount / otherCount,
      isStale: ringViews.value.staleRows.has(row),
      isChanged: changedHosts.value.has(host),
      partitionSide: partitionSideByHost.value.get(host),
      tokenPoint:
        placedNode.tokenAngle === undefined ? undefined : pointAt(placedNode.tokenAngle, BAND_OUTER_RADIUS),
      color: `var(--${nodeColor(host)})`,
      faultLabels: [
        ...(state.value.clocks[row] ? [`clock: ${state.value.clocks[row]}`] : []),
        ...(state.value.disks[row] ? [`disk: ${state.value.disks[row]}`] : []),
        ...(state.value.slowBy[row] ? [`slow by ${state.value.slowBy[row]}`] : []),
      ],
    };
  }),
);

type DrawnNode = (typeof nodes.value)[number];

/** Builds a node's tooltip and text alternative. */
function describeNode(node: DrawnNode): string {
  const parts = [nameOf(node.id), node.nodeState];
  if (node.replicaIndex >= 0)
    parts.push(`${formatReplicaRole(node.replicaIndex)} of ${player.selectedKey.value}`);
  if (node.suspectingCount > 0) parts.push(`suspected by ${node.suspectingCount}`);
  if (node.isStale) parts.push('sees another ring than most');
  if (node.isChanged) parts.push('not so in the run beside');
  return makeLegible([...parts, ...node.faultLabels].join(', '));
}

function listNodeClasses({ id, nodeState, isChanged, isSuspected, isUnknown, replicaIndex }: DrawnNode) {
  const chosen = player.selectedNode.value === id;
  return [
    nodeState,
    { chosen, differs: isChanged, suspected: isSuspected, unknown: isUnknown, replica: replicaIndex >= 0 },
  ];
}

function hasSuspicionBadge({ isSuspected, nodeState, radius }: DrawnNode): boolean {
  return observerRow.value < 0 && isSuspected && nodeState !== 'crashed' && radius >= MIN_BADGE_RADIUS;
}

/** The text in the center: whose view is displayed, or else how many hosts are up. */
const caption = computed(() => {
  if (observerRow.value >= 0) return `as ${nameOf(player.selectedNode.value ?? 0)} sees it`;
  return `${nodes.value.filter(({ nodeState }) => nodeState === 'up').length} of ${hostCount.value} up`;
});
const keyMarker = computed(() =>
  keyPlacement.value === undefined ? undefined : pointAt(keyPlacement.value.angle, KEY_MARKER_RADIUS),
);

const bandCanvas = useRingCanvas(arcLayer, (ctx) => {
  paintRing(ctx, displayedRing.value?.members ?? [], plan.value, palette, player.selectedNode.value);
});
// Watch the fingerprint, because `displayedRing` is a new object after every event.
watch([() => displayedRing.value?.fingerprint, player.selectedNode, () => props.branch], bandCanvas.repaint);

const flyingPackets = computed(() =>
  findPacketsInFlight(props.branch, placedNodeById.value, {
    time: player.time.value,
    eventCount: eventCount.value,
  }),
);
const packetCanvas = useRingCanvas(packetLayer, (ctx) => {
  paintPackets(ctx, flyingPackets.value, palette);
});
watch(flyingPackets, packetCanvas.repaint);

const menu = ref<InstanceType<typeof ActionMenu>>();
/** A click selects a packet within this distance, in SVG units. */
const MAX_PACKET_DISTANCE = 16;

function openMenu({ id, nodeState }: DrawnNode, event: Event) {
  player.isPlaying.value = false;
  const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
  const title = `${nameOf(id)}, ${nodeState}, at tick ${player.tick.value}`;
  void menu.value?.open(
    { x: right + 4, y: top },
    title,
    listNodeActions(player, props.branch, id, nodeState),
  );
}

/** Opens the menu of the packet nearest to the click, if any. Nodes handle their own clicks. */
async function handleRingClick(event: MouseEvent) {
  const { left, top, width } = (event.currentTarget as Element).getBoundingClientRect();
  const scale = SIDE / width;
  const point = [(event.clientX - left) * scale, (event.clientY - top) * scale] as const;
  const packet = findNearestPacket(flyingPackets.value, point, MAX_PACKET_DISTANCE);
  if (packet === undefined) return;
  player.isPlaying.value = false;
  const { run } = props.branch;
  const [title = ''] = await player.runSource.call('words', run, packet.sendEvent, packet.sendEvent + 1);
  const actions = listPacketActions(player, props.branch, packet.sendEvent);
  await menu.value?.open({ x: event.clientX + 8, y: event.clientY }, title, actions);
}
</script>

<template>
  <div class="ring-box">
    <div class="ring" :style="{ '--pixel': bandCanvas.pixel.value }">
      <canvas ref="arcLayer" aria-hidden="true"></canvas>
      <svg
        :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group"
        :aria-label="`The ring at tick ${player.tick.value}`"
        @click="handleRingClick"
      >
        <circle class="groove" :cx="CENTER" :cy="CENTER" :r="ORBIT_RADIUS" />
        <circle class="groove" :cx="CENTER" :cy="CENTER" :r="BAND_INNER_RADIUS" />
        <circle class="groove" :cx="CENTER" :cy="CENTER" :r="BAND_OUTER_RADIUS" />
        <g v-for="{ id, x, y, tokenPoint } in nodes" :key="`token ${id}`">
          <line
            v-if="tokenPoint"
            class="token-line" :x1="tokenPoint[0]" :y1="tokenPoint[1]" :x2="x" :y2="y"
          />
        </g>
        <ReplicaLinks v-if="keyMarker" :key-marker="keyMarker" :nodes="nodes" />
        <g v-for="node in nodes" :key="node.id">
          <title>{{ describeNode(node) }}</title>
          <g
            class="node" :class="listNodeClasses(node)"
            :transform="`translate(${node.x} ${node.y})`" role="button" tabindex="0"
            aria-haspopup="menu" :aria-label="describeNode(node)" :data-node="node.id"
            @click.stop="openMenu(node, $event)" @keydown.enter.prevent="openMenu(node, $event)"
            @keydown.space.prevent.stop="openMenu(node, $event)"
          >
            <circle
              v-if="node.partitionSide !== undefined"
              :r="node.radius + 10" class="island"
              :class="`group-${node.partitionSide % SIDE_COLOR_COUNT}`"
            />
            <circle v-if="node.isChanged" :r="node.radius + 12" class="difference" />
            <NodeShape
              :id="node.id" :name="nameOf(node.id)" :angle="node.angle" :radius="node.radius"
              :node-state="node.nodeState" :color="node.color" :known-fraction="node.knownFraction"
            />
          </g>
        </g>
        <g
          v-for="node in nodes" :key="`signs ${node.id}`"
          class="signs" aria-hidden="true" :transform="`translate(${node.x} ${node.y})`"
        >
          <NodeBadge
            v-if="node.replicaIndex >= 0"
            :offset="placeBadge(node, 'top', node.replicaIndex)" :text="`${node.replicaIndex + 1}`"
          />
          <NodeBadge
            v-if="hasSuspicionBadge(node)"
            class="doubt" :offset="placeLeftBadge(node, 'top')" text="?"
          />
          <NodeBadge
            v-if="node.isStale && node.radius >= MIN_BADGE_RADIUS"
            class="doubt" :offset="placeLeftBadge(node, 'bottom')" text="≠"
          />
          <NodeBadge
            v-if="node.faultLabels.length > 0"
            class="trouble" :offset="placeBadge(node, 'bottom', node.replicaIndex + 1)" text="!"
          />
        </g>
      </svg>
      <canvas ref="packetLayer" aria-hidden="true"></canvas>
      <div class="centre numbers" aria-hidden="true">
        <span class="label">tick</span>
        <span class="figure">{{ player.tick.value }}</span>
        <span v-if="displayedRing?.epoch !== undefined" class="sub">epoch {{ displayedRing.epoch }}</span>
        <span class="sub">{{ caption }}</span>
        <span v-if="state.loss" class="sub trouble">loses {{ state.loss }}</span>
        <span v-if="partitions.length > 0" class="sub trouble">partition</span>
      </div>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>

<style scoped>
.difference { fill: none; stroke: var(--brass); stroke-width: 3; }
.token-line { stroke: var(--line-strong); stroke-width: 1; }
.island { fill: none; stroke-width: 2; stroke-dasharray: 2 5; stroke-linecap: round; }
.group-0 { stroke: var(--bad); }
.group-1 { stroke: var(--node-0); }
.group-2 { stroke: var(--node-4); }
</style>
