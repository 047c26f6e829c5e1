/** The design that a run of the built-in store has, once the profile, the file and the flags have had their say. */

import { joinWithAnd } from '../../base/lib/words.ts';
import type { Profile } from '../../base/model/profile.ts';
import { getQuorumSize } from '../../base/model/quorums.ts';
import type { Quorums } from '../../scenario/own-node.ts';
import { runsBuiltInStore, type Scenario } from '../../scenario/scenario.ts';
import { resolveSettings } from '../node/profiles.ts';
import type { DetectorName } from '../node/settings.ts';
import { listSilenceTicks } from './detector-limits.ts';

/** The field `design` of `result.json`. */
export interface Design extends Quorums {
  readonly profile: Profile;
  readonly detector: DetectorName;
  /** `members`: each node builds its ring from its own member list. `agreed`: the owners change by consensus. */
  readonly ring: 'members' | 'agreed';
  readonly tokensPerNode: number;
  /** How long a crashed node stays a replica at least. With `never`, an operator must dismiss it. */
  readonly repairAfterTicks: number | 'never';
}

export function resolveDesign(scenario: Scenario): Design {
  const settings = resolveSettings(scenario);
  const { detector, agreedRing, tokensPerNode, replicas, evictAfterTicks } = settings;
  return {
    profile: scenario.profile,
    detector,
    ring: agreedRing ? 'agreed' : 'members',
    tokensPerNode,
    replicas,
    readQuorum: getQuorumSize(settings, 'read'),
    writeQuorum: getQuorumSize(settings, 'write'),
    repairAfterTicks: agreedRing ? evictAfterTicks || 'never' : Math.min(...listSilenceTicks(scenario)),
  };
}

/** Returns the setting that decides `repairAfterTicks`. */
export function getRepairSetting({ ring, detector }: Design): string {
  if (ring === 'agreed') return 'evictAfterTicks';
  return detector === 'swim' ? 'suspicionMultiplier' : 'removeAfterTicks';
}

export function formatRepairWait(design: Design): string {
  const { repairAfterTicks } = design;
  const wait = repairAfterTicks === 'never' ? 'for dismiss' : `${repairAfterTicks} ticks`;
  return `a repair waits ${wait} (${getRepairSetting(design)})`;
}

/** Returns the names of the settings that the user has written, in the file or with `--set`. */
export function listStatedSettings({ statedSettings, settings }: Scenario): readonly string[] {
  return statedSettings ?? Object.keys(settings);
}

/** Says how a run differs from the classic design of the README, other than by the settings that the user has stated. */
export function formatUnstatedDesign(scenario: Scenario): string | undefined {
  if (!runsBuiltInStore(scenario)) return undefined;
  const design = resolveDesign(scenario);
  const classic = resolveDesign({ ...scenario, profile: 'classic', settings: {} });
  const stated = listStatedSettings(scenario);
  const choices: readonly (readonly [field: keyof Design, setting: string, text: string])[] = [
    ['detector', 'detector', `the detector is ${design.detector} at this size (detector)`],
    ['ring', 'agreedRing', 'the ring changes by consensus (agreedRing)'],
    ['tokensPerNode', 'tokensPerNode', `a node has ${design.tokensPerNode} tokens (tokensPerNode)`],
    ['readQuorum', 'quorum', `a quorum is ${design.readQuorum} of ${design.replicas}`],
    ['repairAfterTicks', getRepairSetting(design), formatRepairWait(design)],
  ];
  const texts = choices
    .filter(([field]) => design[field] !== classic[field])
    .filter(([field, setting]) => !stated.includes(field) && !stated.includes(setting))
    .map(([, , text]) => text);
  return texts.length === 0 ? undefined : `profile ${design.profile}: ${joinWithAnd(texts)}`;
}
