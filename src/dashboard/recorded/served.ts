import { createApp } from 'vue';
import type { RecordedRun } from '../../explore/recorded/recorded-run.ts';
import { parseRecordedRun } from '../../explore/recorded/recorded-run.ts';
import type { RunRequest } from '../simulator/simulator.ts';
import type { AboutRun } from './about-run.ts';
import RecordedApp from './recorded-app.vue';
import { RecordedSource } from './recorded-source.ts';
import '../style/fonts.css';
import '../style/theme.css';

/** Runs the testcase on the server of this page, since services and programs cannot run in a browser. */
async function fetchRun({ name }: AboutRun, { file, seed, changes }: RunRequest): Promise<RecordedRun> {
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
  .then((about: AboutRun) => {
    const source = new RecordedSource((request) => fetchRun(about, request));
    createApp(RecordedApp, { about, source }).mount('#app');
  });
