import { formatKeyLine } from '../../../cli/run/run-testcases.ts';
import { identifyRow } from '../../../runner/explain/identity/failures.ts';
import { chooseRowToExplain, recordRun } from '../../../runner/explain/recording.ts';
import { explainFailure } from '../../../runner/explain/story.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import type { Testcase } from '../../../runner/open/testcase.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import type { JudgedRow, JudgedRun } from '../../../runner/run/judge.ts';
import { formatKey } from '../../../runner/search/accepted/failure-key.ts';
import { listPreviousKeys } from '../../../runner/search/accepted/released-keys.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ServicesStory } from '../../services/explain/tell-services.ts';
import { createOutputFilter } from '../../services/explain/trail/quote-hosts.ts';
import { isOfCluster } from '../../services/explain/trail/tell-cluster.ts';
import { formatEvidence, formatServicesStory } from '../../services/report/format-story.ts';
import { formatChangedFinding } from '../finding-advice.ts';
import { formatSaveCommand } from '../replay/find-step.ts';

export interface FailureText {
  readonly story: readonly string[];
  readonly evidence?: readonly string[];
  /** The keys of the failures, and the commands that show more. */
  readonly footer: readonly string[];
  /** The failure that the story is about. */
  readonly told?: JudgedRow | undefined;
}

/** Formats what led to the failure of services: their requests and statements, or the trail of a value, and its keys. */
export function formatFailedRun(
  { file }: Testcase,
  scenario: Scenario,
  judged: JudgedRun | undefined,
  paint: Paint,
): FailureText {
  const failed = judged && chooseRowToExplain(judged);
  const ofCluster = failed && isOfCluster(scenario, failed) ? failed.witness : undefined;
  const recording = recordRun(scenario, ofCluster && createOutputFilter(ofCluster));
  const row = chooseRowToExplain(recording.judged);
  const story: ServicesStory | undefined = row?.witness && explainFailure(recording, row, row.witness);
  const failures = recording.judged.rows
    .filter(({ met, witness }) => !met && witness)
    .map((unmet) => identifyRow(scenario, unmet, recording));
  const keys = [
    ...failures.map((failure) => formatKeyLine(failure, paint)),
    ...formatChangedFinding(
      file,
      scenario,
      failures.flatMap(({ identity }) => [formatKey(identity), ...listPreviousKeys(identity)]),
    ),
  ];
  if (!row || !story || (story.traffic === undefined && !isOfCluster(scenario, row)))
    return { story: [], footer: keys };
  const command = formatRunCommand(file, recording.scenario.seed, 'explain');
  const saveCommand = formatSaveCommand(file, scenario.seed, story);
  return {
    story: ['', ...formatServicesStory(story, paint, createWording(scenario))],
    evidence: formatEvidence(story, paint),
    footer: [
      '',
      ...keys,
      `  ${paint.faint('shrunk, and as a page')}  ${command}`,
      ...(saveCommand ? [`  ${paint.faint('a host at a step')}       ${saveCommand}`] : []),
    ],
    told: ofCluster && failed,
  };
}
