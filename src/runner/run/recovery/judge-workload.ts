/** The checker `workload`: whether the operations of a run were such that its other verdicts mean something. */

import { must } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { Access } from '../../../check/recovery/accesses.ts';
import { checkWorkload } from '../../../check/recovery/workload.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { Judgement } from '../../../check/trace/witness.ts';
import { undecided, vacuous } from '../../../check/verdict.ts';
import { isSentAsPut, type Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { isAtomicKind, listWrites } from '../../../sim/workloads/workload-plan.ts';
import { collectCalls } from '../judge-calls.ts';
import { listAccesses } from './judge-recovery.ts';

/** So many attempts without a success are not chance. */
const MANY_ATTEMPTS = 16;

/** @param hasWorked whether a run without faults has shown that the workload's functions succeed */
export function judgeLoad(trace: TraceIndex, scenario: Scenario, hasWorked = false): Judgement {
  const fail = (reason: string): Judgement => ({ verdict: undecided(reason), seen: reason });
  const accesses = listAccesses(trace, scenario);
  const judgement = checkWorkload(trace, accesses, scenario.hosts);
  if (judgement.verdict.kind !== 'holds') return judgement;
  const idle = listIdleFunctions(trace, scenario, accesses, hasWorked);
  // What has worked before can only have been kept out by this seed's faults, and another seed can make up for it.
  if (hasWorked && idle[0] !== undefined) return { verdict: vacuous(idle[0].reason), seen: idle[0].reason };
  const hopeless = idle.find(({ attempts }) => attempts >= MANY_ATTEMPTS);
  return hopeless === undefined ? judgement : fail(hopeless.reason);
}

/** One operation of the workload. `name` is its function, such as `cas`. */
interface Use extends Pick<Access, 'outcome' | 'isDeclined'> {
  readonly name: string;
  readonly event: RareEvent;
}

export interface IdleFunction {
  readonly name: string;
  readonly attempts: number;
  readonly reason: string;
}

function listUses(trace: TraceIndex, scenario: Scenario, accesses: readonly Access[]): readonly Use[] {
  return isAtomicKind(scenario.workload?.kind)
    ? collectCalls(trace, scenario).map(({ request, outcome, events }) => ({
        name: `${request['type']}`,
        event: events.called.event,
        outcome,
        isDeclined: outcome === 'failed',
      }))
    : accesses.map(({ call: { event }, outcome, isDeclined = false }) => ({
        name: event.kind === 'requested' ? event.operation.kind : '',
        event,
        outcome,
        isDeclined,
      }));
}

/** Returns the functions that a failure needs: those of its witness, or else all that have succeeded in its run. */
export function listNeededFunctions(
  trace: TraceIndex,
  scenario: Scenario,
  witness: readonly RareEvent[],
): readonly string[] {
  const uses = listUses(trace, scenario, listAccesses(trace, scenario)).filter(
    ({ outcome }) => outcome === 'ok',
  );
  const shown = uses.filter(({ event }) => witness.includes(event));
  return [...new Set((shown.length > 0 ? shown : uses).map(({ name }) => name))];
}

/** Returns the functions that the workload should use, and that have never succeeded. */
export function listIdleFunctions(
  trace: TraceIndex,
  scenario: Scenario,
  accesses: readonly Access[] = listAccesses(trace, scenario),
  hasWorked = false,
): readonly IdleFunction[] {
  const plan = must(scenario.workload, 'a workload');
  const uses = listUses(trace, scenario, accesses);
  const hasWrites = !isAtomicKind(plan.kind) && plan.reads.numerator < plan.reads.denominator;
  const needed = hasWrites
    ? listWrites(plan.kind).map((kind) => (isSentAsPut(scenario, kind) ? 'put' : kind))
    : [];
  return [...new Set([...needed, ...uses.map(({ name }) => name)])].flatMap((name) => {
    const own = uses.filter((use) => use.name === name);
    // A few writes may all meet a condition that does not hold.
    const declinedCount = own.filter(({ isDeclined }) => isDeclined).length;
    const isChance = hasWorked && declinedCount > 0 && declinedCount < MANY_ATTEMPTS;
    if (isChance || own.some(({ outcome }) => outcome === 'ok')) return [];
    const error = trace.lastErrors.get(name);
    const reason =
      own.length === 0
        ? `the workload sent no ${name}`
        : `no ${name} succeeded in ${formatCount(own.length, 'attempt')}`;
    return [
      { name, attempts: own.length, reason: error === undefined ? reason : `${reason}; last: ${error}` },
    ];
  });
}
