<script setup lang="ts">
// The SVG shape of one node on the ring, drawn around the origin: a disc, a halo that shows how many other
// nodes know it, a symbol if it is crashed or paused, and its name.

import { computed } from 'vue';
import type { DrawnNode } from './drawn-node.ts';

const props = defineProps<{ node: DrawnNode }>();

/** Size thresholds: smaller nodes have no space for a label inside, and the smallest have no label at all. */
const MIN_INNER_LABEL_RADIUS = 12;
const MIN_LABEL_RADIUS = 5.5;
/** Names with more characters than this are placed below the node. */
const MAX_INNER_LABEL_LENGTH = 4;
/** Distances from the edge of the disc, in SVG units. */
const LABEL_GAP = { radial: 5, outside: 26, below: 19 };
const HALO_GAP = { small: 1.5, large: 5 };

const isLarge = computed(() => props.node.radius >= MIN_INNER_LABEL_RADIUS);

/** The placement of a small node's label: rotated radially, but never upside down. */
const radialLabel = computed(() => {
  const degrees = (props.node.angle * 180) / Math.PI - 90;
  const isLeft = props.node.angle > Math.PI;
  const distance = props.node.radius + LABEL_GAP.radial;
  return isLeft
    ? { transform: `rotate(${degrees + 180})`, x: -distance, anchor: 'end' as const }
    : { transform: `rotate(${degrees})`, x: distance, anchor: 'start' as const };
});

/** Outside the disc, a short name goes beyond the ring, clear of the neighbors; a long name goes below. */
const outerLabel = computed(() => {
  const distance = props.node.radius + LABEL_GAP.outside;
  return props.node.name.length > MAX_INNER_LABEL_LENGTH
    ? { x: 0, y: props.node.radius + LABEL_GAP.below }
    : { x: distance * Math.sin(props.node.angle), y: -distance * Math.cos(props.node.angle) };
});

const haloRadius = computed(() => props.node.radius + (isLarge.value ? HALO_GAP.large : HALO_GAP.small));
/** A single dash that covers `knownFraction` of the halo. */
const haloDashArray = computed(() => {
  const circumference = 2 * Math.PI * haloRadius.value;
  return props.node.knownFraction === undefined
    ? undefined
    : `${circumference * props.node.knownFraction} ${circumference}`;
});

/** The SVG path of a crashed node's cross or a paused node's two bars; undefined in other states. */
const symbolPath = computed(() => {
  const [half, quarter] = [props.node.radius / 2, props.node.radius / 4];
  if (props.node.nodeState === 'crashed')
    return `M${-half} ${-half}L${half} ${half}M${half} ${-half}L${-half} ${half}`;
  if (props.node.nodeState === 'paused') return `M${-quarter} ${-half}V${half}M${quarter} ${-half}V${half}`;
  return undefined;
});
const fitsLabelInside = computed(
  () => isLarge.value && symbolPath.value === undefined && props.node.name.length <= MAX_INNER_LABEL_LENGTH,
);
</script>

<template>
  <circle :r="haloRadius" class="halo" :stroke-dasharray="haloDashArray" transform="rotate(-90)" />
  <circle :r="node.radius" class="disc" :style="{ '--own': node.color }" />
  <path v-if="symbolPath" class="cross" :d="symbolPath" />
  <text v-if="fitsLabelInside" class="name" dy="0.36em">{{ node.name }}</text>
  <text v-else-if="isLarge" class="name beside" dy="0.36em" :x="outerLabel.x" :y="outerLabel.y">
    {{ node.name }}
  </text>
  <text
    v-else-if="node.radius >= MIN_LABEL_RADIUS"
    class="name ray" dy="0.34em" :transform="radialLabel.transform" :x="radialLabel.x"
    :style="{ textAnchor: radialLabel.anchor }"
  >
    {{ node.name }}
  </text>
</template>
