/** The work of a search, in pieces that any process can do. */
import { maskKey, maskSecrets } from '../../base/os/secrets.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import type { RaceCast, RaceSchedule } from '../plan/race-schedule.ts';
import { StoreError } from '../services/readers/wire.ts';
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

export type TaskOutcome =
  | { readonly kind: 'survey'; readonly survey: Survey }
  | { readonly kind: 'profile'; readonly profile: Profile }
  | { readonly kind: 'trial'; readonly trial: TrialResult }
  | { readonly kind: 'gap'; readonly error: string };

export type TaskResult = TaskOutcome & { readonly runCount: number };

/** Findings are masked here, before reports cut their texts. The rest comes back in later tasks, and stays as it is. */
export function runTask(player: Player, task: RaceTask): TaskResult {
  const earlierCount = player.runCount;
  const result = catchGap(() => {
    if (task.kind === 'survey') return { kind: 'survey', survey: player.survey() };
    if (task.kind === 'profile')
      return { kind: 'profile', profile: profileRequest(player, task.index, task.idleMs) };
    if (task.kind === 'try')
      return {
        kind: 'trial',
        trial: toShown(new Trial(player, task.knowledge, task.cast).advance(task.progress)),
      };
    return {
      kind: 'trial',
      trial: toShown(new Trial(player, task.knowledge, task.schedule).repeat(task.schedule)),
    };
  });
  return { ...result, runCount: player.runCount - earlierCount };
}

function toShown(trial: TrialResult): TrialResult {
  const findings = trial.findings.map(({ record, ...finding }) => ({
    ...maskSecrets({ ...finding, record: record && { ...record, trace: undefined } }),
    // Findings are grouped and accepted by these. `FindingGroups` masks the key, and drops the other two.
    key: finding.key,
    widerKeys: finding.widerKeys,
    signatures: finding.signatures,
    ...(finding.operations && { operations: finding.operations.map((name) => maskKey(name)) }),
    ...(finding.ignorable && { ignorable: finding.ignorable.map((name) => maskKey(name)) }),
  }));
  return { ...trial, findings };
}

function catchGap(run: () => TaskOutcome): TaskOutcome {
  try {
    return run();
  } catch (error) {
    if (error instanceof StoreError)
      return { kind: 'gap', error: `a store cannot be read: ${error.message}` };
    if (error instanceof UntestableError || error instanceof CustomProtocolError)
      return { kind: 'gap', error: error.message };
    throw error;
  }
}
