/** Connects each checker that a scenario can name to its function in `check/`, which knows no scenarios. */
import { checkNoFabricatedValue } from '../check/consistency/no-fabricated-value.ts';
import { checkAcknowledgedWrites } from '../check/trace/acknowledged-writes.ts';
import { checkAgreedRing } from '../check/trace/agreed-ring.ts';
import { checkAgreement } from '../check/trace/agreement.ts';
import { checkAlways } from '../check/trace/always.ts';
import { checkAvailability } from '../check/trace/availability.ts';
import { checkBoundedStall } from '../check/trace/bounded-stall.ts';
import { checkCompleteListings } from '../check/trace/complete-listings.ts';
import { checkConvergence } from '../check/trace/convergence.ts';
import { checkCounters } from '../check/trace/counters.ts';
import { checkDetectorAccuracy } from '../check/trace/detector-accuracy.ts';
import { checkDetectorCompleteness } from '../check/trace/detector-completeness.ts';
import { checkExactReplicas } from '../check/trace/exact-replicas.ts';
import { checkExpectedReads } from '../check/trace/expected-reads.ts';
import { checkMinimalMovement } from '../check/trace/minimal-movement.ts';
import { checkNoFabricatedRecord } from '../check/trace/no-fabricated-record.ts';
import { checkNoResurrection } from '../check/trace/no-resurrection.ts';
import { checkOneOutcome } from '../check/trace/one-outcome.ts';
import { checkQuorumArithmetic } from '../check/trace/quorum-arithmetic.ts';
import { checkRingAgreement } from '../check/trace/ring-agreement.ts';
import { checkStaleness } from '../check/trace/staleness.ts';
import { checkUniqueVersions } from '../check/trace/unique-versions.ts';
import { checkWatches } from '../check/trace/watches.ts';
import type { Judgement } from '../check/trace/witness.ts';
import { mergeVerdicts } from '../check/verdict.ts';
import type { Key, RequestId } from '../core/ids.ts';
import { requestId } from '../core/ids.ts';
import { PLAIN_SEAT } from '../core/membership/seat.ts';
import type { Operation } from '../core/operation.ts';
import { resolveSettings } from '../core/profiles.ts';
import { Ring } from '../core/ring/ring.ts';
import type { Settings } from '../core/settings.ts';
import { assignSeats } from '../hosted/store/assign-seats.ts';
import { count } from '../lib/words.ts';
import type { Act } from '../scenario/act.ts';
import type { CheckerName } from '../scenario/expectation.ts';
import { getHostFault } from '../scenario/faults/host-faults.ts';
import { getLinks } from '../scenario/faults/link-faults.ts';
import type { LinkSet } from '../scenario/faults/links/link-rule.ts';
import { parseShare } from '../scenario/file/exact-ratio.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { hostNumber } from '../sim/identity.ts';
import type { CheckerInput } from './checker-input.ts';
import { createLinkExcuse, removalTicks } from './detector-limits.ts';
import { checkSuccessfulCalls, createWorkloadCheckers } from './judge-calls.ts';
import { checkRegister, toTraceVerdict } from './judge-register.ts';

/** Maximum duration of an operation: 250 ms in the profiles `lan` and `drill`, for a timeout of 200 ms and round trips. */
const MAX_STALL_TICKS = 250;

/** The function of each checker, with the settings that it takes from the scenario. */
export const CHECKER_FUNCTIONS: Readonly<Record<CheckerName, (run: CheckerInput) => Judgement>> = {
  'acknowledged-writes': ({ trace }) => checkAcknowledgedWrites(trace),
  'no-fabricated-value': checkNoFabrication,
  'no-resurrection': ({ trace }) => checkNoResurrection(trace),
  agreement: ({ trace }) => checkAgreement(trace),
  always: ({ trace }) => checkAlways(trace),
  'unique-versions': ({ trace }) => checkUniqueVersions(trace),
  'one-outcome': ({ trace }) => checkOneOutcome(trace),
  'quorum-arithmetic': checkQuorums,
  'expected-reads': ({ trace, scenario }) => checkExpectedReads(trace, expectedReads(scenario)),
  counters: ({ trace }) => checkCounters(trace),
  availability: checkCompletedShare,
  'exact-replicas': ({ trace, scenario }) => checkExactReplicas(trace, resolveSettings(scenario)),
  'ring-agreement': ({ trace, scenario }) =>
    checkRingAgreement(trace, { clusterOf: createClusterLookup(scenario) }),
  'agreed-ring': ({ trace, scenario }) =>
    checkAgreedRing(trace, { clusterOf: createClusterLookup(scenario) }),
  'detector-completeness': ({ trace, scenario }) =>
    checkDetectorCompleteness(trace, { withinTicks: removalTicks(scenario) }),
  'detector-accuracy': ({ trace, scenario }) =>
    checkDetectorAccuracy(trace, {
      lookBackTicks: removalTicks(scenario),
      isObserverPauseExcused: !resolveSettings(scenario).excuseByOwnLag,
      isExcusedBy: createLinkExcuse(scenario),
    }),
  'minimal-movement': ({ trace, scenario }) =>
    checkMinimalMovement(trace, { createPreferenceLists: createRingLookup(scenario) }),
  'complete-listings': ({ trace, scenario }) =>
    checkCompleteListings(trace, { settleTicks: computeSettleTicks(scenario) }),
  watches: ({ trace }) => checkWatches(trace),
  'bounded-stall': ({ trace }) => checkBoundedStall(trace, { maxTicks: MAX_STALL_TICKS }),
  staleness: ({ trace, wanted }) =>
    checkStaleness(trace, { maxAgeTicks: Number(/[0-9]+/.exec(wanted)?.[0] ?? 0) }),
  convergence: ({ trace }) => checkConvergence(trace),
  register: checkRegister,
  ...createWorkloadCheckers(),
};

