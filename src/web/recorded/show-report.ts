// The script embedded in HTML reports. It reads a run or a checked history from the page's
// data elements, and mounts the player in place of the static summary.

import { type App, type Component, createApp } from 'vue';
import { parseRecordedRun } from '../../runner/report/recording/recorded-run.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import { decompressText } from '../link/compress.ts';
import HistoryApp from './history-app.vue';
import RecordedApp from './recorded-app.vue';
import { RecordedSource } from './recorded-source.ts';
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

async function showRun(services: Component | undefined): Promise<void> {
  const metadata: RunMetadata = JSON.parse(readElementText('about') ?? '{}');
  // The size limit is meant for links; the run in a report may be much larger.
  const json = await decompressText(readElementText('run') ?? '', Number.POSITIVE_INFINITY);
  hideSummary();
  if (services && metadata.runsServices) {
    createApp(services, { metadata, run: JSON.parse(json) }).mount('#app');
    return;
  }
  const recorded = parseRecordedRun(json);
  const source = new RecordedSource(() => Promise.resolve(recorded), {
    canFork: false,
    formatForkCommand: (changes) => (metadata.play ? appendChangeFlag(metadata.play, changes) : undefined),
  });
  createApp(RecordedApp, { metadata, source }).mount('#app');
}

/** The page of `grade` keeps its table, and shows the run of a failure only while the address names one. */
function followFailures(failures: readonly RunMetadata[], services: Component): void {
  let app: App | undefined;
  // The table has its own styles, which those of the player would override.
  const sheets = [...document.adoptedStyleSheets];
  const show = async (): Promise<void> => {
    const { hash } = location;
    const number = Number(new URLSearchParams(hash.slice(1)).get('failure'));
    const metadata = failures[number - 1];
    const json =
      metadata && (await decompressText(readElementText(`run-${number}`) ?? '', Number.POSITIVE_INFINITY));
    if (location.hash !== hash) return;
    app?.unmount();
    document.adoptedStyleSheets = json === undefined ? [] : sheets;
    document.documentElement.toggleAttribute('data-player', json !== undefined);
    app =
      json === undefined
        ? undefined
        : createApp(services, { metadata, run: JSON.parse(json), hasTable: true });
    app?.mount('#app');
  };
  addEventListener('hashchange', () => void show());
  void show();
}

/** `services` shows a run of services. */
export function showReport({ services }: { readonly services?: Component }): void {
  const [historyJson, failuresJson] = [readElementText('history'), readElementText('failures')];
  if (historyJson !== undefined) showHistory(JSON.parse(historyJson));
  else if (services && failuresJson !== undefined) followFailures(JSON.parse(failuresJson), services);
  else void showRun(services);
}
