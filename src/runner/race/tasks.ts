/** The work of a search, in pieces that any process can do. */
import type { RaceCast, RaceSchedule } from '../../sim/scenario/race-schedule.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { StoreError } from '../../systems/stores/wire.ts';
import { maskSecrets } from '../recording/services/mask-secrets.ts';
import { UntestableError } from './play/flow.ts';
import type { Player } from './play/player.ts';
import type { Survey } from './play/survey.ts';
import { type Profile, profileRequest } from './profile.ts';
import { type Knowledge, Trial, type TrialProgress, type TrialResult } from './trial.ts';

export type RaceTask =
  | { readonly kind: 'survey' }
  | { readonly kind: 'profile'; readonly index: number; readonly idleMs?: number | undefined }
  | {
      readonly kind: 'try';
      readonly cast: RaceCast;
      readonly knowledge: Knowledge;
      readonly progress?: TrialProgress | undefined;
    }
  | { readonly kind: 'repeat'; readonly schedule: RaceSchedule; readonly knowledge: Knowledge };

/** It has the field of the task's kind, or an `error`. */
export interface TaskResult {
  readonly survey?: Survey;
  readonly profile?: Profile;
  readonly trial?: TrialResult;
  readonly error?: string;
  readonly runCount: number;
}

/** @param secrets are masked in all that is shown to people */
export function runTask(player: Player, task: RaceTask, secrets: readonly string[]): TaskResult {
  const earlierCount = player.runCount;
  const result = catchGap(() => {
    if (task.kind === 'survey') return { survey: player.survey() };
    if (task.kind === 'profile') return { profile: profileRequest(player, task.index, secrets, task.idleMs) };
    if (task.kind === 'try')
      return { trial: withoutTraces(new Trial(player, task.knowledge, task.cast).advance(task.progress)) };
    return { trial: withoutTraces(new Trial(player, task.knowledge, task.schedule).repeat(task.schedule)) };
  });
  const shown = result.profile ? result : maskSecrets(result, secrets);
  return {
    ...shown,
    ...(shown.survey && { survey: { ...shown.survey, served: result.survey?.served } }),
    // This comes back in the next task.
    ...(shown.trial && { trial: { ...shown.trial, next: result.trial?.next } }),
    runCount: player.runCount - earlierCount,
  };
}

function withoutTraces(trial: TrialResult): TrialResult {
  const findings = trial.findings.map(({ record, ...finding }) => ({
    ...finding,
    record: record && { ...record, trace: undefined },
  }));
  return { ...trial, findings };
}

function catchGap(run: () => Omit<TaskResult, 'runCount'>): Omit<TaskResult, 'runCount'> {
  try {
    return run();
  } catch (error) {
    if (error instanceof StoreError) return { error: `a store cannot be read: ${error.message}` };
    if (error instanceof UntestableError || error instanceof CustomProtocolError)
      return { error: error.message };
    throw error;
  }
}
