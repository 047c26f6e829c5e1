<script setup lang="ts">
// Root component of the HTML report that `orrery check` writes for an operation history.

import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import ThemeButton from '../controls/theme-button.vue';
import HistoryView from '../histories/history-view.vue';
import LegibleText from '../style/legible-text.vue';
import './header.css';
import '../style/page.css';

defineProps<{ history: HistoryReport }>();
</script>

<template>
  <header class="recorded">
    <LegibleText class="name" :text="history.name" />
    <ThemeButton />
  </header>
  <main class="run-page"><HistoryView :history="history" /></main>
</template>
