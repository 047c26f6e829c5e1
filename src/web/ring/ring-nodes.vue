<script setup lang="ts" generic="Node extends DrawnNode">
// The nodes in the SVG of a ring, with their badges, for the player and the live cluster page. `ring.css`
// styles them. Activating a node emits `openMenu` with the place for its context menu. The slot
// draws behind each node.

import { type DrawnNode, listBadges } from './drawn-node.ts';
import NodeShape from './node-shape.vue';

defineProps<{ nodes: readonly Node[] }>();
const emit = defineEmits<{ openMenu: [node: Node, anchor: { x: number; y: number }] }>();

function openMenu(node: Node, event: Event) {
  const { right, top } = (event.currentTarget as Element).getBoundingClientRect();
  emit('openMenu', node, { x: right, y: top });
}
</script>

<template>
  <g v-for="node in nodes" :key="node.id">
    <title>{{ node.description }}</title>
    <g
      class="node" :class="[node.nodeState, node.classes]" :transform="`translate(${node.x} ${node.y})`"
      role="button" tabindex="0" aria-haspopup="menu" :aria-label="node.description" :data-node="node.id"
      @click.stop="openMenu(node, $event)" @keydown.enter.space.prevent.stop="openMenu(node, $event)"
    >
      <slot :node="node"></slot>
      <NodeShape :node="node" />
    </g>
  </g>
  <!-- Badges come after all nodes, so that no neighbor covers them. -->
  <g
    v-for="node in nodes" :key="`badges ${node.id}`"
    class="badges" aria-hidden="true" :transform="`translate(${node.x} ${node.y})`"
  >
    <g
      v-for="{ text, style, offset: [x, y] } in listBadges(node)" :key="text"
      class="badge" :class="style" :transform="`translate(${x} ${y})`"
    >
      <circle />
      <text dy="0.36em">{{ text }}</text>
    </g>
  </g>
</template>
