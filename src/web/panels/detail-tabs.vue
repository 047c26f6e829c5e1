<script setup lang="ts">
// The tabbed panel next to the ring. The story, events and messages tabs are built in; the parent supplies
// the others.

import { type Component, computed, defineAsyncComponent } from 'vue';
import { usePlayer } from '../player/player.ts';
import { TABS, type Tab } from '../player/tabs.ts';
import { useAsync } from '../player/use-async.ts';
import StoryPanel from '../story/story-panel.vue';
import EventList from './event-list.vue';

const MessageDiagram = defineAsyncComponent(() => import('../diagram/message-diagram.vue'));

const props = defineProps<{
  /** Components for the optional tabs. A tab without a component is hidden. */
  panels: Readonly<Partial<Record<Tab, Component>>>;
}>();
const player = usePlayer();
const { tab } = player;
/** The explanation of the selected finding; undefined while loading, and null if there is none. */
const story = useAsync(async () => {
  const [finding, { findings }] = [player.selectedFinding.value, player.branch];
  return (finding && (await player.query('explainFinding', findings.indexOf(finding)))) ?? null;
});
const BUILT_IN_TABS: readonly Tab[] = ['story', 'events', 'messages'];
const tabs = computed(() =>
  TABS.filter((name) => BUILT_IN_TABS.includes(name) || props.panels[name] !== undefined),
);
/** The requested tab, or `story` if that tab is unavailable. */
const activeTab = computed<Tab>(() => (tabs.value.includes(tab.value) ? tab.value : 'story'));

/** Switches tabs with the arrow keys, following the ARIA tabs pattern. */
function handleArrowKey(event: KeyboardEvent) {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const { length } = tabs.value;
  tab.value = tabs.value[(tabs.value.indexOf(activeTab.value) + step + length) % length] ?? 'story';
  document.getElementById(`tab-${tab.value}`)?.focus();
}
</script>

<template>
  <aside class="panel" aria-label="Details">
    <div role="tablist" aria-label="Details" @keydown="handleArrowKey">
      <button
        v-for="name in tabs"
        :id="`tab-${name}`"
        :key="name"
        type="button" role="tab" :aria-selected="activeTab === name" aria-controls="detail"
        :data-tab="name" :tabindex="activeTab === name ? 0 : -1"
        @click="tab = name"
      >
        {{ name }}
      </button>
    </div>
    <div id="detail" role="tabpanel" :aria-labelledby="`tab-${activeTab}`" tabindex="0">
      <StoryPanel v-if="activeTab === 'story'" :story="story" />
      <EventList v-else-if="activeTab === 'events'" />
      <MessageDiagram v-else-if="activeTab === 'messages'" :story="story ?? undefined" />
      <component :is="panels[activeTab]" v-else />
    </div>
  </aside>
</template>

<style scoped>
aside {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
  min-height: 0;
  min-width: 0;
  overflow: hidden;
}
[role="tablist"] {
  display: flex;
  border-bottom: 1px solid var(--line);
  padding: 0 0.3rem;
  flex-wrap: wrap;
}
[role="tab"] {
  border: 0;
  background: none;
  border-radius: 0;
  flex: 1 0 auto;
  max-width: 5.4rem;
  min-height: 38px;
  padding: 0 0.2rem;
  color: var(--muted);
  border-bottom: 2px solid transparent;
  transition: none;
  text-transform: capitalize;
  font-size: var(--small);
}
[role="tab"][aria-selected="true"] { color: var(--ink); border-bottom-color: var(--accent); }
[role="tab"]:hover:not([aria-selected="true"]) { color: var(--ink); border-color: transparent; }
[role="tab"]:focus-visible { outline-offset: -3px; }
[role="tabpanel"] { overflow: auto; padding: 0.8rem 0.8rem 1.2rem; overscroll-behavior: contain; }

@media (max-width: 899px) {
  aside { max-height: 80vh; }
}
</style>
