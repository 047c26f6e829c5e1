<script setup lang="ts">
// A run of services by its requests: the sentence on top, the lanes against time, the steps, and one step in detail.
// The slot is for more about the run.

import { provide, ref, watch } from 'vue';
import LegibleText from '../../../web/style/legible-text.vue';
import { formatServicesHeadline } from '../../services/recording/headline.ts';
import type { ServicesRun } from '../../services/recording/services-run.ts';
import FindingConclusion from './finding-conclusion.vue';
import LaneName from './lane-name.vue';
import LaneTimeline from './lane-timeline.vue';
import RunDetail from './run-detail.vue';
import { SERVICES_VIEW, ServicesView } from './services-view.ts';
import StepDetail from './step-detail.vue';
import StepList from './step-list.vue';
import { useStepKeys } from './use-step-keys.ts';

const MAX_HEADLINE_LENGTH = 300;

const props = defineProps<{ run: ServicesRun }>();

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
          <RunDetail v-else :run="run"><slot></slot></RunDetail>
        </div>
      </aside>
    </div>
  </main>
</template>
