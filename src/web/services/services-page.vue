<script setup lang="ts">
// The page of a run of services: the sentence on top, the lanes against time, the steps, and one step in detail.
// The slot `actions` is for buttons in the header, and `about` for more about the run.

import { provide, ref, watch } from 'vue';
import { formatServicesHeadline } from '../../runner/recording/services/headline.ts';
import { type ServicesRun, VERDICT_WORDS } from '../../runner/recording/services/services-run.ts';
import ThemeButton from '../controls/theme-button.vue';
import LegibleText from '../style/legible-text.vue';
import FindingConclusion from './finding-conclusion.vue';
import LaneName from './lane-name.vue';
import LaneTimeline from './lane-timeline.vue';
import RunDetail from './run-detail.vue';
import { SERVICES_VIEW, ServicesView } from './services-view.ts';
import StepDetail from './step-detail.vue';
import StepList from './step-list.vue';
import { useStepKeys } from './use-step-keys.ts';

const MAX_HEADLINE_LENGTH = 300;

const props = defineProps<{ name: string; run: ServicesRun }>();

const view = new ServicesView(props.run);
provide(SERVICES_VIEW, view);
const { selected, query, isSideBySide, lanes } = view;
const { failure, clash, conclusion } = props.run.traffic;
const search = ref<HTMLInputElement>();
const list = ref<InstanceType<typeof StepList>>();
useStepKeys(view, () => search.value?.select());

// The address names the selected step, so that it can be shared.
const readFragment = () => new URLSearchParams(location.hash.slice(1));
view.select(view.steps[Number(readFragment().get('step') ?? -1)]);
const showsStep = ref(selected.value !== undefined);
let addressTimer = 0;
watch(selected, (step) => {
  showsStep.value = true;
  clearTimeout(addressTimer);
  // Browsers limit how often the address may change.
  addressTimer = setTimeout(() => {
    const fields = readFragment();
    fields.set('step', `${step?.id}`);
    history.replaceState(null, '', `#${fields}`);
  }, 200);
});

/** An error's stack is left to the details. */
const getFirstLine = (text: string): string => text.split('\n', 1).join().slice(0, MAX_HEADLINE_LENGTH);

function leaveSearch(): void {
  list.value?.focus();
  view.move(Number.NEGATIVE_INFINITY);
}
</script>

<template>
  <header class="recorded">
    <LegibleText class="name" :text="name" />
    <span class="muted small">seed {{ run.seed }}</span>
    <b :class="run.verdict" data-verdict>{{ VERDICT_WORDS[run.verdict] }}</b>
    <code class="muted" title="A hash of all events of the run" data-digest>{{ run.digest }}</code>
    <slot name="actions"></slot>
    <ThemeButton />
  </header>
  <main class="services">
    <div class="headline" data-headline>
      <h1><LegibleText :text="getFirstLine(formatServicesHeadline(run))" /></h1>
      <p v-if="clash" data-clash-summary>
        <template v-for="(id, index) in clash.lanes" :key="id">
          {{ index > 0 ? ' and ' : '' }}<LaneName :id="id" class="strong" />
        </template>
        <template v-if="clash.data">
          {{ clash.lanes.length > 1 && clash.pattern !== 'retried' ? ' clash over ' : ' wrote ' }}
          <code><LegibleText :text="clash.data" /></code>
        </template>
      </p>
      <p v-if="failure" data-failure>
        <LegibleText v-if="clash" class="broken" :text="`failed: ${getFirstLine(failure.text)} `" />
        <LegibleText
          class="muted"
          :text="`at ${failure.at.tick} ms${failure.host ? ` on ${failure.host}` : ''}${failure.source ? `, ${failure.source}` : ''}`"
        />
      </p>
    </div>
    <FindingConclusion v-if="conclusion" v-bind="conclusion" />
    <LaneTimeline />
    <div class="panes">
      <section class="panel" aria-label="Steps">
        <div class="toolbar small">
          <button v-if="failure" type="button" @click="view.showFailure()">Go to the failure</button>
          <button type="button" :aria-pressed="isSideBySide" :disabled="lanes.length === 0" @click="view.showLanes()">
            Side by side
          </button>
          <button type="button" :aria-pressed="!isSideBySide" @click="view.showAll()">Whole run</button>
          <input
            ref="search" v-model="query" type="text" placeholder="Search" aria-label="Search the whole run"
            spellcheck="false" @keydown.enter="leaveSearch" @keydown.esc="query = ''; list?.focus()"
          />
          <button type="button" aria-label="Zoom in" @click="view.zoom(0.5)">+</button>
          <button type="button" aria-label="Zoom out" @click="view.zoom(2)">−</button>
        </div>
        <StepList ref="list" />
      </section>
      <aside class="panel" aria-label="Details">
        <div class="toolbar small">
          <button type="button" :aria-pressed="showsStep" :disabled="!selected" @click="showsStep = true">Step</button>
          <button type="button" :aria-pressed="!showsStep" @click="showsStep = false">About the run</button>
        </div>
        <div :key="`${showsStep} ${selected?.id}`" class="detail small" tabindex="0" data-detail>
          <StepDetail v-if="showsStep && selected" :step="selected" />
          <RunDetail v-else :run="run"><slot name="about"></slot></RunDetail>
        </div>
      </aside>
    </div>
  </main>
</template>

<style scoped>
.services { display: flex; flex-direction: column; gap: 0.7rem; padding: 0.8rem; }
.holds { color: var(--good); }
.broken { color: var(--bad); }
.undecided, .intended { color: var(--warning); }
.headline { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0.25rem 2rem; overflow-wrap: anywhere; }
.headline p { min-width: 0; }
h1 { width: 100%; font: 500 clamp(1.15rem, 2.2vw, 1.6rem) / 1.25 var(--serif); }
.strong { font-weight: 600; }
.headline code { padding: 0.1em 0.4em; border: 1px solid var(--line-strong); border-radius: 6px; font-weight: 600; }
.panes { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.7rem; }
.panel { display: flex; flex-direction: column; min-height: 0; overflow: hidden; }
section { height: 62dvh; min-height: 20rem; }
.toolbar { display: flex; flex-wrap: wrap; gap: 0.35rem; padding: 0.45rem; border-bottom: 1px solid var(--line); }
.toolbar :is(button, input) { min-height: 28px; }
.toolbar input { flex: 1; width: 7rem; }
.detail { display: flex; flex-direction: column; gap: 0.4rem; padding: 0.7rem 0.9rem; overflow: auto; overflow-wrap: anywhere; outline-offset: -2px; }
.detail > :deep(*) { flex: none; }
.detail :deep(h3) { margin-top: 0.6rem; }
.detail :deep(pre) {
  margin: 0;
  padding: 0.45rem 0.6rem;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--stage);
  font: 0.75rem / 1.55 var(--mono);
  white-space: pre-wrap;
}

/* On large viewports the page fits on one screen, and only the panes scroll. */
@media (min-width: 900px) and (min-height: 600px) {
  .services { height: calc(100dvh - var(--header)); padding: 0.8rem 1.25rem; }
  .panes { flex: 1; min-height: 0; grid-template: minmax(0, 1fr) / minmax(0, 2.1fr) minmax(0, 1fr); }
  section { height: auto; min-height: 0; }
}
</style>
