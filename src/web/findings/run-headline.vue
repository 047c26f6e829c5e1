<script setup lang="ts">
// The headline above the timeline: one sentence about the selected failure (finding), the effect of a fork (a
// rerun with changes), or the faults that the run survived. Its buttons replay the failure, rerun without the
// faults that caused it, and step through the failures.

import { computed } from 'vue';
import { formatDamage } from '../../runner/report/terminal/damage.ts';
import type { Branch } from '../branches/branch.ts';
import { describeComparison } from '../branches/changed-results.ts';
import CopyButton from '../controls/copy-button.vue';
import { usePlayer } from '../player/player.ts';
import { speedToFollow } from '../player/speeds.ts';
import LegibleText from '../style/legible-text.vue';
import { describeMovedFaults } from '../world/fault-intervals.ts';
import { describeFork } from './fork-headline.ts';

const props = defineProps<{ branch: Branch; getLink: () => Promise<string> }>();

const player = usePlayer();
const { outcome, comparison, selectedFinding, findingsInOrder } = player;
const movedFaults = computed(
  () => props.branch.parent && describeMovedFaults(props.branch.parent.playback, props.branch.playback),
);
const forkEffect = computed(() => {
  const { branch } = props;
  const effect = comparison.value ? describeComparison(comparison.value) : '';
  return branch.parent && describeFork(branch, branch.parent, effect, selectedFinding.value);
});

/** A note that the selected failure is expected, since some testcases demonstrate a failure on purpose. */
const remark = computed(() => {
  const { verdict, rows = [] } = outcome.value ?? {};
  if (selectedFinding.value === undefined || selectedFinding.value.isLostKey || props.branch.parent)
    return '';
  // A checker's finding has a row in the verdict table; a failed operation has none.
  const { row: rowIndex } = selectedFinding.value;
  if (rowIndex === undefined) return verdict === 'holds' ? 'The testcase expects or allows this.' : '';
  return rows[rowIndex]?.met === true ? 'The testcase is there to show this.' : '';
});
const damage = computed(() => {
  const facts = outcome.value?.facts;
  // An own node's impossible state is a finding of its own.
  const isFinding = !props.branch.parent && props.branch.findings.some(({ steps }) => steps);
  return formatDamage(facts && isFinding ? { ...facts, violations: [] } : facts);
});

/** The lead-in and lead-out when replaying a failure. */
const TICKS_BEFORE = 6;
const TICKS_AFTER = 3;

function playFailure() {
  const finding = selectedFinding.value;
  if (finding === undefined) return;
  if (finding.key !== undefined) player.selectedKey.value = finding.key;
  const [from, to] = [Math.max(0, finding.from - TICKS_BEFORE), finding.to + TICKS_AFTER];
  player.speed.value = speedToFollow(to - from);
  player.playThrough(from, to);
}

/** The label of the button that reruns without the suspected cause of the failure. */
const whatIfLabel = computed(() => {
  const { blame: suspectedCause = 'all', nodes = [] } = selectedFinding.value ?? {};
  if (suspectedCause === 'links') return 'What if the network had not failed?';
  if (suspectedCause === 'all') return 'What if nothing had gone wrong?';
  return `What if ${nodes.length > 1 ? 'these nodes' : 'this node'} had not failed?`;
});

/** Forks the run without the scenario actions (`acts`) suspected of causing the selected failure. */
async function forkWithoutCause() {
  const finding = selectedFinding.value;
  if (finding === undefined) return;
  await player.fork(
    props.branch,
    [{ at: Math.floor(finding.from), without: finding.acts }],
    whatIfLabel.value,
  );
}
</script>

<template>
  <section class="headline" aria-label="What happened" aria-live="polite" data-headline>
    <h1>
      <LegibleText v-if="damage" class="what damage" :text="damage" />
      <template v-if="branch.parent">
        <span class="name"><LegibleText :text="branch.name" />:</span> <LegibleText :text="forkEffect" />
      </template>
      <template v-else-if="selectedFinding">
        <LegibleText class="what" :text="selectedFinding.what" />
        <template v-if="selectedFinding.why">: <LegibleText class="why" :text="selectedFinding.why" /></template>
      </template>
      <LegibleText v-else-if="!damage || outcome?.verdict !== 'holds'" :text="branch.survival" />
    </h1>
    <p v-if="player.servedNode.value && !branch.playback.ownNode" class="small moved">
      This run has Orrery's built-in node, and not <LegibleText :text="player.servedNode.value" />.
    </p>
    <p v-if="movedFaults" class="small moved" data-moved-faults><LegibleText :text="movedFaults" /></p>
    <div class="buttons">
      <button
        v-if="selectedFinding && !branch.parent"
        type="button" class="primary" data-show
        @click="playFailure"
      >Show me</button>
      <button
        v-if="selectedFinding && selectedFinding.acts.length > 0 && !branch.parent"
        type="button" data-fork-without-cause
        @click="forkWithoutCause"
      >
        {{ whatIfLabel }}
      </button>
      <button v-if="branch.parent" type="button" @click="player.switchTo(player.originalBranch)">
        Back to the run as written
      </button>
      <CopyButton :get-text="getLink" advice="Copy it from the address bar" data-share>Copy link to this moment</CopyButton>
      <span v-if="findingsInOrder.length > 1" class="steps small">
        <button
          type="button" class="quiet" aria-label="Previous failure" title="Previous failure (p)"
          @click="player.stepFinding(-1)"
        >‹</button>
        <span class="numbers">
          {{ selectedFinding && `${findingsInOrder.indexOf(selectedFinding) + 1} of` }} {{ findingsInOrder.length }} failures
        </span>
        <button
          type="button" class="quiet" aria-label="Next failure" title="Next failure (n)"
          data-next-failure
          @click="player.stepFinding(1)"
        >›</button>
      </span>
      <span v-if="player.isBusy.value" class="small muted" data-busy>simulating …</span>
      <span v-else-if="remark" class="small muted">{{ remark }}</span>
    </div>
  </section>
</template>

<style scoped>
.headline { display: grid; gap: 0.55rem; }
h1 {
  font: 400 clamp(1.15rem, 0.95rem + 0.75vw, 1.6rem) / 1.28 var(--serif);
  text-wrap: pretty;
  overflow-wrap: anywhere;
  max-width: 84ch;
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
  overflow: hidden;
}
.what { font-weight: 560; }
.damage { color: var(--bad); }
.moved { margin: 0; color: var(--warning); }
.why, .name { color: var(--soft); }
.buttons { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem 0.5rem; }
.buttons button { min-height: 32px; }
.steps { display: inline-flex; align-items: center; margin-left: 0.3rem; }
.steps button { padding: 0 0.5rem; font-size: 1.15rem; }

@media (max-width: 899px) {
  h1 { display: block; }
  .buttons button { padding-inline: 0.6rem; }
}
</style>
