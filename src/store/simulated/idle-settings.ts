/** Finds the settings that a user has stated, but that the nodes never read in the design of the run. */

import { QUORUM_SETTINGS } from '../../base/model/quorums.ts';
import { runsBuiltInStore, type Scenario } from '../../scenario/scenario.ts';
import { hasCapacity } from '../node/cache/cache-settings.ts';
import { resolveSettings } from '../node/profiles.ts';
import type { Settings } from '../node/settings.ts';
import { listStatedSettings } from './design.ts';
import type { StatedSetting } from './settings-fields.ts';
import { listShortConvergence } from './short-convergence.ts';

/** A group of settings that is used only under a condition. */
interface Dependency {
  readonly names: readonly (StatedSetting | 'shortestLeaseTicks')[];
  readonly isMet: (settings: Settings) => boolean;
  /** Follows the words "has no effect". */
  readonly remedy: string;
}

export const DEPENDENCIES: readonly Dependency[] = [
  {
    names: QUORUM_SETTINGS,
    isMet: ({ agreedRing }) => !agreedRing,
    remedy: 'on an agreed ring, which always uses a majority of the replicas; it needs agreedRing: off',
  },
  {
    names: [
      'evictAfterTicks',
      'joinPatienceTicks',
      'expectedOwners',
      'fenceEpochs',
      'jointQuorums',
      'countOldOwners',
      'discardWhenOut',
    ],
    isMet: ({ agreedRing }) => agreedRing,
    remedy: 'on a ring that follows the members; it needs agreedRing: on',
  },
  {
    names: ['ringIntervalTicks'],
    isMet: ({ agreedRing, retireIntervalTicks }) => agreedRing || retireIntervalTicks > 0,
    remedy: 'on a ring that follows the members; it needs agreedRing: on',
  },
  {
    names: ['gossipIntervalTicks', 'suspectAfterTicks', 'removeAfterTicks'],
    isMet: ({ detector }) => detector !== 'swim',
    remedy: 'on the detector swim; it needs detector: heartbeat',
  },
  {
    names: ['suspectBySending'],
    isMet: ({ detector }) => detector === 'heartbeat',
    remedy: 'on this detector; it needs detector: heartbeat',
  },
  {
    names: [
      'probeIntervalTicks',
      'probeTimeoutTicks',
      'probeInStep',
      'indirectProbes',
      'suspicionMultiplier',
      'suspicionMaxMultiplier',
      'suspicionConfirmations',
      'healthLimit',
      'rumourMultiplier',
      'rumourIntervalTicks',
      'rumoursPerMessage',
      'introductionTicks',
      'exchangeIntervalTicks',
      'forgetAfterTicks',
    ],
    isMet: ({ detector }) => detector === 'swim',
    remedy: 'on this detector; it needs detector: swim',
  },
  {
    names: ['hintBytes', 'hintReplayTicks', 'countHints', 'purgeCompares'],
    isMet: ({ hintLifeTicks }) => hintLifeTicks > 0,
    remedy: 'without hints and purges; it needs hintLifeTicks above 0',
  },
  {
    names: ['minTombstoneTicks'],
    isMet: (settings) =>
      settings.maxMemoryBytes !== undefined && settings.hintLifeTicks > 0 && !hasCapacity(settings),
    remedy: 'without early purges; it needs maxMemoryBytes, hintLifeTicks above 0, and no capacity',
  },
  {
    names: ['antiEntropyIntervalTicks'],
    isMet: (settings) => !hasCapacity(settings),
    remedy:
      'with a capacity, since evicted records would come back; it needs capacityEntries and capacityBytes of 0',
  },
  {
    names: ['cachePrefetch', 'prefetchDepth', 'cacheEntries', 'cacheBytes', 'cacheTtlTicks'],
    isMet: ({ cacheCoherence }) => cacheCoherence !== 'off',
    remedy: 'without a cache; it needs a cacheCoherence other than off',
  },
  {
    names: ['leaseTicks', 'shortestLeaseTicks', 'leaseMarginTicks'],
    isMet: ({ cacheCoherence }) => cacheCoherence === 'lease',
    remedy: 'without leases; it needs cacheCoherence: lease',
  },
];

/** Returns a note for each. A value that only repeats what holds anyway gets none. */
export function listIdleSettings(scenario: Scenario): readonly string[] {
  if (!runsBuiltInStore(scenario)) return [];
  const settings = resolveSettings(scenario);
  const stated = listStatedSettings(scenario);
  return DEPENDENCIES.filter(({ isMet }) => !isMet(settings)).flatMap(({ names, remedy }) =>
    names
      .filter((name) => stated.includes(name))
      .flatMap((name) => {
        const value = scenario.settings[name];
        const others = Object.fromEntries(
          Object.entries(scenario.settings).filter(([other]) => other !== name),
        );
        const unstated = resolveSettings({ profile: scenario.profile, settings: others });
        // Only `readQuorum` and `writeQuorum` have no default of their own.
        if (name !== 'shortestLeaseTicks' && value === (unstated[name] ?? unstated.quorum)) return [];
        const text = typeof value === 'boolean' ? { true: 'on', false: 'off' }[`${value}`] : value;
        return `${name}: ${text} has no effect ${remedy}`;
      }),
  );
}

/** Returns the notes that a report on a run begins with. */
export function listRemarks(scenario: Scenario): readonly string[] {
  return [...scenario.remarks, ...listIdleSettings(scenario), ...listShortConvergence(scenario)];
}
