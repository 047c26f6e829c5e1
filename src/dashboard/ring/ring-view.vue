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
  CORNER_OFFSET,
  drawBentLine,
  KEY_MARKER_RADIUS,
  ORBIT_RADIUS,
  placeBadge,
  placeNodes,
  pointAt,
  SIDE,
} from './layout.ts';
import NodeShape from './node-shape.vue';
import { findNearestPacket, findPacketsInFlight, paintPackets } from './packets.ts';
import { KeyPlacements, REPLICA_ROLES } from './placement.ts';
import { useRingCanvas } from './use-ring-canvas.ts';
import { compareRingViews, getRingView } from './views.ts';
import './ring.css';

const props = defineProps<{
  branch: Branch;
  /** The run to compare with. Hosts whose state differs there are highlighted. */
  comparedBranch?: Branch | undefined;
}>();

const player = usePlayer();
const nameOf = (id: number): string => getNodeName(props.branch.playback, id);
const palette = new Palette();
const arcLayer = ref<HTMLCanvasElement>();
const packetLayer = ref<HTMLCanvasElement>();

const plan = computed(() => props.branch.playback.ring);
const rows = computed(() => props.branch.timeline.rows);
const eventCount = computed(() => props.branch.times.eventsAt(player.time.value));
const state = computed(() => props.branch.timeline.stateAt(eventCount.value));
const hosts = computed(() => props.branch.playback.outcome.hosts);

/** The current node of each host. */
const nodeIds = computed<readonly number[]>((previousIds) => {
  const ids = listCurrentNodes(state.value, rows.value, hosts.value);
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
    listCurrentNodes(world, hostRows, hosts.value).map((id) => {
      const row = hostRows.rowOf(id);
      const summary = [world.nodeStates[row], world.clocks[row], world.disks[row], world.slowBy[row]].join();
      return [hostNumber(id, hosts.value), summary];
    }),
  );
}

const nodes = computed(() =>
  placedNodes.value.map((placedNode) => {
    const row = rows.value.rowOf(placedNode.id);
    const { others, knowing, suspecting } = countOpinions(state.value, row);
    const nodeState = state.value.nodeStates[row] ?? 'waiting';
    const isObserved = observerRow.value >= 0 && observerRow.value !== row;
    const opinion = isObserved ? getOpinion(state.value, observerRow.value, row) : OPINION.member;
    const replicaIndex = keyPlacement.value?.replicas.indexOf(placedNode.id as never) ?? -1;
    return {
      ...placedNode,
      nodeState,
      opinion,
      suspecting,
      replicaIndex,
      knownFraction: others === 0 ? 0 : knowing / others,
      isStale: ringViews.value.staleRows.has(row),
      color: `var(--${nodeColor(hostNumber(placedNode.id, hosts.value))})`,
      faultLabels: [
        ...(state.value.clocks[row] ? [`clock: ${state.value.clocks[row]}`] : []),
        ...(state.value.disks[row] ? [`disk: ${state.value.disks[row]}`] : []),
        ...(state.value.slowBy[row] ? [`slow by ${state.value.slowBy[row]}`] : []),
      ],
    };
  }),
);

/** Smaller nodes get no suspicion or stale-ring badge, which would cover them. */
const MIN_BADGE_RADIUS = 10;

type DrawnNode = (typeof nodes.value)[number];

function describeNode(node: DrawnNode): string {
  const parts = [nameOf(node.id), node.nodeState];
  if (node.replicaIndex >= 0)
    parts.push(
      `${REPLICA_ROLES[node.replicaIndex] ?? `replica ${node.replicaIndex + 1}`} of ${player.selectedKey.value}`,
    );
  if (node.suspecting > 0) parts.push(`suspected by ${node.suspecting}`);
  if (node.isStale) parts.push('sees another ring than most');
  if (changedHosts.value.has(hostNumber(node.id, hosts.value))) parts.push('not so in the run beside');
  return makeLegible([...parts, ...node.faultLabels].join(', '));
}

const partitions = computed(() => state.value.faults.filter(({ groups }) => groups.length > 1));
/** The side of the partition that each host is on, which determines the color of its outline. */
const partitionSideByHost = computed(() => {
  const groupByHost = new Map<number, number>();
  for (const { groups } of partitions.value)
    groups.forEach((group, index) => {
      for (const host of group) groupByHost.set(host, index);
    });
  return groupByHost;
});

const replicaLinks = computed(() => {
  const placement = keyPlacement.value;
  if (placement === undefined) return [];
  return placement.replicas.flatMap((id, replicaIndex) => {
    const placedNode = placedNodeById.value.get(id);
    if (placedNode === undefined) return [];
    return [
      {
        id,
        replicaIndex,
        path: drawBentLine(pointAt(placement.angle, KEY_MARKER_RADIUS), [placedNode.x, placedNode.y]),
      },
    ];
  });
});
const keyMarker = computed(() =>
  keyPlacement.value === undefined ? undefined : pointAt(keyPlacement.value.angle, KEY_MARKER_RADIUS),
);

