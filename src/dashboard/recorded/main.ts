import { createApp } from 'vue';
import { parseRecordedRun } from '../../explore/recorded/recorded-run.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import { decompressText } from '../link/compress.ts';
import type { AboutRun } from './about-run.ts';
import { formatCommand } from './about-run.ts';
import HistoryApp from './history-app.vue';
import RecordedApp from './recorded-app.vue';
import { RecordedSource } from './recorded-source.ts';
import '../style/theme.css';
import './print.css';

const readElement = (id: string): string | undefined => document.getElementById(id)?.textContent ?? undefined;

/** The page shows a summary, as plain HTML, until the player has loaded. */
function hideSummary(): void {
  document.documentElement.dataset['player'] = '';
}

function showHistory(history: HistoryReport): void {
  hideSummary();
  createApp(HistoryApp, { history }).mount('#app');
}

async function showRun(): Promise<void> {
  const about: AboutRun = JSON.parse(readElement('about') ?? '{}');
  const recorded = parseRecordedRun(await decompressText(readElement('run') ?? '', Number.POSITIVE_INFINITY));
  hideSummary();
  const source = new RecordedSource(
    () => Promise.resolve(recorded),
    (changes) => formatCommand(about.play ?? '', changes),
  );
  createApp(RecordedApp, { about, source }).mount('#app');
}

const history = readElement('history');
if (history === undefined) void showRun();
else showHistory(JSON.parse(history));
