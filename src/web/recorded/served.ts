// Entry point of recorded.html, which `orrery play` serves for testcases that cannot run in a browser.

import { createApp } from 'vue';
import { parseRecordedRun, type RecordedRun } from '../../runner/recording/recorded-run.ts';
import type { RunRequest } from '../simulator/simulator.ts';
import RecordedApp from './recorded-app.vue';
import { RecordedSource } from './recorded-source.ts';
import type { RunMetadata } from './run-metadata.ts';
import '../style/fonts.css';
import '../style/theme.css';

/**
 * Asks the server to run its testcase with the request's changes, and returns the recording.
 * @throws Error if the run fails, or if the request names a different testcase or seed than the server runs
 */
async function fetchRun({ name }: RunMetadata, { file, seed, changes }: RunRequest): Promise<RecordedRun> {
  if (file !== name)
    throw new Error(
      `The link is to ${file}, but this server runs ${name}: start orrery play with that testcase`,
    );
  const response = await fetch('./run', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(changes),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  const recorded = parseRecordedRun(text);
  const { seed: servedSeed } = recorded.playback.outcome;
  if (seed !== undefined && seed !== servedSeed)
    throw new Error(
      `The link is to seed ${seed}, but this server runs seed ${servedSeed}: start orrery play with --seed ${seed}`,
    );
  return recorded;
}

void fetch('./about.json')
  .then((response) => response.json())
  .then((metadata: RunMetadata) => {
    const source = new RecordedSource((request) => fetchRun(metadata, request), { canFork: true });
    createApp(RecordedApp, { metadata, source }).mount('#app');
  });
