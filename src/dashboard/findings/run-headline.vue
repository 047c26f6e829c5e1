<script setup lang="ts">
import { computed } from 'vue';
import type { ChangedResult } from '../branches/changed-results.ts';
import { describeChangedResults, findChangedResults } from '../branches/changed-results.ts';
import { usePlayer } from '../player/player.ts';
import { speedToFollow } from '../player/speeds.ts';
import LegibleText from '../style/legible-text.vue';
import { describeUnmetExpectations } from './unmet-expectations.ts';
import type { Findings } from './use-findings.ts';

const props = defineProps<{
  findings: Findings;
  /** The result of the last "copy link"; `no` means the browser denied clipboard access. */
  copied: '' | 'yes' | 'no';
}>();
const emit = defineEmits<{ share: [] }>();

const player = usePlayer();
const found = computed(() => props.findings.chosen.value);
const outcome = computed(() => player.shown.value?.playback.outcome);
const fork = computed(() => {
  const [shown, beside] = [player.shown.value, player.beside.value];
  if (shown?.forkedAt === undefined || beside === undefined) return undefined;
  return {
    name: shown.name,
    words: describeFork(findChangedResults(beside.playback.operations, shown.playback.operations)),
  };
});
/** If the fork makes no difference to clients, the removed faults did not cause the remaining failure. */
function describeFork(changed: readonly ChangedResult[]): string {
  const failure = changed.length === 0 ? found.value?.what : undefined;
  return failure === undefined ? describeChangedResults(changed) : `The failure remains. ${failure}`;
}

/** Some testcases show a failure on purpose. */
const remark = computed(() => {
  const { verdict, rows = [] } = outcome.value ?? {};
  const row = found.value?.row;
  if (found.value === undefined || player.shown.value?.forkedAt !== undefined) return '';
  if (row !== undefined && rows[row]?.met === true) return 'The testcase is there to show this.';
  return row === undefined && verdict === 'holds' ? 'The testcase expects or allows this.' : '';
});
const missed = computed(() =>
  outcome.value === undefined ? undefined : describeUnmetExpectations(outcome.value),
);
const place = computed(() => {
  const all = props.findings.inOrder.value;
  return { nth: found.value === undefined ? 0 : all.indexOf(found.value) + 1, of: all.length };
});
const LINK = { '': 'Copy link to this moment', yes: 'Link copied', no: 'Copy it from the address line' };

/** How much is played before and after a failure. Unit: ticks. */
const TICKS_BEFORE = 6;
const TICKS_AFTER = 3;

function show() {
  const finding = found.value;
  if (finding === undefined) return;
  if (finding.key !== undefined) player.key.value = finding.key;
  const [from, to] = [Math.max(0, finding.from - TICKS_BEFORE), finding.to + TICKS_AFTER];
  player.speed.value = speedToFollow(to - from);
  player.playThrough(from, to);
}

const question = computed(() => {
  const { blame = 'all', nodes = [] } = found.value ?? {};
  if (blame === 'links') return 'What if the network had been whole?';
  if (blame === 'all') return 'What if nothing had gone wrong?';
  return nodes.length > 1 ? 'What if they had not?' : 'What if it had not?';
});

async function undo() {
  const finding = found.value;
  if (finding === undefined) return;
  await player.fork([{ at: Math.floor(finding.from), without: finding.acts }], question.value);
}
</script>

<template>
  <section class="headline" aria-label="What happened" aria-live="polite" data-headline>
    <h1 v-if="fork" :class="{ bad: found && !found.acts.length }">
      <span class="name"><LegibleText :text="fork.name" />:</span> <LegibleText :text="fork.words" />
    </h1>
    <h1 v-else-if="found" class="bad">
      <LegibleText class="what" :text="found.what" /><template v-if="found.why">: <LegibleText class="why" :text="found.why" /></template>
    </h1>
    <h1 v-else-if="findings.all.value && missed" class="bad" data-missed><LegibleText :text="missed" /></h1>
    <h1 v-else-if="findings.all.value">{{ findings.all.value.survival }}</h1>
    <h1 v-else class="muted">…</h1>
    <div class="acts">
      <button v-if="found && !fork" type="button" class="primary" data-show @click="show">Show me</button>
      <button v-if="found && found.acts.length > 0 && !fork" type="button" data-undo @click="undo">{{ question }}</button>
      <button v-if="fork" type="button" @click="player.showOriginal()">Back to the run as written</button>
      <button type="button" data-share @click="emit('share')">{{ LINK[copied] }}</button>
      <span v-if="place.of > 1" class="steps small">
        <button type="button" class="quiet" aria-label="The failure before" title="The failure before (p)" @click="findings.step(-1)">‹</button>
        <span class="numbers">{{ place.nth || '–' }} of {{ place.of }} failures</span>
        <button type="button" class="quiet" aria-label="The next failure" title="The next failure (n)" data-next-failure @click="findings.step(1)">›</button>
      </span>
      <span v-if="player.isBusy.value" class="small muted" data-busy>simulating …</span>
      <span v-else-if="remark" class="small muted">{{ remark }}</span>
    </div>
  </section>
</template>

<style scoped>
.headline { display: grid; gap: 0.55rem; }
h1 { font: 400 clamp(1.15rem, 0.95rem + 0.75vw, 1.6rem) / 1.28 var(--serif); text-wrap: pretty; overflow-wrap: anywhere; max-width: 84ch; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden; }
.what { font-weight: 560; }
.why, .name { color: var(--soft); }
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem 0.5rem; }
.acts button { min-height: 32px; }
.steps { display: inline-flex; align-items: center; margin-left: 0.3rem; }
.steps button { padding: 0 0.5rem; font-size: 1.15rem; }
@media (max-width: 899px) {
  h1 { display: block; }
  .acts button { padding-inline: 0.6rem; }
}
</style>
