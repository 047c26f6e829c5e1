/** Says what the runs of a cluster have tested, and what they have not. */
import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import { UNCHECKED } from '../../../scenario/expectation.ts';
import { FIRST_SWARM_ACT_NUMBER } from '../../../scenario/faults/expansion/expansion.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { adviseDeletes, listTargetHosts, omitsDeletes } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Coverage } from '../../run/recovery/coverage.ts';
import { hadFault, listIdleActions } from '../../run/recovery/coverage.ts';
import { wrapText } from './story.ts';

const USUAL_FAULTS = [
  'power failure',
  'kill',
  'pause',
  'partition',
  'disk stall',
  'lost disk',
  'clock fault',
];

export function formatCoverage({
  faults,
  leaderChanges,
  restarts,
  writesReadBack,
  sampledKeys,
  busy,
  actions = {},
}: Coverage): readonly string[] {
  const counts = Object.entries(faults).map(([name, count]) => (count === 1 ? name : `${name} (${count})`));
  const facts = [
    `${formatCount(writesReadBack, 'acknowledged write')} read back`,
    ...(sampledKeys ? [`${formatCount(sampledKeys, 'key')} read at only a sample of the hosts`] : []),
    ...(leaderChanges === null ? [] : [`${formatCount(leaderChanges, 'change')} of leader`]),
    ...(restarts === 0 ? [] : [`${formatCount(restarts, 'restart')} of a process that had ended by itself`]),
  ];
  return [
    ...formatLabeled(
      'faults',
      counts.join(', ') || (busy ? 'only those of a busy machine' : 'none took effect'),
    ),
    ...(busy
      ? formatLabeled(
          'busy',
          `${formatCount(busy.burstOperations, 'operation')} in bursts, ${formatCount(busy.stalledThreads, 'stalled thread')}, ${formatCount(busy.withheldValues, 'withheld value')}`,
        )
      : []),
    ...Object.entries(actions).flatMap(([name, { begun, succeeded, reason }]) =>
      formatLabeled(
        'action',
        `${name} ${begun === 0 ? 'never began' : `succeeded ${succeeded} of ${formatCount(begun, 'time')}`}${succeeded === 0 && reason ? `: ${sanitize(reason)}` : ''}`,
      ),
    ),
    ...formatLabeled('tested', facts.join(', ')),
  ];
}

export function formatLabeled(label: string, text: string): readonly string[] {
  const prefix = `  ${label.padEnd(6)}  `;
  return wrapText(text, prefix, ' '.repeat(prefix.length));
}

/** Returns one line with what the pass of a cluster leaves open. */
export function listGaps(scenario: Scenario, tested: Coverage | undefined): readonly string[] {
  const { recoveryTicks, expectations, system } = scenario;
  const { reading = Infinity, denying = 0 } = system?.findNorm(scenario) ?? {};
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
