/** How the scenarios of services are shrunk. */

import { assert } from '../../base/lib/assert.ts';
import type { Failure } from '../../runner/explain/identity/failures.ts';
import { removeActGroups, removeActsByKind } from '../../runner/shrink/act-groups.ts';
import { removeCrashPoints } from '../../runner/shrink/crash-points.ts';
import { removeHosts } from '../../runner/shrink/fewer-hosts.ts';
import { simplifyLatency } from '../../runner/shrink/network.ts';
import { renumberActs, resetStartTicksAndRemarks } from '../../runner/shrink/normalize.ts';
import type { ShrinkSearch } from '../../runner/shrink/search.ts';
import {
  FAULT_PASSES,
  MAX_CONFIRMING_RUNS,
  PASSES,
  type Pass,
  type Reduce,
  type Shrinking,
  type ShrinkOptions,
  type ShrinkResult,
} from '../../runner/shrink/shrink.ts';
import { closeGaps, endEarlier, shortenFaults } from '../../runner/shrink/times.ts';
import { RECOVERY_CHECKERS } from '../../scenario/expectation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { findScripts } from '../plan/scenario.ts';

/** A process's random numbers depend on its host number, so after renumbering, the same failure may need another seed. */
const EXTRA_SEEDS = 8;
/** A run of services is slow, and finding a time to the millisecond takes many runs. So these passes come last. */
const LAST_PASSES = [endEarlier, shortenFaults, closeGaps];

const SHORT_RECOVERY_DIVISOR = 10;
/** A process that was restarted needs most of this time to count as up. */
const MIN_SHORT_RECOVERY_TICKS = 6000;
/** With fewer runs, too many of them would only confirm. */
const MIN_RUNS_FOR_SHORT_RECOVERY = 12;

export const SERVICES_SHRINKING: Shrinking = {
  passes: [
    removeActsByKind,
    removeCrashPoints,
    ...PASSES.filter((pass) => pass !== removeActGroups && !LAST_PASSES.includes(pass)).flatMap(adaptPass),
    ...LAST_PASSES,
  ],
  faultPasses: FAULT_PASSES.flatMap(adaptPass),
  reduce(scenario, options, reduce) {
    assert(findScripts(scenario) === undefined, 'a scenario with scripts is shrunk only as it was played');
    return (scenario.recoveryTicks ?? 0) > 2 * MIN_SHORT_RECOVERY_TICKS &&
      options.runs >= MIN_RUNS_FOR_SHORT_RECOVERY
      ? reduceWithShortRecovery(scenario, options, reduce)
      : reduce(scenario, options);
  },
  // Only the failures of clusters are recorded as findings.
  describeOrigin: ({ roundLimits, recoveryTicks }, search, key) => {
    if (roundLimits) return { search, key };
    return recoveryTicks === undefined ? undefined : { search, sweep: true, key };
  },
};

/** Returns what takes the place of one of the store's passes. */
function adaptPass(pass: Pass): readonly Pass[] {
  if (pass === simplifyLatency) return [pass, keepWritesWhole, removeStalls];
  if (pass === removeHosts) return [(search) => removeHosts(search, EXTRA_SEEDS)];
  return pass === resetStartTicksAndRemarks ? [] : [pass];
}

/** Has each write to a connection arrive as one read, unless the failure needs reads that are merged or split. */
function keepWritesWhole(search: ShrinkSearch): void {
  const { best } = search;
  if (best.network.reads === undefined)
    search.keepIfFails({ ...best, network: { ...best.network, reads: 'whole' } });
}

function removeStalls(search: ShrinkSearch): void {
  const { best } = search;
  if (best.network.stalls) search.keepIfFails({ ...best, network: { ...best.network, stalls: false } });
}

/**
 * A failing run spends most of its time waiting for a recovery that never comes, so candidates wait less. But a cluster
 * that is merely slow fails those too. If the result does not fail with the full time, the shrinking begins anew with that.
 */
function reduceWithShortRecovery(
  scenario: Scenario,
  options: ShrinkOptions,
  reduce: Reduce,
): ShrinkResult | undefined {
  const { recoveryTicks = 0 } = scenario;
  const { knownFailure, onKept, ...limits } = options;
  const shortTicks = Math.max(MIN_SHORT_RECOVERY_TICKS, Math.ceil(recoveryTicks / SHORT_RECOVERY_DIVISOR));
  const start = { ...scenario, recoveryTicks: shortTicks };
  const confirm = (result: Scenario): ShrinkResult | undefined =>
    reduce({ ...result, recoveryTicks }, { ...limits, runs: 1 });
  let confirmedActCount = scenario.acts.length;
  /** Only what really fails is reported. If that takes a run, it is done whenever half of the acts are gone. */
  const report = (kept: Scenario, failure: Failure): void => {
    if (!RECOVERY_CHECKERS.some((checker) => checker === failure.identity.checker))
      return onKept?.({ ...kept, recoveryTicks }, failure);
    if (2 * kept.acts.length > confirmedActCount) return;
    confirmedActCount = kept.acts.length;
    const confirmed = confirm(kept);
    if (confirmed) onKept?.(confirmed.scenario, confirmed.failure);
  };
  if (knownFailure) onKept?.(scenario, knownFailure);
  const short = reduce(start, {
    ...limits,
    runs: options.runs - MAX_CONFIRMING_RUNS,
    ...(onKept && { onKept: report }),
  });
  let runs = short?.runs ?? 1;
  if (short?.scenario === start && knownFailure) return { ...short, scenario, failure: knownFailure };
  if (short !== undefined)
    // A search that has run out of time has not renumbered its acts.
    for (const result of [
      ...(short.isMinimal || short.scenario === start ? [] : [renumberActs(short.scenario)]),
      short.scenario,
    ]) {
      runs += 1;
      const confirmed = confirm(result);
      if (confirmed) return { ...short, scenario: confirmed.scenario, failure: confirmed.failure, runs };
    }
  const full = reduce(scenario, { ...options, runs: Math.max(1, options.runs - runs) });
  return full && { ...full, runs: runs + full.runs };
}
