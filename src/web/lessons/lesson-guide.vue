<script setup lang="ts">
// The lessons panel: lists the guided tours, and steps through the selected one by running its testcase and
// moving the player to each step.

import { computed } from 'vue';
import { usePlayer } from '../player/player.ts';
import { LESSONS } from './lessons.ts';

const props = defineProps<{ openTestcase: (file: string) => Promise<boolean> }>();
const emit = defineEmits<{ close: []; list: [] }>();

// The player ends the lesson when it opens another testcase or seed, but not for a fork.
const player = usePlayer();
const lessonIndex = computed(() => player.lesson.value?.index ?? -1);
const stepIndex = computed(() => player.lesson.value?.step ?? 0);
const lesson = computed(() => LESSONS[lessonIndex.value]);
const step = computed(() => lesson.value?.steps[stepIndex.value]);

async function startLesson(index: number, testcase: string) {
  if (await props.openTestcase(testcase)) goToStep(0, index);
}

function goToStep(position: number, index = lessonIndex.value) {
  player.lesson.value = { index, step: position };
  if (step.value === undefined) return;
  const { tick, tab, node, key } = step.value;
  if (player.branch.parent) player.switchTo(player.originalBranch);
  if (key !== undefined) player.selectedKey.value = key;
  if (tab !== undefined) player.tab.value = tab;
  player.selectedNode.value = node;
  player.pauseAt(tick);
}
</script>

<template>
  <section class="lessons panel" :class="{ stepping: lesson }" aria-label="Lessons" data-lessons>
    <div class="row">
      <h2>{{ lesson?.title ?? `${LESSONS.length} lessons` }}</h2>
      <button v-if="lesson" type="button" class="small quiet" @click="emit('list')">all lessons</button>
      <button
        type="button" class="small quiet" aria-label="Close the lessons"
        @click="emit('close')"
      >✕</button>
    </div>
    <ol v-if="!lesson" class="lesson-list">
      <li v-for="(entry, index) in LESSONS" :key="entry.title">
        <button type="button" @click="startLesson(index, entry.testcase)">
          <b>{{ entry.title }}</b>
          <span class="small muted">{{ entry.summary }}</span>
        </button>
      </li>
    </ol>
    <template v-else>
      <p v-if="player.branch.parent" class="muted">You are in a fork. The steps describe the run as written, and return to it.</p>
      <p v-else class="muted summary">{{ lesson.summary }}</p>
      <p class="step-text" aria-live="polite">
        <b class="numbers">{{ stepIndex + 1 }}/{{ lesson.steps.length }}</b> {{ step?.text }}
      </p>
      <div class="row">
        <button type="button" :disabled="stepIndex === 0" @click="goToStep(stepIndex - 1)">Back</button>
        <button type="button" @click="goToStep(stepIndex)">Show tick {{ step?.tick }}</button>
        <button
          type="button" class="primary" :disabled="stepIndex >= lesson.steps.length - 1" data-next
          @click="goToStep(stepIndex + 1)"
        >Next</button>
      </div>
    </template>
  </section>
</template>

<style scoped>
.lessons {
  padding: 0.9rem 1.1rem 1.1rem;
  display: grid;
  gap: 0.6rem;
  border-color: var(--accent-dim);
}
.row { display: flex; gap: 0.5rem; align-items: center; }
.row h2 { flex: 1; font-size: 1.25rem; }
.lesson-list {
  list-style: none;
  margin: 0;
  padding: 0;
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
  gap: 0.5rem;
}
.lesson-list button {
  width: 100%;
  height: 100%;
  text-align: left;
  padding: 0.7rem 0.9rem;
  display: grid;
  gap: 0.2rem;
  align-content: start;
  background: var(--raised);
}
.step-text { font: 400 1.125rem/1.5 var(--serif); max-width: 62ch; }
.step-text b { color: var(--accent); font-weight: 500; margin-right: 0.4rem; }

/* On a phone, a step stays at the bottom of the screen, so that the ring which it describes is in view. */
@media (max-width: 600px) {
  .lessons.stepping { position: fixed; inset: auto 0 0; z-index: 10; padding: 0.5rem 0.7rem; gap: 0.3rem; }
  :global(.run-page:has(.stepping)) { padding-bottom: calc(20vh + 9rem); }
  .stepping .summary { display: none; }
  .step-text { font-size: 1rem; line-height: 1.35; max-height: 20vh; overflow-y: auto; }
}
</style>
