/** Says what the runs of a cluster have not tested. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import { type Coverage, hadFault, listIdleActions } from '../../../runner/run/recovery/coverage.ts';
import { UNCHECKED } from '../../../scenario/expectation.ts';
import { FIRST_SWARM_ACT_NUMBER } from '../../../scenario/faults/expansion/expansion.ts';
import { listTargetHosts, type Scenario } from '../../../scenario/scenario.ts';
import { listWrites } from '../../../sim/workloads/workload-plan.ts';
import { findStoreApi } from '../../plan/scenario.ts';

const USUAL_FAULTS = [
  'power failure',
  'kill',
  'pause',
  'partition',
  'disk stall',
  'lost disk',
  'clock fault',
];

/** Returns one line with what the pass of a cluster leaves open. */
export function listGaps(scenario: Scenario, tested: Coverage | undefined): readonly string[] {
  const { recoveryTicks, expectations, baseline } = scenario;
  const { reading = Infinity, denying = 0 } = baseline?.norm ?? {};
  const gaps = [
    ...USUAL_FAULTS.filter((name) => !hadFault(tested, name)).map((name) => `${name}s`),
    ...(tested?.busy?.burstOperations || !scenario.roundLimits ? [] : ['bursts']),
    ...listIdleActions(tested),
    ...expectations.flatMap(({ checker, wanted }) => (wanted === UNCHECKED ? [checker] : [])),
    ...(reading - denying < listTargetHosts(scenario).length
      ? ['the copies on hosts that refuse reads']
      : []),
    ...(omitsDeletes(scenario) ? [`deletes${adviseDeletes(scenario)}`] : []),
  ];
  return recoveryTicks === undefined || gaps.length === 0 ? [] : [`not tested: ${joinWithAnd(gaps)}`];
}

/** Returns a warning for the pass of a workload on services that had no faults. */
export function recommendFaults(scenario: Scenario): readonly string[] {
  const hasFaults =
    isSwarm(scenario) || scenario.acts.some(({ kind }) => kind !== 'heal' && kind !== 'request');
  return scenario.workload?.target === undefined || hasFaults
    ? []
    : ['this scenario has no faults, so no crash or partition was tested; add swarm: { rounds: 6 }'];
}

/** Returns the advice for a sweep of a cluster that has a swarm without rounds. */
export function recommendRounds(scenario: Scenario): readonly string[] {
  return isSwarm(scenario) && scenario.workload?.target !== undefined && scenario.recoveryTicks === undefined
    ? [
        'this swarm has only a few short faults; swarm: { rounds: 6 } also tests failovers and power failures of all hosts',
      ]
    : [];
}

function isSwarm({ acts, hasDefaultHeal, roundLimits }: Scenario): boolean {
  return (
    hasDefaultHeal === true ||
    roundLimits !== undefined ||
    acts.some(({ number }) => number >= FIRST_SWARM_ACT_NUMBER)
  );
}

/** Whether a workload writes the keys of services, and neither it nor a scripted request deletes one. */
export function omitsDeletes({ workload, acts }: Scenario): boolean {
  return (
    workload?.target !== undefined &&
    !workload.deletes &&
    !acts.some((act) => act.kind === 'request' && act.operation.kind === 'delete') &&
    listWrites(workload.kind).includes('put')
  );
}

export function adviseDeletes(scenario: Scenario): string {
  return findStoreApi(scenario)?.delete ? ' (set deletes: true in the workload)' : '';
}
