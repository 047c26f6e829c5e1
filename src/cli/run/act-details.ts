import { joinWithAnd } from '../../base/lib/words.ts';
import { describeFault } from '../../runner/explain/steps/describe-fault.ts';
import type { ActDetails } from '../../runner/report/terminal/act-formatter.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { isStandby } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { formatSelector } from '../../sim/acts/host-selector.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

const formatRank = (rank: number): string => ['PRIMARY', 'SECONDARY', 'TERTIARY'][rank] ?? `${rank + 1}th`;

/**
 * Creates the lookups that `ActFormatter` uses to print acts (a scenario's scheduled faults and requests)
 * with details that are in the scenario but not in the trace.
 */
export function createActDetails(scenario: Scenario): ActDetails {
  const wording = createWording(scenario);
  return {
    hostOf: (node) => hostNumber(node, scenario.hosts.length),
    isStandby: (node) => isStandby(scenario.hosts, hostNumber(node, scenario.hosts.length)),
    detailOf: (event, readyTick) => {
      if (event.kind === 'host-crashed') return describeCrashTarget(event, scenario);
      return describeFault(event, scenario, { ...wording, names: wording.labels }, readyTick);
    },
  };
}

/** Explains how the target of a crash was selected; undefined if the scenario simply named it. */
function describeCrashTarget(
  { tick, node }: Extract<RareEvent, { readonly kind: 'host-crashed' }>,
  { acts, grading, hosts }: Scenario,
): string | undefined {
  for (const act of acts) {
    if (act.kind !== 'crash' || act.at !== tick) continue;
    if (act.hosts.kind === 'bystander') return `not a replica of ${act.hosts.key}`;
    if (act.hosts.kind === 'replicas') {
      const ranks = act.hosts.ranks.toSorted((a, b) => a - b).map(formatRank);
      return `the ${joinWithAnd(ranks)} ${ranks.length > 1 ? 'replicas' : 'replica'} of key ${act.hosts.key}`;
    }
    if (act.hosts.kind !== 'numbers') return formatSelector(act.hosts);
    // In a graded (classic) testcase, the numbers were not written by the user but drawn from the seed.
    if (act.hosts.numbers.includes(hostNumber(node, hosts.length)))
      return grading === undefined ? undefined : 'chosen at random';
  }
  return undefined;
}