const bandCanvas = useRingCanvas(arcLayer, (ctx) => {
  paintRing(ctx, displayedRing.value?.members ?? [], plan.value, palette, player.selectedNode.value);
});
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
  <div class="ring-box"><div class="ring" :style="{ '--pixel': bandCanvas.pixel.value }">
    <canvas ref="arcLayer" aria-hidden="true"></canvas>
    <svg :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group" :aria-label="`The ring at tick ${player.tick.value}`" @click="handleRingClick">
      <circle class="groove" :cx="CENTER" :cy="CENTER" :r="ORBIT_RADIUS" />
      <circle class="groove" :cx="CENTER" :cy="CENTER" :r="BAND_RADIUS - 8" />
      <circle class="groove" :cx="CENTER" :cy="CENTER" :r="BAND_RADIUS + 8" />
      <g v-for="node in nodes" :key="`token ${node.id}`">
        <line
          v-if="node.token !== undefined"
          class="leader"
          :x1="pointAt(node.token, BAND_RADIUS + 8)[0]" :y1="pointAt(node.token, BAND_RADIUS + 8)[1]"
          :x2="node.x" :y2="node.y"
        />
      </g>
      <path v-for="link in replicaLinks" :key="link.id" :d="link.path" class="link" :class="`place-${link.replicaIndex}`" />
      <g v-if="keyMarker" :transform="`translate(${keyMarker[0]} ${keyMarker[1]})`" class="star">
        <path d="M0-8L2.2-2.2 8 0 2.2 2.2 0 8-2.2 2.2-8 0-2.2-2.2Z" />
      </g>
      <g v-for="node in nodes" :key="node.id"><title>{{ describeNode(node) }}</title><g
        class="node"
        :class="[node.nodeState, { chosen: player.selectedNode.value === node.id, differs: changedHosts.has(hostNumber(node.id, hosts)), suspected: node.opinion === OPINION.suspected || (observerRow < 0 && node.suspecting > 0), unknown: node.opinion === OPINION.unknown, replica: node.replicaIndex >= 0}]"
        :transform="`translate(${node.x} ${node.y})`"
        role="button"
        tabindex="0"
        aria-haspopup="menu"
        :aria-label="describeNode(node)"
        :data-node="node.id"
        @click.stop="openMenu(node, $event)"
        @keydown.enter.prevent="openMenu(node, $event)"
        @keydown.space.prevent.stop="openMenu(node, $event)"
      >
        <circle v-if="partitionSideByHost.has(hostNumber(node.id, hosts))" :r="node.radius + 10" class="island" :class="`group-${(partitionSideByHost.get(hostNumber(node.id, hosts)) ?? 0) % 3}`" />
        <circle v-if="changedHosts.has(hostNumber(node.id, hosts))" :r="node.radius + 12" class="difference" />
        <NodeShape :id="node.id" :name="nameOf(node.id)" :angle="node.angle" :radius="node.radius" :node-state="node.nodeState" :color="node.color" :known-fraction="node.knownFraction" />
      </g></g>
      <g v-for="node in nodes" :key="`signs ${node.id}`" class="signs" aria-hidden="true" :transform="`translate(${node.x} ${node.y})`">
        <g v-if="node.replicaIndex >= 0" class="badge" :transform="`translate(${placeBadge(node, 'top', node.replicaIndex)})`">
          <circle /><text dy="0.36em">{{ node.replicaIndex + 1 }}</text>
        </g>
        <g v-if="observerRow < 0 && node.suspecting > 0 && node.nodeState !== 'crashed' && node.radius >= MIN_BADGE_RADIUS" class="badge doubt" :transform="`translate(${-node.radius * CORNER_OFFSET} ${-node.radius * CORNER_OFFSET})`">
          <circle /><text dy="0.36em">?</text>
        </g>
        <g v-if="node.isStale && node.radius >= MIN_BADGE_RADIUS" class="badge doubt" :transform="`translate(${-node.radius * CORNER_OFFSET} ${node.radius * CORNER_OFFSET})`">
          <circle /><text dy="0.36em">≠</text>
        </g>
        <g v-if="node.faultLabels.length > 0" class="badge trouble" :transform="`translate(${placeBadge(node, 'bottom', node.replicaIndex + 1)})`">
          <circle /><text dy="0.36em">!</text>
        </g>
      </g>
    </svg>
    <canvas ref="packetLayer" aria-hidden="true"></canvas>
    <div class="centre numbers" aria-hidden="true">
      <span class="label">tick</span>
      <span class="figure">{{ player.tick.value }}</span>
      <span v-if="displayedRing?.epoch !== undefined" class="sub">epoch {{ displayedRing.epoch }}</span>
      <span class="sub">{{ observerRow >= 0 ? `as ${nameOf(player.selectedNode.value ?? 0)} sees it` : `${nodes.filter((node) => node.nodeState === 'up').length} of ${hosts} up` }}</span>
      <span v-if="state.loss" class="sub trouble">loses {{ state.loss }}</span>
      <span v-if="partitions.length > 0" class="sub trouble">partition</span>
    </div>
  </div><ActionMenu ref="menu" /></div>
</template>

<style scoped>
.difference { fill: none; stroke: var(--brass); stroke-width: 3; }
.leader { stroke: var(--line-strong); stroke-width: 1; }
.island { fill: none; stroke-width: 2; stroke-dasharray: 2 5; stroke-linecap: round; }
.group-0 { stroke: var(--bad); }
.group-1 { stroke: var(--node-0); }
.group-2 { stroke: var(--node-4); }
</style>
