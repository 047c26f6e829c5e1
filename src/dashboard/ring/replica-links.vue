<script setup lang="ts">
// Marks the selected key on the ring with a star, and draws a line from there to each of its replicas.

import { computed } from 'vue';
import type { PlacedNode, Point } from './layout.ts';
import { drawBentLine } from './layout.ts';

const props = defineProps<{
  /** The key's position in the drawing. */
  keyMarker: Point;
  /** All nodes. `replicaIndex` is 0 for the key's primary, and -1 for a node that is no replica. */
  nodes: readonly (PlacedNode & { readonly replicaIndex: number })[];
}>();

/** A four-pointed star around the origin. */
const STAR_PATH = 'M0-8L2.2-2.2 8 0 2.2 2.2 0 8-2.2 2.2-8 0-2.2-2.2Z';

const replicas = computed(() => props.nodes.filter(({ replicaIndex }) => replicaIndex >= 0));
</script>

<template>
  <path
    v-for="{ id, x, y, replicaIndex } in replicas" :key="id"
    :d="drawBentLine(keyMarker, [x, y])" class="link" :class="`place-${replicaIndex}`"
  />
  <g :transform="`translate(${keyMarker})`" class="star"><path :d="STAR_PATH" /></g>
</template>
