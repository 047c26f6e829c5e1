<script setup lang="ts">
// A small round badge with one character, drawn next to a node on the ring. `ring.css` sets its size, and its
// color by the class that the parent passes.

import type { Point } from './layout.ts';

defineProps<{
  /** The position relative to the center of the node. */
  offset: Point;
  text: string;
}>();
</script>

<template>
  <g class="badge" :transform="`translate(${offset})`">
    <circle />
    <text dy="0.36em">{{ text }}</text>
  </g>
</template>
