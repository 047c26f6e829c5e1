<script setup lang="ts">
import { computed } from 'vue';
import type { DependencyStep } from '../../check/transactions/anomaly.ts';
import LegibleText from '../style/legible-text.vue';

const props = defineProps<{ steps: readonly DependencyStep[] }>();

const SIDE_PX = 220;
const RING_RADIUS_PX = 74;
const NODE_RADIUS_PX = 21;
/** How far the middle of an arrow is moved outwards. */
const BEND_PX = 26;

const nodes = computed(() => {
  const places = [...new Set(props.steps.flatMap(({ from, to }) => [from, to]))];
  return places.map((place, nth) => {
    const angle = (nth / places.length) * 2 * Math.PI - Math.PI / 2;
    return {
      place,
      x: SIDE_PX / 2 + RING_RADIUS_PX * Math.cos(angle),
      y: SIDE_PX / 2 + RING_RADIUS_PX * Math.sin(angle),
    };
  });
});

/** Curves between the edges of nodes. They bend outwards, so that two arrows between the same nodes do not overlap. */
const arrows = computed(() =>
  props.steps.flatMap(({ from, to, why }) => {
    const [a, b] = [from, to].map((place) => nodes.value.find((node) => node.place === place));
    if (a === undefined || b === undefined) return [];
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const [mx, my] = [(a.x + b.x) / 2 + dy * BEND_PX, (a.y + b.y) / 2 - dx * BEND_PX];
    const edge = (x: number, y: number) => {
      const distance = Math.hypot(mx - x, my - y) || 1;
      return `${x + ((mx - x) / distance) * (NODE_RADIUS_PX + 4)} ${y + ((my - y) / distance) * (NODE_RADIUS_PX + 4)}`;
    };
    return [{ why, path: `M${edge(a.x, a.y)}Q${mx} ${my} ${edge(b.x, b.y)}` }];
  }),
);
</script>

<template>
  <section aria-label="Transactions that depend on each other in a circle" data-cycle>
    <h2>Each came before the next, and so before itself</h2>
    <div class="both">
      <svg :viewBox="`0 0 ${SIDE_PX} ${SIDE_PX}`" aria-hidden="true">
        <defs><marker id="head" viewBox="0 0 8 8" refX="6" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 0L8 4L0 8z" /></marker></defs>
        <path v-for="arrow in arrows" :key="arrow.why" class="arrow" :d="arrow.path" marker-end="url(#head)" />
        <g v-for="node in nodes" :key="node.place" :transform="`translate(${node.x} ${node.y})`"><circle :r="NODE_RADIUS_PX" /><text dy="0.36em">T{{ node.place + 1 }}</text></g>
      </svg>
      <ol class="small"><li v-for="step in steps" :key="step.why"><LegibleText :text="step.why" /></li></ol>
    </div>
  </section>
</template>

<style scoped>
.both { display: flex; flex-wrap: wrap; align-items: center; gap: 1rem; }
svg { width: 200px; }
.arrow { fill: none; stroke: var(--bad); stroke-width: 2.2; }
marker path { fill: var(--bad); }
circle { fill: var(--raised); stroke: var(--line-strong); }
text { text-anchor: middle; fill: var(--ink); font: 600 14px var(--sans); }
ol { flex: 1 1 12rem; margin: 0; padding-left: 1.1rem; display: grid; gap: 0.4rem; overflow-wrap: anywhere; }
</style>
