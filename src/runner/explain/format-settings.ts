import { formatCount } from '../../base/lib/words.ts';
import type { Level } from '../../base/model/operation.ts';
import { doQuorumsOverlap, getQuorumSize } from '../../base/model/quorums.ts';
import { describeLatency } from '../../scenario/faults/links/latency.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type Coherence, canServe } from '../../store/node/cache/cache-settings.ts';
import { majorityOfReplicas } from '../../store/node/ownership/owner-count.ts';
import { resolveSettings } from '../../store/node/profiles.ts';
import type { Protections } from '../../store/node/protections.ts';
import type { Settings } from '../../store/node/settings.ts';
import { listIdleSettings } from '../../store/simulated/idle-settings.ts';
import { createWording } from '../run/create-wording.ts';

/** The consequence of disabling each protection of records, versions and acknowledgments. */
const DISABLED_PROTECTION_NOTES: readonly (readonly [
  setting: keyof Protections,
  disabledValue: boolean | number,
  consequence: string,
])[] = [
  [
    'readWriteBack',
    false,
    'a read returns the newest value that it finds, even if only one replica has it, and does not update the others',
  ],
  ['keepPromises', false, 'a replica accepts writes with a lower ballot than it has promised'],
  ['lineageLength', 0, 'a record does not contain the requests that led to it'],
  [
    'versionsByClock',
    true,
    'versions are times of the clock of the coordinator, even if it has seen higher ones',
  ],
  ['versionNamesLife', false, 'a version does not contain the incarnation of its writer'],
  ['vouchForWhole', false, 'a replica whose disk lost entries answers as if they had never existed'],
  ['acknowledgeDurable', false, 'a replica acknowledges writes that its disk can still lose'],
  ['purgeCompares', false, 'a tombstone is purged when it is old, even if some replicas do not have it'],
  ['purgeFloor', false, 'replicas do not remember which versions were purged'],
];

/** For each cache coherence mode, describes when a coordinator serves reads from its cache. */
const CACHE_DESCRIPTIONS: Readonly<Partial<Record<Coherence, (settings: Settings) => string>>> = {
  ttl: ({ cacheTtlTicks }) =>
    `a node answers reads from its own copy for ${cacheTtlTicks} ticks of its clock, even if the value has changed`,
  validate: () => 'a node answers reads from its own copy if the replicas confirm that it is the newest',
  invalidate: ({ cacheTtlTicks }) =>
    `a node answers reads from its own copy for ${cacheTtlTicks} ticks of its clock, or until it learns of a newer version`,
  update: ({ cacheTtlTicks }) =>
    `a node answers reads from its own copy for ${cacheTtlTicks} ticks of its clock, and receives newer versions`,
  lease: ({ leaseTicks }) =>
    `a node answers reads from its own copy for ${leaseTicks} ticks of its clock, and writes wait for that time`,
};

/**
 * Describes the settings that a reader needs in order to understand a failure: quorum sizes, latency,
 * caching, and disabled safety mechanisms.
 * @param levels the consistency levels of the operations in the explanation
 */
export function formatSettings(scenario: Scenario, levels: ReadonlySet<Level>): readonly string[] {
  const latencyText = `a packet takes ${describeLatency(scenario.network.latency, createWording(scenario))}`;
  const programs = new Set(
    scenario.hosts.flatMap(({ process }) =>
      process?.use === 'workload'
        ? (process.adapter ?? [])
        : (process?.file ?? process?.command ?? process?.use ?? []),
    ),
  );
  if (programs.size > 0) return [`the hosts run ${[...programs].join(', ')}; ${latencyText}`];
  const code = scenario.protocol?.file ?? scenario.system?.name;
  if (code !== undefined) return [`the nodes run ${code}; ${latencyText}`];
  const settings = resolveSettings(scenario);
  const usesLevelOne = levels.has('one');
  // Quorum sizes are irrelevant if every operation was decided by a single replica.
  const sized = { ...settings, ...getQuorumSizes(settings, scenario.hosts.length) };
  const quorums = usesLevelOne && levels.size === 1 ? '' : `, ${formatQuorums(sized)}`;
  const lines = [`N = ${formatCount(sized.replicas, 'replica')}${quorums}; ${latencyText}`];
  const smallerQuorum = Math.min(getQuorumSize(sized, 'read'), getQuorumSize(sized, 'write'));
  if (2 * smallerQuorum <= sized.replicas)
    lines.push('compare-and-set and the levels linearizable and cas still need a majority of the replicas');
  if (usesLevelOne) lines.push('level one: a single replica decides, so a read may miss a completed write');
  const { cacheCoherence } = settings;
  const describeCache = CACHE_DESCRIPTIONS[cacheCoherence];
  if (describeCache !== undefined && [...levels].some((level) => canServe(cacheCoherence, level)))
    lines.push(`cacheCoherence = ${cacheCoherence}: ${describeCache(settings)}`);
  for (const [name, disabledValue, consequence] of DISABLED_PROTECTION_NOTES)
    if (settings[name] === disabledValue)
      lines.push(`${name} = ${formatValue(disabledValue)}: ${consequence}`);
  // Not worth a remark in the `classic` profile, where anti-entropy is off by default.
  if (scenario.profile === 'drill' && settings.antiEntropyIntervalTicks === 0)
    lines.push('antiEntropyIntervalTicks = 0: replicas never compare their records');
  return [...lines, ...listIdleSettings(scenario)];
}

/** Formats a setting's value in scenario file syntax. */
function formatValue(value: boolean | number): string {
  if (typeof value === 'number') return `${value}`;
  return value ? 'on' : 'off';
}

/** An agreed ring with fewer hosts than `replicas` has a replica on each, and uses a majority of those. */
function getQuorumSizes(settings: Settings, hostCount: number): Pick<Settings, 'replicas' | 'quorum'> {
  const { replicas, quorum, agreedRing } = settings;
  if (!agreedRing) return { replicas, quorum };
  return { replicas: Math.min(replicas, hostCount), quorum: majorityOfReplicas(replicas, hostCount) };
}

function formatQuorums(settings: Settings): string {
  const { cacheCoherence } = settings;
  const [read, write] = [getQuorumSize(settings, 'read'), getQuorumSize(settings, 'write')];
  const overlap = doQuorumsOverlap(settings)
    ? `R + W > N: each read${cacheCoherence === 'off' ? '' : ' of the replicas'} overlaps each completed write`
    : 'R + W ≤ N: a read may miss a completed write';
  return `R = ${read === write ? '' : `${read}, `}W = ${write} (${overlap})`;
}