/**
 * The values that reads should return, by request number. Reads of classic testcases are graded by points
 * instead.
 */
export function expectedReads({ acts, grading }: Scenario): ReadonlyMap<RequestId, string | null> {
  const reads = new Map<RequestId, string | null>();
  if (grading !== undefined) return reads;
  for (const act of acts) {
    if (act.kind !== 'request' || act.operation.kind !== 'read') continue;
    if (act.expected !== null || act.absent === true) reads.set(requestId(act.request), act.expected);
  }
  return reads;
}

function checkQuorums({ trace, scenario }: CheckerInput): Judgement {
  const settings = resolveSettings(scenario);
  return checkQuorumArithmetic(trace, {
    requiredReplies: (operation) => getRequiredReplies(settings, operation),
    usesSingleReplica: (operation) => usesSingleReplica(settings, operation),
    createPreferenceLists: createRingLookup(scenario),
  });
}

/** Number of replicas that must have replied before an operation succeeds, depending on its level. */
function getRequiredReplies(settings: Settings, operation: Operation | undefined): number {
  return usesSingleReplica(settings, operation) ? 1 : settings.quorum;
}

function usesSingleReplica({ level }: Settings, operation: Operation | undefined): boolean {
  return operation?.kind !== 'cas' && (operation?.level ?? level) === 'one';
}

/** Checks the share of completed operations. The expectation names the share; `holds` stands for half of them. */
function checkCompletedShare({ trace, scenario, wanted }: CheckerInput): Judgement {
  const minShare = parseShare(wanted) ?? { numerator: 1, denominator: 2 };
  if (scenario.protocol?.speaks !== undefined) return checkSuccessfulCalls(trace, minShare);
  return checkAvailability(trace, {
    minShare,
    hasIntactMajority: leavesMajority(scenario, resolveSettings(scenario)),
  });
}

/** Time after the last fault until all members are known again, have their records, and were compared once. */
function computeSettleTicks(scenario: Scenario): number {
  const { antiEntropyIntervalTicks, stabilizeStaggerTicks } = resolveSettings(scenario);
  return removalTicks(scenario) + stabilizeStaggerTicks + antiEntropyIntervalTicks;
}

function createClusterLookup({ hosts }: Scenario): (node: number) => string {
  return (node) => hosts[hostNumber(node, hosts.length) - 1]?.cluster ?? '';
}

function createRingLookup(
  scenario: Scenario,
): (members: readonly number[]) => (key: Key) => readonly number[] {
  const { replicas, tokensPerNode } = resolveSettings(scenario);
  const seats = assignSeats(scenario.hosts);
  const getSeat = (member: number) => seats[hostNumber(member, seats.length) - 1] ?? PLAIN_SEAT;
  return (members) => {
    const ids = Int32Array.from(members);
    const ring = new Ring({ ids, seats: ids.map(getSeat) }, tokensPerNode);
    return (key) => ring.preferenceList(key, replicas);
  };
}

/** Checks both what clients read and what nodes have at the end. */
function checkNoFabrication({ trace, clients }: CheckerInput): Judgement {
  const history = clients.history();
  const records = checkNoFabricatedRecord(trace);
  const verdict = mergeVerdicts([toTraceVerdict(checkNoFabricatedValue(history), clients), records.verdict]);
  const operations = count(history.size, 'operation');
  // Without a survey no records were checked, since the final state of the nodes is unknown.
  return { verdict, seen: trace.surveys.length === 0 ? operations : `${operations}, ${records.seen}` };
}

/**
 * Whether every key has a majority of replicas that no fault affects, whichever hosts store it. A fault of all links
 * affects no host in particular, so it does not count. If a fault chooses its hosts during the run, it may affect any.
 */
function leavesMajority({ acts, hosts }: Scenario, { replicas, quorum }: Settings): boolean {
  const affected = new Set<number>();
  for (const act of acts) {
    const actHosts = findAffectedHosts(act, hosts.length);
    if (actHosts === undefined) return false;
    for (const host of actHosts) affected.add(host);
  }
  return affected.size <= Math.min(replicas, hosts.length) - quorum;
}

/** The hosts that an act may affect; undefined if that is unknown before the run. */
function findAffectedHosts(act: Act, hosts: number): readonly number[] | undefined {
  if (act.kind === 'install-fault')
    return act.linkFault.kind === 'partition'
      ? listHostsOutsideLargest(act.linkFault.groups, hosts)
      : listEndHosts(getLinks(act.linkFault));
  if (!('hosts' in act) || (act.kind !== 'isolate' && getHostFault(act).endAction === undefined)) return [];
  return act.hosts.kind === 'numbers' ? act.hosts.numbers : undefined;
}

function listEndHosts({ from, to }: LinkSet): readonly number[] {
  return from ?? to ?? [];
}

/** The hosts of a partition outside its largest group. Hosts in no group keep all their links. */
function listHostsOutsideLargest(groups: readonly (readonly number[])[], hosts: number): readonly number[] {
  const largest = groups.reduce((max, group) => Math.max(max, group.length), 0);
  const largestIndex = groups.findIndex((group) => group.length === largest);
  const otherHosts = groups.flatMap((group, index) => (index === largestIndex ? [] : group));
  return otherHosts.length < hosts ? otherHosts : [];
}
