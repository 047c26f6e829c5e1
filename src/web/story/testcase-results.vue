<script setup lang="ts">
// The end of the "story" tab: the testcase's title, purpose and facts, the points for each grading criterion, and
// the verdict of each checker. `seen` says what a criterion or checker observed.

import type { RunOutcome, VerdictRow } from '../../runner/report/recording/playback.ts';
import { formatFacts, formatFactWarnings } from '../../runner/run/format-facts.ts';
import { withoutIdleRows } from '../../runner/run/idle-rows.ts';
import { formatCheckerResult } from '../../runner/run/verdict.ts';
import LegibleText from '../style/legible-text.vue';

defineProps<{ outcome: RunOutcome }>();

const MARKS = { met: '✓', unmet: '✗', undecided: '–' };
/** Also the CSS class of a row. */
type Status = keyof typeof MARKS;
type Criterion = NonNullable<RunOutcome['points']>['rows'][number];

function getCriterionStatus({ earned, points: maxPoints, gradable }: Criterion): Status {
  if (earned === maxPoints) return 'met';
  return gradable ? 'unmet' : 'undecided';
}

function getCheckStatus({ met, verdict }: VerdictRow): Status {
  if (met) return 'met';
  return verdict === 'undecided' ? 'undecided' : 'unmet';
}
</script>

<template>
  <section class="testcase" aria-label="The testcase">
    <h2><LegibleText :text="outcome.title" /></h2>
    <p v-if="outcome.why" class="small purpose"><LegibleText :text="outcome.why.trim().replace(/\s+/g, ' ')" /></p>
    <p v-if="outcome.source" class="small muted">{{ outcome.source }}</p>
    <dl v-if="outcome.facts" class="small" data-facts>
      <template v-for="[label, text] in formatFacts(outcome.facts)" :key="label">
        <dt class="muted">{{ label }}</dt><dd>{{ text }}</dd>
      </template>
      <template v-for="text in formatFactWarnings(outcome.facts)" :key="text">
        <dt class="warning">warning</dt><dd>{{ text }}</dd>
      </template>
      <template v-for="{ kind, why } in outcome.facts.violations" :key="kind">
        <dt class="violation">failure</dt><dd><LegibleText :text="why" /></dd>
      </template>
    </dl>
    <ul v-if="outcome.points" class="small" data-points>
      <li v-for="criterion in outcome.points.rows" :key="criterion.claim" :class="getCriterionStatus(criterion)">
        <span class="mark" aria-hidden="true">{{ MARKS[getCriterionStatus(criterion)] }}</span>
        <span>{{ criterion.claim }} <LegibleText class="muted" :text="criterion.seen" /></span>
        <span class="numbers muted">{{ criterion.earned }}/{{ criterion.points }}</span>
      </li>
    </ul>
    <ul v-if="withoutIdleRows(outcome.rows).length > 0" class="small" data-verdicts>
      <li v-for="check in withoutIdleRows(outcome.rows)" :key="check.checker" :class="getCheckStatus(check)">
        <span class="mark" aria-hidden="true">{{ MARKS[getCheckStatus(check)] }}</span>
        <span>
          {{ check.checker.replaceAll('-', ' ') }} <b>{{ formatCheckerResult(check) }}</b> <LegibleText
            class="muted" :text="check.seen" />
        </span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.testcase { display: grid; gap: 0.35rem; }
.testcase:not(:first-child) { border-top: 1px solid var(--line); padding-top: 0.9rem; }
.purpose { color: var(--soft); }
dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0.25rem 0.8rem; margin: 0.3rem 0; }
dd { margin: 0; }
ul { list-style: none; margin: 0.3rem 0 0; padding: 0; display: grid; gap: 0.25rem; }
li { display: grid; grid-template-columns: 1.2rem minmax(0, 1fr) auto; }
.mark { font-weight: 700; }
.met .mark { color: var(--good); }
.unmet .mark, .violation { color: var(--bad); }
.undecided .mark, .warning { color: var(--warning); }
</style>
