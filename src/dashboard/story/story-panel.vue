<script setup lang="ts">
// The "story" tab: the step-by-step explanation of the selected failure, followed by the testcase's
// description and verdicts. For a fork, it first lists the operations whose result changed. Clicking a line
// seeks to its event.

import { computed, ref, watch } from 'vue';
import type { RunOutcome } from '../../explore/recorded/playback.ts';
import { findChangedResults } from '../branches/changed-results.ts';
import type { Findings } from '../findings/use-findings.ts';
import { usePlayer } from '../player/player.ts';
import LegibleText from '../style/legible-text.vue';

const MAX_CHANGED_RESULTS = 30;

const props = defineProps<{ findings: Findings }>();

const player = usePlayer();
const outcome = computed(() => player.currentBranch.value?.playback.outcome);
const story = computed(() => props.findings.story.value);
/** The operations whose result differs between the fork and the compared run. */
const changedResults = computed(() => {
  const [current, compared] = [player.currentBranch.value, player.comparedBranch.value];
  if (current?.forkedAt === undefined || compared === undefined) return [];
  return findChangedResults(compared.playback.operations, current.playback.operations).slice(
    0,
    MAX_CHANGED_RESULTS,
  );
});

/** The event index of the last story line before the playback time. */
const currentLineEvent = computed(
  () => story.value?.lines.findLast(({ eventIndex }) => eventIndex < player.eventCount.value)?.eventIndex,
);

const container = ref<HTMLElement>();
/**
 * Scrolls the current line into view. Only the panel scrolls, since on a phone scrolling the page would hide the
 * ring.
 */
function scrollToCurrentLine() {
  const panel = container.value?.parentElement;
  const line = container.value?.querySelector('[aria-current]')?.getBoundingClientRect();
  if (!panel || line === undefined) return;
  const { top, bottom } = panel.getBoundingClientRect();
  if (line.top < top || line.bottom > bottom) panel.scrollTop += (line.top + line.bottom - top - bottom) / 2;
}
// `post` waits until the current line has been rendered.
watch([currentLineEvent, container], scrollToCurrentLine, { flush: 'post' });

const MARKS = { met: '✓', unmet: '✗', open: '–' };
/** Whether a claim was met, was not met, or could not be judged. It is also the row's CSS class. */
type RowStatus = keyof typeof MARKS;

function getPointsStatus({
  earned,
  points,
  gradable,
}: NonNullable<RunOutcome['points']>['rows'][number]): RowStatus {
  if (earned === points) return 'met';
  return gradable ? 'unmet' : 'open';
}

function getVerdictStatus({ met, verdict }: RunOutcome['rows'][number]): RowStatus {
  if (met) return 'met';
  return verdict === 'undecided' ? 'open' : 'unmet';
}

function seekToEvent(eventIndex: number) {
  player.isPlaying.value = false;
  player.goToEvent(eventIndex + 1);
}
</script>

<template>
  <div v-if="outcome" ref="container" class="panel-body">
    <section v-if="changedResults.length > 0" aria-label="What the change does" data-changed>
      <ol class="steps">
        <li v-for="{ request, before, after } in changedResults" :key="request" class="past">
          <button type="button" class="quiet" @click="seekToEvent(after.requestEvent)">
            <span class="numbers tick">{{ after.from }}</span>
            <span>
              <LegibleText :text="after.text" />:
              <b><LegibleText :text="after.result" /></b> <span
                class="small muted">before: <LegibleText :text="before.result" /></span>
            </span>
          </button>
        </li>
      </ol>
    </section>
    <section v-if="story" aria-label="Step by step" data-story>
      <ol class="steps">
        <li
          v-for="line in story.lines" :key="line.eventIndex"
          :class="[
            line.weight,
            { past: line.eventIndex < player.eventCount.value, now: line.eventIndex === currentLineEvent },
          ]"
          :aria-current="line.eventIndex === currentLineEvent ? 'step' : undefined"
        >
          <button type="button" class="quiet" @click="seekToEvent(line.eventIndex)">
            <span class="numbers tick">{{ line.tick }}</span>
            <LegibleText :text="line.text" />
          </button>
        </li>
      </ol>
      <details class="small">
        <summary>Settings and faults in force</summary>
        <ul class="muted"><li v-for="line in story.conditions" :key="line">{{ line }}</li></ul>
      </details>
    </section>
    <p v-else-if="findings.selected.value" class="muted small" role="status">…</p>
    <section class="testcase" aria-label="The testcase">
      <h2><LegibleText :text="outcome.title" /></h2>
      <p v-if="outcome.why" class="small soft">
        <LegibleText :text="outcome.why.trim().replace(/\s+/g, ' ')" />
      </p>
      <p v-if="outcome.source" class="small muted">{{ outcome.source }}</p>
      <ul v-if="outcome.points" class="rows small" data-points>
        <li v-for="row in outcome.points.rows" :key="row.claim" :class="getPointsStatus(row)">
          <span class="mark" aria-hidden="true">{{ MARKS[getPointsStatus(row)] }}</span>
          <span>{{ row.claim }} <LegibleText class="muted" :text="row.seen" /></span>
          <span class="numbers muted">{{ row.earned }}/{{ row.points }}</span>
        </li>
      </ul>
      <ul v-if="outcome.rows.length > 0" class="rows small" data-verdicts>
        <li v-for="row in outcome.rows" :key="row.checker" :class="getVerdictStatus(row)">
          <span class="mark" aria-hidden="true">{{ MARKS[getVerdictStatus(row)] }}</span>
          <span>
            {{ row.checker.replaceAll('-', ' ') }} <b>{{ row.verdict }}</b>
            <template v-if="row.wanted === 'broken'"> as claimed</template> <LegibleText
              class="muted" :text="row.seen" />
          </span>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.panel-body { display: grid; gap: 1.1rem; }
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
.now button { background: color-mix(in srgb, var(--brass) 15%, transparent); }
.now .tick { color: var(--brass); }
details { margin-top: 0.5rem; }
summary { cursor: pointer; color: var(--muted); padding: 0 0.5rem; }
details ul { padding: 0.3rem 0.5rem 0 1.4rem; list-style: disc; }
.testcase { display: grid; gap: 0.35rem; }
.testcase:not(:first-child) { border-top: 1px solid var(--line); padding-top: 0.9rem; }
.soft { color: var(--soft); }
.rows { display: grid; gap: 0.25rem; margin-top: 0.3rem; }
.rows li { display: grid; grid-template-columns: 1.2rem minmax(0, 1fr) auto; }
.mark { font-weight: 700; }
.met .mark { color: var(--good); }
.unmet .mark { color: var(--bad); }
.open .mark { color: var(--doubt); }
</style>
