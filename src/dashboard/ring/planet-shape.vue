<script setup lang="ts">
import { computed } from 'vue';

const props = defineProps<{
  id: number;
  /** The name of the node, if it differs from its number. */
  name?: string;
  radius: number;
  life: string;
  colour: string;
  /** The angle of the node, clockwise from the top. Small nodes are labelled along this direction. */
  angle: number;
  /** How much of the halo is drawn. */
  knows?: number;
}>();

/** Size thresholds: smaller nodes have no space for a label inside, and the smallest have no label at all. */
const MIN_NAMED = 12;
const MIN_BESIDE = 5.5;
/** Longer names are placed below the node. Unit: characters. */
const MAX_WITHIN = 4;
const label = computed(() => props.name ?? `n${props.id}`);

/** Rotates the label radially, but never upside down. */
const ray = computed(() => {
  const degrees = (props.angle * 180) / Math.PI - 90;
  const isLeft = props.angle > Math.PI;
  const away = props.radius + 5;
  return isLeft
    ? { turn: `rotate(${degrees + 180})`, x: -away, anchor: 'end' as const }
    : { turn: `rotate(${degrees})`, x: away, anchor: 'start' as const };
});

/** A short name that does not fit inside goes outside the ring, clear of the neighbours; a long name goes below. */
const beside = computed(() => {
  const away = props.radius + 26;
  return label.value.length > MAX_WITHIN
    ? { x: 0, y: props.radius + 19 }
    : { x: away * Math.sin(props.angle), y: -away * Math.cos(props.angle) };
});

const haloRadius = computed(() => props.radius + (props.radius < MIN_NAMED ? 1.5 : 5));
const halo = computed(() => {
  const length = 2 * Math.PI * haloRadius.value;
  return props.knows === undefined ? undefined : `${length * props.knows} ${length}`;
});
/** Half the size of the cross on a stopped node, and of the bars on a paused one. */
const [far, near] = [computed(() => props.radius * 0.5), computed(() => props.radius * 0.25)];
</script>

<template>
  <circle :r="haloRadius" class="halo" :stroke-dasharray="halo" transform="rotate(-90)" />
  <circle :r="radius" class="disc" :style="{ '--own': colour }" />
  <path v-if="life === 'crashed'" class="cross" :d="`M${-far} ${-far}L${far} ${far}M${far} ${-far}L${-far} ${far}`" />
  <path v-else-if="life === 'paused'" class="cross" :d="`M${-near} ${-far}V${far}M${near} ${-far}V${far}`" />
  <text v-if="radius >= MIN_NAMED && life !== 'crashed' && life !== 'paused' && label.length <= MAX_WITHIN" class="name" dy="0.36em">{{ label }}</text>
  <text v-else-if="radius < MIN_NAMED && radius >= MIN_BESIDE" class="name ray" dy="0.34em" :transform="ray.turn" :x="ray.x" :style="{ textAnchor: ray.anchor }">{{ label }}</text>
  <text v-else-if="radius >= MIN_NAMED" class="name beside" dy="0.36em" :x="beside.x" :y="beside.y">{{ label }}</text>
</template>
