import { chooseRowToExplain, recordRun } from '../../runner/explain/recording.ts';
import { explainFailure } from '../../runner/explain/story.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { formatStory } from '../../runner/report/terminal/story.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Formats the requests and statements that led to the failure of services, if there were any. */
export function formatFailedRun({ file }: Testcase, scenario: Scenario, paint: Paint): readonly string[] {
  // The story of single requests says nothing about a whole cluster.
  if (scenario.recoveryTicks !== undefined) return [];
  const recording = recordRun(scenario);
  const row = chooseRowToExplain(recording.judged);
  const story = row?.witness && explainFailure(recording, row, row.witness);
  if (story?.traffic === undefined) return [];
  const command = formatRunCommand(file, recording.scenario.seed, 'explain');
  return [
    '',
    ...formatStory(story, paint, createWording(scenario)),
    '',
    `  ${paint.faint('shrunk, and as a page')}  ${command}`,
  ];
}
