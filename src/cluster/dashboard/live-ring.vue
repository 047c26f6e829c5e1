<script setup lang="ts">
// The ring of a live cluster: a canvas with the colored arcs, under an SVG with the nodes and the selected
// key's replicas. Clicking a node opens a menu to inspect, pause, kill or remove it.

import { computed, ref, watch } from 'vue';
import ActionMenu from '../../web/controls/action-menu.vue';
import type { MenuAction } from '../../web/controls/menu-action.ts';
import { type Arcs, paintArcs } from '../../web/ring/arc-painter.ts';
import { CENTER, ORBIT_RADIUS, placeNodes, SIDE } from '../../web/ring/layout.ts';
import { formatReplicaRole } from '../../web/ring/placement.ts';
import ReplicaLinks from '../../web/ring/replica-links.vue';
import RingNodes from '../../web/ring/ring-nodes.vue';
import { useRingCanvas } from '../../web/ring/use-ring-canvas.ts';
import { makeLegible } from '../../web/style/legible.ts';
import { hostColorName, Palette } from '../../web/style/palette.ts';
import '../../web/ring/ring.css';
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
  select: [nodeId: number];
  remove: [node: number];
  signal: [action: 'pause' | 'continue' | 'kill', node: number];
}>();

/** Maps live node states to the simulator's, which the shared node shape and CSS expect. */
const SIMULATED_STATES = {
  up: 'up',
  paused: 'paused',
  silent: 'paused',
  gone: 'crashed',
  recovering: 'waiting',
  starting: 'waiting',
} as const;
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

/** Returns the selected node's opinion of a node; with no selection, `suspected` if any node suspects it. */
function opinionOf({ node, suspectedBy }: NodeCard): 'alive' | 'suspected' | 'down' | 'unknown' {
  if (selectedCard.value === undefined) return suspectedBy.length > 0 ? 'suspected' : 'alive';
  return (
    selectedCard.value.reportedStatus?.members.find((member) => member.node_id === node)?.status ?? 'unknown'
  );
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
  return placeNodes(ids, 'evenly').flatMap((placedNode) => {
    const { id } = placedNode;
    const card = props.cards.find(({ node }) => node === id);
    if (card === undefined) return [];
    const replicaIndex = props.replicas.indexOf(id);
    const opinion = opinionOf(card);
    return {
      ...placedNode,
      card,
      name: `n${id}`,
      description: describeNode(card, replicaIndex),
      nodeState: SIMULATED_STATES[card.nodeState],
      color: `var(--${hostColorName(id)})`,
      classes: { [opinion]: true, selected: props.selectedNode === id },
      replicaIndex,
      warnings: { isSuspected: opinion === 'suspected', hasOtherRing: card.isBehind },
    };
  });
});

const { screenPixelSize, repaint } = useRingCanvas(arcLayer, (ctx) => {
  paintArcs(ctx, props.arcs, (owner) => palette.getColor(hostColorName(owner)), props.selectedNode);
});
watch([() => props.arcs, () => props.selectedNode], repaint);

const menu = ref<InstanceType<typeof ActionMenu>>();

/** Returns a node's context menu, which has the same actions as its card. */
function listActions(id: number, { nodeState, ringRole }: NodeCard): readonly MenuAction[] {
  const actions: MenuAction[] = [
    {
      label: props.selectedNode === id ? 'See the whole cluster' : `See the ring and the keys of n${id}`,
      onSelect: () => emit('select', id),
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
</script>

<template>
  <div class="ring" :style="{ '--pixel': screenPixelSize }">
    <canvas ref="arcLayer" aria-hidden="true"></canvas>
    <svg :viewBox="`0 0 ${SIDE} ${SIDE}`" role="group" aria-label="The ring">
      <circle class="guide" :cx="CENTER" :cy="CENTER" :r="ORBIT_RADIUS" />
      <ReplicaLinks v-if="selectedKey !== ''" :selected-key="selectedKey" :nodes="nodes" />
      <RingNodes
        :nodes="nodes"
        @open-menu="({ id, card }, anchor) => menu?.open(anchor, `n${id}, ${card.nodeState}`, listActions(id, card))"
      />
    </svg>
    <div class="centre numbers" aria-hidden="true">
      <span class="label">{{ selectedNode === undefined ? 'nodes up' : 'as seen by' }}</span>
      <span class="figure">
        {{ selectedNode === undefined ? `${upCount}/${cards.length}` : `n${selectedNode}` }}
      </span>
      <span class="sub">ring epoch {{ epoch || '–' }}</span>
      <span v-if="isChanging" class="sub warning">the ring is changing</span>
    </div>
    <ActionMenu ref="menu" />
  </div>
</template>
