<script setup lang="ts">
// The steps in order: a few lanes side by side, or the whole run. Only the rows in sight are rendered.

import { useVirtualizer } from '@tanstack/vue-virtual';
import { computed, onMounted, ref, watch } from 'vue';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import LegibleText from '../../../web/style/legible-text.vue';
import { useRedraw } from '../../../web/style/use-canvas.ts';
import type { Step } from '../../services/explain/traffic/steps.ts';
import LaneName from './lane-name.vue';
import { useServicesView } from './services-view.ts';
import StepCell from './step-cell.vue';

const ROW_HEIGHT_PX = 26;
const MIN_COLUMN_PX = 230;

const view = useServicesView();
const { rows, lanes, selected, isSideBySide } = view;
const root = ref<HTMLElement>();
const scroller = ref<HTMLElement>();
const size = useRedraw(root, () => {});
/** `indented` stands in for columns where they do not fit. */
const layout = computed(() => {
  if (!isSideBySide.value) return 'whole';
  return size.value.width >= (lanes.value.length + 0.25) * MIN_COLUMN_PX ? 'columns' : 'indented';
});
const virtualizer = useVirtualizer(
  computed(() => {
    const current = rows.value;
    return {
      count: current.length,
      getScrollElement: () => scroller.value ?? null,
      getItemKey: (index: number) => `${current[index]?.step.id} ${current[index]?.foldedCount}`,
      estimateSize: () => ROW_HEIGHT_PX,
      overscan: 12,
    };
  }),
);
const visibleRows = computed(() =>
  virtualizer.value.getVirtualItems().flatMap(({ key, index, start }) => {
    const row = rows.value[index];
    return row ? [{ ...row, key: `${key}`, index, start }] : [];
  }),
);
const activeId = computed(() =>
  visibleRows.value.some(({ step }) => step === selected.value) ? `step-${selected.value?.id}` : undefined,
);

function measure(element: unknown): void {
  if (element instanceof Element) virtualizer.value.measureElement(element);
}

function getLaneStyle({ lane }: Step) {
  const shown = view.findShownLane(lane);
  return shown && { '--lane': `var(--${shown.color})`, '--column': lanes.value.indexOf(shown) };
}

function scrollTo(step: Step | undefined, align: 'auto' | 'center' | 'start'): void {
  const index = findPartitionPoint(
    rows.value.length,
    (at) => (rows.value[at]?.step.id ?? 0) < (step?.id ?? 0),
  );
  if (rows.value.length > 0)
    virtualizer.value.scrollToIndex(Math.min(index, rows.value.length - 1), { align });
}

/** At the failure, the clash must be in sight, even if the failure then is not. */
function scrollToStart(): void {
  if (view.query.value !== '') return scrollTo(undefined, 'start');
  const firstClash = isSideBySide.value ? rows.value.findIndex(({ step }) => step.isClash) : -1;
  if (selected.value === view.failure && firstClash !== -1)
    scrollTo(rows.value[firstClash - 2]?.step, 'start');
  else scrollTo(selected.value, 'center');
}

watch([layout, lanes, view.query], () => requestAnimationFrame(scrollToStart), { flush: 'post' });
watch(selected, (step) => scrollTo(step, 'auto'), { flush: 'post' });
onMounted(() => requestAnimationFrame(scrollToStart));
defineExpose({ focus: () => scroller.value?.focus() });
</script>

<template>
  <div ref="root" class="steps small" :class="layout" :style="{ '--columns': lanes.length }" :data-layout="layout">
    <div class="row head">
      <span class="time">ms</span>
      <span v-if="layout === 'whole'" class="muted" role="status">{{ rows.length.toLocaleString('en') }} of
        {{ view.steps.length.toLocaleString('en') }} steps</span>
      <div v-else class="titles">
        <LaneName v-for="{ lane } in lanes" :id="lane.id" :key="lane.id" data-lane />
      </div>
    </div>
    <div
      ref="scroller" class="scroller" tabindex="0" role="listbox" aria-label="Steps in order"
      :aria-activedescendant="activeId"
    >
      <div :style="{ height: `${virtualizer.getTotalSize()}px` }" class="rows" role="presentation">
        <div
          v-for="{ step, foldedCount, key, index, start } in visibleRows"
          :id="`step-${step.id}`" :key="key" :ref="measure"
          class="row" :class="{ 'in-lane': !foldedCount && view.findShownLane(step.lane) }"
          role="option" :aria-selected="step === selected" :aria-posinset="index + 1" :aria-setsize="rows.length"
          :style="{ transform: `translateY(${start}px)`, ...getLaneStyle(step) }"
          :data-index="index" :data-step="foldedCount ? 'folded' : step.kind"
          :data-clash="step.isClash ? view.findShownLane(step.lane)?.letter ?? '' : undefined"
          @click="view.select(step)"
        >
          <span class="time numbers">{{ step.at.tick }}</span>
          <span v-if="foldedCount" class="fold muted">⋯ {{ foldedCount.toLocaleString('en') }} more steps</span>
          <template v-else>
            <span class="who" :class="{ 'visually-hidden': layout === 'columns' }">
              <LaneName v-if="step.lane !== undefined" :id="step.lane" :is-letter-only="layout === 'indented'" />
              <LegibleText v-else-if="layout === 'whole'" :text="step.host" />
            </span>
            <StepCell :step="step" />
          </template>
        </div>
      </div>
    </div>
  </div>
</template>

<style scoped>
.steps { display: flex; flex-direction: column; min-height: 0; flex: 1; }
.scroller { flex: 1; overflow-y: auto; scrollbar-gutter: stable; outline-offset: -2px; }
.rows { position: relative; }
.row { display: grid; grid-template-columns: 3.6rem auto minmax(0, 1fr); align-items: baseline; }
.rows .row { position: absolute; inset: 0 0 auto; cursor: pointer; }
.rows .row:hover, .row[aria-selected="true"] { background: var(--raised); }
.row[aria-selected="true"] { box-shadow: inset 0 0 0 1px var(--accent); }
.time { padding-right: 0.7rem; text-align: right; color: var(--muted); }
.head { padding: 0.35rem 0; border-bottom: 1px solid var(--line); overflow: hidden; scrollbar-gutter: stable; flex: none; }
.head > :last-child, .fold { grid-column: 2 / -1; }
.fold { padding: 2px 0.7rem; }
.titles { display: grid; gap: 0.15rem 0; font-weight: 600; }
.who { display: flex; min-width: 0; padding-right: 0.4rem; color: var(--muted); }

.columns .row { grid-template-columns: 3.6rem repeat(var(--columns), minmax(0, 1fr)); }
.columns .titles { grid-template-columns: subgrid; }
.columns .cell { grid-column: 2 / -1; }
.columns .in-lane .cell { grid-column: calc(var(--column) + 2); }
.indented .in-lane .who { padding-left: calc(var(--column) * 1.1rem); }
.whole .row { grid-template-columns: 3.6rem min(13rem, 28%) minmax(0, 1fr); }
</style>
