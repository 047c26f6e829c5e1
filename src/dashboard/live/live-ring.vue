<script setup lang="ts">
// The ring of a live cluster: a canvas with the colored arcs, under an SVG with the nodes and the selected
// key's replicas. Clicking a node opens a menu to inspect, pause, kill or remove it.

import { computed, ref, watch } from 'vue';
import type { Key } from '../../core/ids.ts';
import { keyPosition } from '../../core/ring/position.ts';
import type { MenuAction } from '../ring/actions.ts';
import type { Arcs } from '../ring/arc-painter.ts';
import { paintArcs } from '../ring/arc-painter.ts';
import {
  CENTER,
  KEY_MARKER_RADIUS,
  ORBIT_RADIUS,
  placeBadge,
  placeLeftBadge,
  placeNodes,
  pointAt,
  positionToAngle,
  SIDE,
} from '../ring/layout.ts';
import NodeBadge from '../ring/node-badge.vue';
import NodeShape from '../ring/node-shape.vue';
import { formatReplicaRole } from '../ring/placement.ts';
import ReplicaLinks from '../ring/replica-links.vue';
import { useRingCanvas } from '../ring/use-ring-canvas.ts';
import ActionMenu from '../shell/action-menu.vue';
import { makeLegible } from '../style/legible.ts';
import { nodeColor, Palette } from '../style/palette.ts';
import '../ring/ring.css';
import type { NodeCard } from './card.ts';

const props = defineProps<{
  cards: readonly NodeCard[];
  arcs: Arcs;
  /** Whether a ring change is pending. */
  isChanging: boolean;
  selectedKey: string;
  replicas: readonly number[];
  /** The node whose view of the cluster is shown; undefined shows the actual state. */
  selectedNode: number | undefined;
}>();
const emit = defineEmits<{
  choose: [node: number];
  remove: [node: number];
  signal: [action: 'pause' | 'continue' | 'kill', node: number];
}>();

/** Any token count above 1 makes `placeNodes` space the nodes evenly. */
const MANY_TOKENS = 2;
/** Maps live node states to the simulator's, which the shared node shape and CSS expect. */
const SIMULATED_STATES = { up: 'up', paused: 'paused', gone: 'crashed', starting: 'waiting' } as const;
const palette = new Palette();
const arcLayer = ref<HTMLCanvasElement>();

const selectedCard = computed(() =>
  props.cards.find(({ node }) => node === props.selectedNode && node !== undefined),
);
/** The selected node's epoch, or else the newest one that any node reports; 0 if there is none. */
const epoch = computed(() => {
  const epochs = props.cards.flatMap(({ reportedStatus }) => reportedStatus?.epoch?.number ?? []);
  return selectedCard.value === undefined
    ? Math.max(0, ...epochs)
    : (selectedCard.value.reportedStatus?.epoch?.number ?? 0);
});
const upCount = computed(() => props.cards.filter(({ nodeState }) => nodeState === 'up').length);

/**
 * Returns the selected node's opinion of a node. With no selection, a node is suspected if any other node
 * suspects it.
 */
function opinionOf({ node, suspectedBy }: NodeCard): 'alive' | 'suspected' | 'down' | 'unknown' {
  const members = selectedCard.value?.reportedStatus?.members;
  if (members === undefined) return suspectedBy.length > 0 ? 'suspected' : 'alive';
  return members.find((member) => member.node_id === node)?.status ?? 'unknown';
}

/** Builds a node's tooltip and text alternative. */
function describeNode(card: NodeCard, replicaIndex: number): string {
  const { node, nodeState, ringRole = 'owner', isBehind } = card;
  const parts = [`n${node}`, nodeState];
  if (ringRole !== 'owner') parts.push(ringRole);
  const opinion = opinionOf(card);
  if (opinion !== 'alive') parts.push(opinion);
  if (isBehind) parts.push('sees an older ring');
  if (replicaIndex >= 0) parts.push(`${formatReplicaRole(replicaIndex)} of ${props.selectedKey}`);
  return makeLegible(parts.join(', '));
}

