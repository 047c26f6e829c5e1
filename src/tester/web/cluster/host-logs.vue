<script setup lang="ts">
// The lines that the hosts have printed around the selected moment.

import { useVirtualizer } from '@tanstack/vue-virtual';
import { computed, onMounted, ref, watch } from 'vue';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import LegibleText from '../../../web/style/legible-text.vue';
import type { ClusterRun } from '../../services/recording/cluster-run.ts';

const LINE_HEIGHT = 19;

const props = defineProps<{ cluster: ClusterRun; moment: number }>();

const host = ref(0);
const query = ref('');
const lines = computed(() => {
  const wanted = query.value.toLowerCase();
  return props.cluster.logs.filter(
    (line) => [0, line.host].includes(host.value) && line.text.toLowerCase().includes(wanted),
  );
});
const current = computed(() =>
  findPartitionPoint(lines.value.length - 1, (index) => (lines.value[index]?.tick ?? 0) < props.moment),
);

const scroller = ref<HTMLElement | null>(null);
const virtualizer = useVirtualizer(
  computed(() => ({
    count: lines.value.length,
    getScrollElement: () => scroller.value,
    estimateSize: () => LINE_HEIGHT,
    overscan: 10,
  })),
);
const rows = computed(() =>
  virtualizer.value.getVirtualItems().flatMap(({ index, start }) => {
    const line = lines.value[index];
    return line === undefined ? [] : [{ ...line, index, start }];
  }),
);

function scrollToMoment(): void {
  scroller.value?.scrollTo({ top: current.value * LINE_HEIGHT - scroller.value.clientHeight / 3 });
}
// The virtualizer scrolls to its start when it first gets its element.
onMounted(() => requestAnimationFrame(scrollToMoment));
watch([lines, () => props.moment], scrollToMoment, { flush: 'post' });
</script>

<template>
  <div class="toolbar small">
    <select v-model="host" aria-label="Host">
      <option :value="0">All hosts</option>
      <option v-for="(name, index) in cluster.hostNames" :key="name" :value="index + 1">{{ name }}</option>
    </select>
    <input v-model="query" type="text" placeholder="Search" aria-label="Search the logs" spellcheck="false" />
  </div>
  <div ref="scroller" class="lines" tabindex="0" data-log>
    <div :style="{ height: `${virtualizer.getTotalSize()}px` }">
      <p
        v-for="row in rows" :key="row.index" :class="{ own: row.isOwn }" :aria-current="row.index === current || undefined"
        :style="{ top: `${row.start}px` }"
      >
        <span class="muted">{{ `${row.tick} ${cluster.hostNames[row.host - 1]} ` }}</span><LegibleText :text="row.text.replaceAll('\n', ' ')" />
      </p>
    </div>
  </div>
</template>

<style scoped>
.lines { position: relative; flex: 1; overflow: auto; font: 0.75rem / 19px var(--mono); outline-offset: -2px; }
p { position: absolute; min-width: 100%; padding: 0 0.6rem; white-space: pre; }
.own { font-weight: 700; }
[aria-current] { box-shadow: 0 -2px var(--accent); }
</style>
