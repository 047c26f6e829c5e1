/** What a run has not tested. Cells, saved runs and the search for an earlier cause all rely on `listGaps`. */

import { type Access, isWrite } from '../../../check/recovery/accesses.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import { listAccesses } from '../../../runner/run/recovery/judge-recovery.ts';
import { type IdleFunction, listIdleFunctions } from '../../../runner/run/recovery/judge-workload.ts';
import type { Tally } from '../../../runner/run/tally.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { BUSY, NO_FAULT } from '../../nemesis/catalogue.ts';
import type { Situation } from './situations.ts';

export interface Gap {
  /** `undecided` and `evidence` are about the checks of the run. The others are about what it was to bring about. */
  readonly kind: 'undecided' | 'evidence' | 'fault' | 'action' | 'crash-point' | 'function';
  /** Tells it from other gaps in `findings.json`. */
  readonly id: string;
  readonly reason: string;
}

/** What a run was to bring about, as far as its tally does not say. */
export interface FaultFacts {
  readonly actions: readonly string[];
  /** Why faults were skipped. */
  readonly skips: readonly string[];
  readonly unreachedPoint: string | undefined;
  /** Whether a host has stopped before any write had succeeded. */
  readonly isCrashEarly: boolean;
  readonly hasPreemption: boolean;
  readonly hasWithholding: boolean;
  readonly hasFaultyDisk: boolean;
  readonly idleFunctions: readonly IdleFunction[];
}

export interface TestedRun extends Tally {
  readonly facts?: Partial<FaultFacts>;
  /** How many writes or syncs of data files have failed. */
  readonly refusedWrites?: number;
}

/** A saved run needs each of its faults. A row's run needs the fault of its row, and a mixture needs only some fault. */
export type Purpose = 'saved' | { readonly situation: Situation; readonly scenario: Scenario };

/** If one of these is undecided, no other verdict of the run means anything. */
const PRECONDITIONS: readonly string[] = ['workload', 'fully-simulated', 'exercised', 'tracer'];

/** Returns the most telling gap first. A run without gaps is evidence for the checkers that `isAsked` selects. */
export function listGaps(
  run: TestedRun,
  purpose: Purpose,
  isAsked: (checker: string) => boolean,
): readonly Gap[] {
  const { idle, reasons, tested, refusedWrites, facts = {} } = run;
  const gaps: Gap[] = [];
  const add = (kind: Gap['kind'], id: string, reason: string): void => void gaps.push({ kind, id, reason });
  const matters = (checker: string): boolean => isAsked(checker) || PRECONDITIONS.includes(checker);
  for (const [checker, reason] of Object.entries(reasons))
    if (matters(checker)) add('undecided', checker, reason);
  if (tested === undefined)
    return [...gaps, { kind: 'evidence', id: 'error', reason: 'an error has ended the run' }];

  const { faults, actions = {}, busy, writesReadBack } = tested;
  const [isSaved, row] = purpose === 'saved' ? [true] : [false, purpose];
  // In a mixture, one fault may well keep another one, or an action, from taking effect.
  const needsAll = isSaved || row?.situation.plan !== undefined;
  for (const [name, { succeeded, reason = 'it was not begun' }] of Object.entries(needsAll ? actions : {}))
    if (succeeded === 0 && (!isSaved || facts.actions?.includes(name)))
      add('action', `action ${name}`, `the action ${name} has not succeeded: ${reason}`);
  // A row goes on to other crash points, so only a saved run misses one.
  if (isSaved && facts.unreachedPoint)
    add('crash-point', 'crash point', `no host has reached the crash point \`${facts.unreachedPoint}\``);
  for (const reason of (needsAll && facts.skips) || [])
    add('fault', reason, `a fault was skipped: ${reason}`);
  if (row) {
    const { name, choice } = row.situation;
    if (
      name !== NO_FAULT &&
      Object.keys(faults).length === 0 &&
      !Object.values(actions).some(({ succeeded }) => succeeded > 0)
    )
      add('fault', 'faults', 'no fault took effect');
    if (name === BUSY && !busy && row.scenario.roundLimits?.busy?.hasBursts)
      add('fault', 'burst', 'no burst took effect');
    for (const kind of needsAll && refusedWrites === 0 ? (choice?.kinds ?? []) : [])
      if (kind === 'full' || kind === 'eio') add('fault', 'disk', DISK_GAPS[kind]);
  } else {
    if (facts.isCrashEarly) add('fault', 'early crash', 'no write has succeeded before the first crash');
    if (facts.hasPreemption && !busy?.stalledThreads) add('fault', 'preempt', 'no thread was stalled');
    if (facts.hasWithholding && !busy?.withheldValues) add('fault', 'withhold', 'no value was withheld');
    if (facts.hasFaultyDisk && refusedWrites === 0)
      add('fault', 'disk', 'no faulty disk has refused a write or a sync');
  }

  if (writesReadBack === 0) add('evidence', 'writes', 'no write could be read back');
  for (const checker of idle.filter(matters))
    if (checker === 'workload' && facts.idleFunctions?.length)
      for (const { name, reason } of facts.idleFunctions) add('function', name, reason);
    else add('evidence', checker, `the checker ${checker} had nothing to check`);
  return gaps;
}

const DISK_GAPS = {
  full: 'no full disk has refused a write of data; a larger workload.valueSize uses up reserved space',
  eio: 'no sync has failed; make the store sync its writes, or remove eio from swarm.faults',
};

/** An edit of the store can remove a crash point, or delay the first write. */
export function collectFaultFacts(
  scenario: Scenario,
  events: readonly RareEvent[],
  trace: TraceIndex,
): FaultFacts {
  const { acts } = scenario;
  const reached = events.flatMap((event) => (event.kind === 'crash-point-reached' ? event.actTick : []));
  const unreached = acts.filter((act) => act.kind === 'crash-at').findLast(({ at }) => !reached.includes(at));
  const crash = events.find((event) =>
    ['down', 'signal'].includes(`${readFaultChange(event)?.begins?.kind}`),
  );
  const isEarlierWrite = (access: Access): boolean =>
    isWrite(access) && access.outcome === 'ok' && (access.end?.event.tick ?? Infinity) <= (crash?.tick ?? 0);
  return {
    actions: [...new Set(acts.flatMap((act) => (act.kind === 'action' ? act.name : [])))],
    skips: [...new Set(events.flatMap((event) => (event.kind === 'act-skipped' ? event.reason : [])))],
    unreachedPoint: unreached?.points[0],
    isCrashEarly: crash !== undefined && !listAccesses(trace, scenario).some(isEarlierWrite),
    hasPreemption: acts.some(({ kind }) => kind === 'preempt'),
    hasWithholding: acts.some(({ kind }) => kind === 'withhold'),
    hasFaultyDisk: events.some((event) => event.kind === 'disk-changed' && `${event.fault}` in DISK_GAPS),
    idleFunctions: listIdleFunctions(trace, scenario, undefined, scenario.baseline?.lines !== undefined),
  };
}
