import type { ExecutionContext } from 'ava';
import { must } from '../../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { chooseRowToExplain, recordRun } from '../../../../../src/runner/explain/recording.ts';
import { loadTestcase } from '../../../../../src/tester/load.ts';
import { describeTraffic } from '../../../../../src/tester/services/explain/traffic/describe-traffic.ts';
import {
  tellTraffic,
  toStoryLines,
} from '../../../../../src/tester/services/explain/traffic/traffic-story.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { writeProject } from '../../hosting/run-project.ts';

/** The code that loads an installed package in a project of a test. */
export const load = (name: string): string => `require('${repositoryRoot}/node_modules/${name}')`;

/** Runs a project that fails. `steps` is its story. */
export async function tell(
  t: ExecutionContext,
  scenarioText: string,
  files: Readonly<Record<string, string>>,
) {
  const scenario = loadTestcase(writeProject(t, `title: A failure\n${scenarioText}`, files)).build(1);
  const recording = await runInMacrotask(() => recordRun(scenario));
  const traffic = describeTraffic(
    recording,
    must(chooseRowToExplain(recording.judged)?.witness, 'a failure'),
  );
  const story = tellTraffic(traffic);
  return { recording, traffic, story, steps: toStoryLines(story).map(({ text }) => text) };
}

/** A client that sends requests at once, and then fails. */
export function sendAtOnce(...paths: readonly string[]): string {
  return `import { always } from 'orrery-sim';
await Promise.allSettled(${JSON.stringify(paths)}.map((path) => fetch('http://app:8080' + path, { method: 'POST' })));
always('all is well', false);`;
}