const nodes = computed(() => {
  const ids = props.cards.flatMap(({ node }) => node ?? []).sort((a, b) => a - b);
  return placeNodes(ids, MANY_TOKENS).flatMap((placedNode) => {
    const card = props.cards.find(({ node }) => node === placedNode.id);
    if (card === undefined) return [];
    const replicaIndex = props.replicas.indexOf(placedNode.id);
    return {
      ...placedNode,
      card,
      replicaIndex,
      nodeState: SIMULATED_STATES[card.nodeState],
      opinion: opinionOf(card),
      color: `var(--${nodeColor(placedNode.id)})`,
      label: describeNode(card, replicaIndex),
    };
  });
});
const keyMarker = computed(() =>
  props.selectedKey === ''
    ? undefined
    : pointAt(positionToAngle(keyPosition(props.selectedKey as Key)), KEY_MARKER_RADIUS),
);

const { pixel, repaint } = useRingCanvas(arcLayer, (ctx) => {
  paintArcs(ctx, props.arcs, (owner) => palette.of(nodeColor(owner)), props.selectedNode);
});
watch([() => props.arcs, () => props.selectedNode], repaint);

const menu = ref<InstanceType<typeof ActionMenu>>();

/** Returns a node's context menu, which has the same actions as its card. */
function listActions(id: number, { nodeState, ringRole }: NodeCard): readonly MenuAction[] {
  const actions: MenuAction[] = [
    {
      label: props.selectedNode === id ? 'See the whole cluster' : `See the ring and the keys of n${id}`,
      onSelect: () => emit('choose', id),
    },
  ];
  if (nodeState === 'paused')
    actions.push({ label: 'Continue', onSelect: () => emit('signal', 'continue', id) });
  if (nodeState === 'up')
    actions.push({ label: 'Pause', isDestructive: true, onSelect: () => emit('signal', 'pause', id) });
  if (nodeState !== 'gone')
    actions.push({ label: 'Kill …', isDestructive: true, onSelect: () => emit('signal', 'kill', id) });
  if (ringRole !== 'leaving')
    actions.push({ label: 'Remove …', isDestructive: true, onSelect: () => emit('remove', id) });
  return actions;
}

function openMenu({ id, card }: { readonly id: number; readonly card: NodeCard }, event: Event) {
  const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
  void menu.value?.open({ x: right + 4, y: top }, `n${id}, ${card.nodeState}`, listActions(id, card));
}
</script>

<template>
  <div class="ring" :style="{ '--pixel': pixel }">
    <canvas ref="arcLayer" aria-hidden="true"></canvas>
    <svg :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group" aria-label="The ring">
      <circle class="groove" :cx="CENTER" :cy="CENTER" :r="ORBIT_RADIUS" />
      <ReplicaLinks v-if="keyMarker" :key-marker="keyMarker" :nodes="nodes" />
      <g v-for="node in nodes" :key="node.id">
        <title>{{ node.label }}</title>
        <g
          class="node" :class="[node.nodeState, node.opinion, { chosen: selectedNode === node.id }]"
          :transform="`translate(${node.x} ${node.y})`" role="button" tabindex="0"
          aria-haspopup="menu" :aria-label="node.label" :data-node="node.id"
          @click="openMenu(node, $event)" @keydown.enter.prevent="openMenu(node, $event)"
          @keydown.space.prevent="openMenu(node, $event)"
        >
          <NodeShape
            :id="node.id" :angle="node.angle" :radius="node.radius" :node-state="node.nodeState"
            :color="node.color"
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
          v-if="node.opinion === 'suspected'"
          class="doubt" :offset="placeLeftBadge(node, 'top')" text="?"
        />
        <NodeBadge
          v-if="node.card.isBehind"
          class="doubt" :offset="placeLeftBadge(node, 'bottom')" text="≠"
        />
      </g>
    </svg>
    <div class="centre numbers" aria-hidden="true">
      <span class="label">{{ selectedNode === undefined ? 'nodes up' : 'as seen by' }}</span>
      <span class="figure">
        {{ selectedNode === undefined ? `${upCount}/${cards.length}` : `n${selectedNode}` }}
      </span>
      <span class="sub">ring epoch {{ epoch || '–' }}</span>
      <span v-if="isChanging" class="sub doubt">the ring is changing</span>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>
