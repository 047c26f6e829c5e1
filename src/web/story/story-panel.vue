<script setup lang="ts">
// The "story" tab: the step-by-step explanation of the selected failure, followed by the testcase's
// description and verdicts. It first lists the lost keys, and for a fork the operations whose result changed.
// Clicking a line seeks to its event.

import { computed, ref, watch } from 'vue';
import type { Story } from '../../runner/explain/story.ts';
import { formatKey } from '../../sim/trace/format/name.ts';
import { describeResult } from '../branches/changed-results.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';
import { listSteps } from './steps.ts';
import TestcaseResults from './testcase-results.vue';

const MAX_CHANGED_RESULTS = 30;

/** `story` is undefined while it loads. */
const props = defineProps<{ story: Story | null | undefined }>();

const player = usePlayer();
const steps = computed(() => listSteps(props.story?.lines ?? [], player.branch));
const changedResults = computed(() => player.comparison.value?.changed.slice(0, MAX_CHANGED_RESULTS) ?? []);
const losses = computed(() => player.branch.findings.filter(({ isLostKey }) => isLostKey));

/** The event index of the last story line before the playback time. */
const currentEventIndex = computed(
  () => steps.value.findLast(({ eventIndex }) => eventIndex < player.playedEventCount.value)?.eventIndex,
);

const container = ref<HTMLElement>();

/** Centers the current line if it is hidden. Only the panel scrolls, so a phone keeps the ring in view. */
function scrollToCurrentLine() {
  const panel = container.value?.parentElement;
  const line = container.value?.querySelector('[aria-current]')?.getBoundingClientRect();
  if (!panel || line === undefined) return;
  const { top: panelTop, bottom } = panel.getBoundingClientRect();
  const top = panel.querySelector('.losses')?.getBoundingClientRect().bottom ?? panelTop;
  if (line.top < top || line.bottom > bottom) panel.scrollTop += (line.top + line.bottom - top - bottom) / 2;
}
// `post` waits until the current line has been rendered.
watch([currentEventIndex, container], scrollToCurrentLine, { flush: 'post' });
</script>

<template>
  <div ref="container" class="panel-body">
    <section v-if="losses.length > 0" class="losses small" aria-label="Lost keys" data-lost-keys>
      <span class="muted">lost keys</span>
      <button
        v-for="loss in losses" :key="loss.key ?? ''"
        type="button" class="small mono" :aria-pressed="loss === player.selectedFinding.value"
        @click="player.selectFinding(loss)"
      ><LegibleText :text="formatKey(loss.key ?? '')" /></button>
    </section>
    <section v-if="changedResults.length > 0" aria-label="What the change does" data-changed>
      <ol class="steps">
        <li v-for="{ before, after } in changedResults" :key="after.requestEvent" class="past">
          <button type="button" class="quiet" @click="player.goPastEvent(after.requestEvent)">
            <span class="numbers tick">{{ after.from }}</span>
            <span>
              <LegibleText :text="after.text" /> <b><LegibleText :text="describeResult(after)" /></b> <span
                v-if="before" class="small muted">before: <LegibleText :text="describeResult(before)" /></span>
            </span>
          </button>
        </li>
      </ol>
    </section>
    <p v-if="story === undefined" class="muted small" role="status">…</p>
    <section v-else-if="story || steps.length > 0" aria-label="Step by step" :data-story="story && ''">
      <p v-if="!story && player.selectedFinding.value" class="muted small">
        This page holds the steps of the first failures only. <code>orrery play</code> has those of all.
      </p>
      <ol class="steps">
        <li
          v-for="(line, index) in steps" :key="index"
          :class="[
            line.weight,
            { past: line.eventIndex < player.playedEventCount.value, now: line.eventIndex === currentEventIndex },
          ]"
          :aria-current="line.eventIndex === currentEventIndex ? 'step' : undefined"
        >
          <button type="button" class="quiet" @click="player.goPastEvent(line.eventIndex)">
            <span class="numbers tick">{{ line.tick }}</span>
            <LegibleText :text="line.text" />
          </button>
        </li>
      </ol>
      <details v-if="story?.conditions.length" class="small" open>
        <summary>Settings and faults in force</summary>
        <ul class="muted"><li v-for="line in story.conditions" :key="line">{{ line }}</li></ul>
      </details>
    </section>
    <TestcaseResults :outcome="player.branch.playback.outcome" />
  </div>
</template>

<style scoped>
.panel-body { display: grid; gap: 1.1rem; }
.losses {
  position: sticky;
  top: -0.8rem;
  margin: -0.8rem 0;
  padding: 0.6rem 0;
  max-height: 6.4rem;
  overflow: auto;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0.3rem;
  background: var(--surface);
}
.losses button { min-height: 28px; padding: 0 0.5rem; }
ul, ol { list-style: none; margin: 0; padding: 0; }
.steps button {
  width: 100%;
  min-height: 0;
  padding: 0.34rem 0.5rem;
  display: grid;
  grid-template-columns: 2.9rem minmax(0, 1fr);
  text-align: left;
  border-radius: 7px;
  line-height: 1.42;
  color: var(--muted);
  overflow-wrap: anywhere;
}
.past button { color: var(--ink); }
.tick { color: var(--muted); font-size: var(--small); }
.strong bdi { font-weight: 600; }
.now button { background: color-mix(in srgb, var(--accent) 15%, transparent); }
.now .tick { color: var(--accent); }
details { margin-top: 0.5rem; }
summary { cursor: pointer; color: var(--muted); padding: 0 0.5rem; }
details ul { padding: 0.3rem 0.5rem 0 1.4rem; list-style: disc; }
</style>
