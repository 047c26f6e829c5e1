/** Connects the numbered steps of a story to `replay --step`. */

import { badUsage } from '../../../base/os/user-error.ts';
import { chooseRowToExplain, recordRun } from '../../../runner/explain/recording.ts';
import type { Stop, StoryLine } from '../../../runner/explain/steps/line.ts';
import { explainFailure, type Story } from '../../../runner/explain/story.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { listChosenRows } from '../../../runner/search/accepted/choose-failure.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ServicesStory } from '../../services/explain/tell-services.ts';

/** Returns the command that saves a host at the most decisive step, if the story has one. */
export function formatSaveCommand(file: string, seed: number, { lines, checker }: Story): string | undefined {
  const findNumber = (roles: readonly Stop['role'][]): number =>
    1 + lines.findIndex(({ stops }) => stops?.some(({ role }) => roles.includes(role)));
  const number =
    1 + lines.findIndex(({ stops }) => stops?.some(({ isLead }) => isLead)) ||
    findNumber(['loss', 'exit', 'hang', 'refusal', 'receipt']) ||
    (checker !== 'acknowledged-writes' && findNumber(['read'])) ||
    findNumber(['acknowledgement']);
  return number === 0
    ? undefined
    : `${formatRunCommand(file, seed, 'replay')} --step ${number} --save step-${number}`;
}

/** Runs the scenario, and returns a step of the story of its failure. */
export function findStep(scenario: Scenario, number: number, checker: string | undefined): StoryLine {
  const recording = recordRun(scenario);
  const rows = checker === undefined ? recording.judged.rows : listChosenRows(recording, checker);
  const row = chooseRowToExplain({ ...recording.judged, rows });
  const story: ServicesStory | undefined = row?.witness && explainFailure(recording, row, row.witness);
  if (story === undefined || story.traffic !== undefined)
    throw badUsage(
      `this run has no failure${checker ? ` of ${checker}` : ''} with numbered steps; give a time with --until`,
    );
  const step = story.lines[number - 1];
  if (step === undefined) throw badUsage(`--step is ${number}; allowed: 1 to ${story.lines.length}`);
  return step;
}
