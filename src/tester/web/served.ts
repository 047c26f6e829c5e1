// Entry point of recorded.html, which `orrery play` serves for testcases that cannot run in a browser.

import { createApp } from 'vue';
import { parseRecordedRun } from '../../runner/report/recording/recorded-run.ts';
import RecordedApp from '../../web/recorded/recorded-app.vue';
import { RecordedSource } from '../../web/recorded/recorded-source.ts';
import type { RunMetadata } from '../../web/recorded/run-metadata.ts';
import { fetchRun } from './fetch-run.ts';
import ServedServices from './served-services.vue';
import '../../web/style/fonts.css';
import '../../web/style/theme.css';

function showPlayer(metadata: RunMetadata): void {
  const parse = (json: string) => {
    const run = parseRecordedRun(json);
    return { run, seed: run.playback.outcome.seed };
  };
  const source = new RecordedSource((request) => fetchRun(metadata, request, parse), { canFork: true });
  createApp(RecordedApp, { metadata, source }).mount('#app');
}

void fetch('./about.json')
  .then((response) => response.json())
  .then((metadata: RunMetadata) => {
    if (metadata.runsServices) createApp(ServedServices, { metadata }).mount('#app');
    else showPlayer(metadata);
  });
