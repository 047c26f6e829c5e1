import type { OperationResult } from '../../../../base/model/operation.ts';
import { UNCHECKED } from '../../../../sim/scenario/expectation.ts';
import { allowsLoss, formatExpect, isUnchecked } from '../../../../sim/scenario/promises.ts';
import { listPossibleTargets, type Scenario } from '../../../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { readFaultChange } from '../../../../sim/trace/fault-periods.ts';
import type { CommonNote } from '../../../../sim/trace/kinds.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';

/** Follows whether a read that was sent after the last fault has succeeded. */
export class ReadsAfterFaults {
  readonly #scenario: Scenario;
  /** When each read in flight was sent, by its request. */
  readonly #sentTicks = new Map<number, number>();
  readonly #startedNodes = new Set<number>();
  #lastReadTick = -1;
  #lastFaultTick = -1;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  /** False if there was no fault. */
  get isUnread(): boolean {
    // A read that no checker judges shows nothing.
    return (isUnchecked(this.#scenario, 'register') ? -1 : this.#lastReadTick) < this.#lastFaultTick;
  }

  add(event: RareEvent): void {
    if (this.#beginsFault(event)) this.#lastFaultTick = event.tick;
    if (event.kind === 'host-started') this.#startedNodes.add(event.node);
    if (event.kind === 'host-crashed') this.#startedNodes.delete(event.node);
    if (event.kind === 'requested' && event.operation.kind === 'read')
      this.#sentTicks.set(event.request, event.tick);
    if (event.kind !== 'replied' && event.kind !== 'gave-up') return;
    if (event.kind === 'replied' && hasRead(event.outcome))
      this.addSuccess(this.#sentTicks.get(event.request) ?? -1);
    this.#sentTicks.delete(event.request);
  }

  /** In a workload of calls, such as transactions, any call counts as a read. */
  addSuccess(sentTick: number): void {
    this.#lastReadTick = Math.max(this.#lastReadTick, sentTick);
  }

  #beginsFault(event: RareEvent): boolean {
    // The restart of a running host replaces its process, and has no other event.
    if (event.kind === 'host-started') return this.#startedNodes.has(event.node);
    // A process that ends by itself counts only on a target, since jobs do so all the time.
    if (event.kind === 'noted' && event.note.kind === 'process-exited')
      return listPossibleTargets(this.#scenario).includes(
        hostNumber(event.node, this.#scenario.hosts.length),
      );
    return readFaultChange(event)?.begins !== undefined;
  }
}

function hasRead(outcome: OperationResult): boolean {
  return outcome.kind === 'ok' || (outcome.kind === 'failed' && outcome.reason === 'not-found');
}

/** The state of a workload when its run ends. */
interface WorkloadEnd {
  readonly isUnread: boolean;
  readonly unsentCount: number;
  readonly hasListener: boolean;
}

/** Says if the workload has read nothing after the last fault, or has not sent all operations. */
export function describeUntested(scenario: Scenario, end: WorkloadEnd): CommonNote | undefined {
  if (end.isUnread && !allowsLoss(scenario)) {
    const advice = scenario.workload?.finalReads ? 'add heal' : 'remove end, or set finalReads: true,';
    const allowing = formatExpect([{ checker: 'acknowledged-writes', wanted: UNCHECKED }]);
    // If both were allowed, nothing would be left to check.
    const [reads, alternative] = isUnchecked(scenario, 'register')
      ? ['is checked', '']
      : ['succeeded', `, or allow a loss with ${allowing}`];
    const text = `no read ${reads} after the last fault, so a loss of data would not show; ${advice} to get final reads${alternative}`;
    return { kind: 'untested', text };
  }
  if (end.unsentCount === 0) return undefined;
  const reason = end.hasListener
    ? 'the run has ended; set a later end'
    : 'no host of its target listens at the end';
  return {
    kind: 'warned',
    text: `the workload has not sent ${end.unsentCount} of its operations, since ${reason}`,
  };
}
