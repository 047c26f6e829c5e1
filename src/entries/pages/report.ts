// Entry point of the script embedded in HTML reports. It reads a run or a checked history from the page's
// data elements, and mounts the player in place of the static summary.

import { type App, createApp } from 'vue';
import { parseRecordedRun } from '../../runner/report/recording/recorded-run.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import ReportedServices from '../../tester/web/reported-services.vue';
import { decompressText } from '../../web/link/compress.ts';
import HistoryApp from '../../web/recorded/history-app.vue';
import RecordedApp from '../../web/recorded/recorded-app.vue';
import { RecordedSource } from '../../web/recorded/recorded-source.ts';
import { appendChangeFlag, type RunMetadata } from '../../web/recorded/run-metadata.ts';
import '../../web/style/theme.css';
import '../../web/recorded/print.css';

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

/** The page of `grade` keeps its table, and shows the run of a failure only while the address names one. */
function followFailures(failures: readonly RunMetadata[]): void {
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
        : createApp(ReportedServices, { metadata, run: JSON.parse(json), hasTable: true });
    app?.mount('#app');
  };
  addEventListener('hashchange', () => void show());
  void show();
}

const [historyJson, failuresJson] = [readElementText('history'), readElementText('failures')];
if (historyJson !== undefined) showHistory(JSON.parse(historyJson));
else if (failuresJson !== undefined) followFailures(JSON.parse(failuresJson));
else void showRun();
