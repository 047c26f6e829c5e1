<script setup lang="ts">
// The SVG shape of one node on the ring, drawn around the origin: a disc, a halo that shows how many other
// nodes know it, a symbol if it is crashed or paused, and its name.

import { computed } from 'vue';

const props = defineProps<{
  id: number;
  /** The display name; by default `n` followed by the ID. */
  name?: string;
  radius: number;
  nodeState: string;
  color: string;
  /** The angle of the node, clockwise from the top. Small nodes are labelled along this direction. */
  angle: number;
  /** The fraction of the other nodes that know this node. The halo is drawn that far around. */
  knownFraction?: number;
}>();

/** Size thresholds: smaller nodes have no space for a label inside, and the smallest have no label at all. */
const MIN_INNER_LABEL_RADIUS = 12;
const MIN_LABEL_RADIUS = 5.5;
/** Names with more characters than this are placed below the node. */
const MAX_INNER_LABEL_LENGTH = 4;
/** Distances from the edge of the disc, in SVG units. */
const LABEL_GAP = { radial: 5, outside: 26, below: 19 };
const HALO_GAP = { small: 1.5, large: 5 };

const isLarge = computed(() => props.radius >= MIN_INNER_LABEL_RADIUS);
const label = computed(() => props.name ?? `n${props.id}`);

/** The placement of a small node's label: rotated radially, but never upside down. */
const radialLabel = computed(() => {
  const degrees = (props.angle * 180) / Math.PI - 90;
  const isLeft = props.angle > Math.PI;
  const distance = props.radius + LABEL_GAP.radial;
  return isLeft
    ? { transform: `rotate(${degrees + 180})`, x: -distance, anchor: 'end' as const }
    : { transform: `rotate(${degrees})`, x: distance, anchor: 'start' as const };
});

/**
 * The placement of a label outside the disc. A short name goes outside the ring, clear of the neighbors; a
 * long name goes below.
 */
const outerLabel = computed(() => {
  const distance = props.radius + LABEL_GAP.outside;
  return label.value.length > MAX_INNER_LABEL_LENGTH
    ? { x: 0, y: props.radius + LABEL_GAP.below }
    : { x: distance * Math.sin(props.angle), y: -distance * Math.cos(props.angle) };
});

const haloRadius = computed(() => props.radius + (isLarge.value ? HALO_GAP.large : HALO_GAP.small));
/** A single dash that covers `knownFraction` of the halo. */
const haloDashArray = computed(() => {
  const circumference = 2 * Math.PI * haloRadius.value;
  return props.knownFraction === undefined
    ? undefined
    : `${circumference * props.knownFraction} ${circumference}`;
});

/** The SVG path of a crashed node's cross or a paused node's two bars; undefined in other states. */
const symbolPath = computed(() => {
  const [half, quarter] = [props.radius / 2, props.radius / 4];
  if (props.nodeState === 'crashed')
    return `M${-half} ${-half}L${half} ${half}M${half} ${-half}L${-half} ${half}`;
  if (props.nodeState === 'paused') return `M${-quarter} ${-half}V${half}M${quarter} ${-half}V${half}`;
  return undefined;
});
const fitsLabelInside = computed(
  () => isLarge.value && symbolPath.value === undefined && label.value.length <= MAX_INNER_LABEL_LENGTH,
);
</script>

<template>
  <circle :r="haloRadius" class="halo" :stroke-dasharray="haloDashArray" transform="rotate(-90)" />
  <circle :r="radius" class="disc" :style="{ '--own': color }" />
  <path v-if="symbolPath" class="cross" :d="symbolPath" />
  <text v-if="fitsLabelInside" class="name" dy="0.36em">{{ label }}</text>
  <text v-else-if="isLarge" class="name beside" dy="0.36em" :x="outerLabel.x" :y="outerLabel.y">
    {{ label }}
  </text>
  <text
    v-else-if="radius >= MIN_LABEL_RADIUS"
    class="name ray" dy="0.34em" :transform="radialLabel.transform" :x="radialLabel.x"
    :style="{ textAnchor: radialLabel.anchor }"
  >
    {{ label }}
  </text>
</template>
