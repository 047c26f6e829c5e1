<script setup lang="ts">
// Draws a dependency cycle between transactions, which proves an isolation anomaly, as a circular graph next
// to the reason for each edge.

import { computed } from 'vue';
import type { DependencyStep } from '../../check/models/object-model.ts';
import LegibleText from '../style/legible-text.vue';

const props = defineProps<{ steps: readonly DependencyStep[] }>();

const SIDE_PX = 220;
const RING_RADIUS_PX = 74;
const NODE_RADIUS_PX = 21;
/** How far an arrow's control point is offset from the straight line. */
const BEND_PX = 26;
/** Arrows start and end this far from the center of a node, just outside its circle. */
const ARROW_INSET_PX = NODE_RADIUS_PX + 4;

/** The transactions, spaced evenly around a circle, clockwise from the top. */
const nodes = computed(() => {
  const transactions = [...new Set(props.steps.flatMap(({ from, to }) => [from, to]))];
  return transactions.map((transaction, index) => {
    const angle = (index / transactions.length) * 2 * Math.PI - Math.PI / 2;
    return {
      transaction,
      x: SIDE_PX / 2 + RING_RADIUS_PX * Math.cos(angle),
      y: SIDE_PX / 2 + RING_RADIUS_PX * Math.sin(angle),
    };
  });
});

/** One arrow per dependency. It is curved, so that two opposite arrows do not overlap. */
const arrows = computed(() =>
  props.steps.flatMap(({ from, to, why }) => {
    const [source, target] = [from, to].map((transaction) =>
      nodes.value.find((node) => node.transaction === transaction),
    );
    if (source === undefined || target === undefined) return [];
    const length = Math.hypot(target.x - source.x, target.y - source.y) || 1;
    const [dx, dy] = [(target.x - source.x) / length, (target.y - source.y) / length];
    // Offset the midpoint at a right angle to the line.
    const [controlX, controlY] = [
      (source.x + target.x) / 2 + dy * BEND_PX,
      (source.y + target.y) / 2 - dx * BEND_PX,
    ];
    // Each end of the arrow is inset toward the control point.
    const [start, end] = [source, target].map(({ x, y }) => {
      const fraction = ARROW_INSET_PX / (Math.hypot(controlX - x, controlY - y) || 1);
      return `${x + (controlX - x) * fraction} ${y + (controlY - y) * fraction}`;
    });
    return [{ why, path: `M${start}Q${controlX} ${controlY} ${end}` }];
  }),
);
</script>

<template>
  <section aria-label="Transactions that depend on each other in a circle" data-cycle>
    <h2>Each came before the next, and so before itself</h2>
    <div class="both">
      <svg :viewBox="`0 0 ${SIDE_PX} ${SIDE_PX}`" aria-hidden="true">
        <defs>
          <marker
            id="head" viewBox="0 0 8 8" refX="6" refY="4" markerWidth="7" markerHeight="7"
            orient="auto"
          >
            <path d="M0 0L8 4L0 8z" />
          </marker>
        </defs>
        <path
          v-for="arrow in arrows" :key="arrow.why"
          class="arrow" :d="arrow.path" marker-end="url(#head)"
        />
        <g v-for="node in nodes" :key="node.transaction" :transform="`translate(${node.x} ${node.y})`">
          <circle :r="NODE_RADIUS_PX" />
          <text dy="0.36em">T{{ node.transaction + 1 }}</text>
        </g>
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
ol {
  flex: 1 1 12rem;
  margin: 0;
  padding-left: 1.1rem;
  display: grid;
  gap: 0.4rem;
  overflow-wrap: anywhere;
}
</style>
