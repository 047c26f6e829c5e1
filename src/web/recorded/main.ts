// Entry point of the script embedded in HTML reports. It reads a run or a checked history from the page's
// data elements, and mounts the player in place of the static summary.

import { createApp } from 'vue';
import { parseRecordedRun } from '../../runner/report/recording/recorded-run.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import { decompressText } from '../link/compress.ts';
import HistoryApp from './history-app.vue';
import RecordedApp from './recorded-app.vue';
import { RecordedSource } from './recorded-source.ts';
import ReportedServices from './reported-services.vue';
import { appendChangeFlag, type RunMetadata } from './run-metadata.ts';
import '../style/theme.css';
import './print.css';

const readElementText = (id: string): string | undefined =>
  document.getElementById(id)?.textContent ?? undefined;

/** Hides the static HTML summary, which is visible until the player has loaded. */
function hideSummary(): void {
  document.documentElement.dataset['player'] = '';
}

function showHistory(history: HistoryReport): void {
  hideSummary();
  createApp(HistoryApp, { history }).mount('#app');
}

async function showRun(): Promise<void> {
  const metadata: RunMetadata = JSON.parse(readElementText('about') ?? '{}');
  // The size limit is meant for links; the run in a report may be much larger.
  const json = await decompressText(readElementText('run') ?? '', Number.POSITIVE_INFINITY);
  hideSummary();
  if (metadata.runsServices) {
    createApp(ReportedServices, { metadata, run: JSON.parse(json) }).mount('#app');
    return;
  }
  const recorded = parseRecordedRun(json);
  const source = new RecordedSource(() => Promise.resolve(recorded), {
    canFork: false,
    formatForkCommand: (changes) => (metadata.play ? appendChangeFlag(metadata.play, changes) : undefined),
  });
  createApp(RecordedApp, { metadata, source }).mount('#app');
}

const historyJson = readElementText('history');
if (historyJson === undefined) void showRun();
else showHistory(JSON.parse(historyJson));
