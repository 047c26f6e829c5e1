<script setup lang="ts">
// Marks the selected key on the ring with a star, and draws a line from there to each of its replicas.
// `ring.css` makes the lines to the first replicas thicker.

import { computed } from 'vue';
import type { Key } from '../../base/model/ids.ts';
import { keyPosition } from '../../store/node/core/ring/position.ts';
import type { DrawnNode } from './drawn-node.ts';
import { BAND_RADIUS, createBentLinePath, pointAt, positionToAngle } from './layout.ts';

const props = defineProps<{ selectedKey: string; nodes: readonly DrawnNode[] }>();

/** The star lies just inside the hash ring. */
const STAR_DISTANCE = BAND_RADIUS - 14;
/** A four-pointed star around the origin. */
const STAR_PATH = 'M0-8L2.2-2.2 8 0 2.2 2.2 0 8-2.2 2.2-8 0-2.2-2.2Z';

const starPoint = computed(() =>
  pointAt(positionToAngle(keyPosition(props.selectedKey as Key)), STAR_DISTANCE),
);
const replicas = computed(() => props.nodes.filter(({ replicaIndex }) => replicaIndex >= 0));
</script>

<template>
  <path
    v-for="{ id, x, y, replicaIndex } in replicas" :key="id"
    :d="createBentLinePath(starPoint, [x, y])" class="link" :class="`replica-${replicaIndex}`"
  />
  <g :transform="`translate(${starPoint[0]} ${starPoint[1]})`" class="star"><path :d="STAR_PATH" /></g>
</template>
