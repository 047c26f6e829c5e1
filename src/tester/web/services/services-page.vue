<script setup lang="ts">
// The page of a run of services: its header, and the run as a cluster or by its requests.
// The slot `actions` is for buttons in the header, and `about` for more about the run.

import ThemeButton from '../../../web/controls/theme-button.vue';
import LegibleText from '../../../web/style/legible-text.vue';
import { type ServicesRun, VERDICT_WORDS } from '../../services/recording/services-run.ts';
import ClusterBody from '../cluster/cluster-body.vue';
import RunDetail from './run-detail.vue';
import TrafficBody from './traffic-body.vue';

defineProps<{ name: string; run: ServicesRun }>();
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
  <ClusterBody v-if="run.cluster" :run="run" :cluster="run.cluster">
    <RunDetail :run="run"><slot name="about"></slot></RunDetail>
  </ClusterBody>
  <TrafficBody v-else :run="run"><slot name="about"></slot></TrafficBody>
</template>

<style>
/* Both bodies have this layout. */
.services { display: flex; flex-direction: column; gap: 0.7rem; padding: 0.8rem; }
.recorded .holds { color: var(--good); }
:is(.recorded, .services .headline) .broken { color: var(--bad); }
.recorded :is(.undecided, .intended) { color: var(--warning); }
.services .headline { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0.25rem 2rem; overflow-wrap: anywhere; }
.services .headline p { min-width: 0; }
.services h1 { width: 100%; font: 500 clamp(1.15rem, 2.2vw, 1.6rem) / 1.25 var(--serif); }
.services .headline .strong { font-weight: 600; }
.services .headline code { padding: 0.1em 0.4em; border: 1px solid var(--line-strong); border-radius: 6px; font-weight: 600; }
.services .panes { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.7rem; }
.services .panes > .panel { display: flex; flex-direction: column; min-height: 0; overflow: hidden; }
.services .panes > section.panel { height: 62dvh; min-height: 20rem; }
.services .toolbar { display: flex; flex-wrap: wrap; gap: 0.35rem; padding: 0.45rem; border-bottom: 1px solid var(--line); }
.services .toolbar :is(button, input) { min-height: 28px; }
.services .toolbar input { flex: 1; width: 7rem; }
.services .detail { display: flex; flex-direction: column; gap: 0.4rem; padding: 0.7rem 0.9rem; overflow: auto; overflow-wrap: anywhere; outline-offset: -2px; }
.services .detail > * { flex: none; }
.services .detail h3 { margin-top: 0.6rem; }
.services .detail pre {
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
  .services .panes { flex: 1; min-height: 0; grid-template: minmax(0, 1fr) / minmax(0, 2.1fr) minmax(0, 1fr); }
  .services .panes > section.panel { height: auto; min-height: 0; }
}
</style>
