import { type OperationResult, writtenValue } from '../../../../base/model/operation.ts';
import { type EventOf, getReadValue } from '../../../../check/trace/trace-index.ts';
import { UNCHECKED } from '../../../../scenario/expectation.ts';
import { allowsLoss, formatExpect, isUnchecked } from '../../../../scenario/promises.ts';
import { listPossibleTargets, type Scenario } from '../../../../scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { readFaultChange } from '../../../../sim/trace/fault-periods.ts';
import type { CommonNote } from '../../../../sim/trace/kinds.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';

/** Follows the faults after which no read has returned what was written before them. */
export class ReadsAfterFaults {
  readonly #scenario: Scenario;
  readonly #openRequests = new Map<number, EventOf<'requested'>>();
  /** When each write was sent, by its key and value. */
  readonly #writeTicks = new Map<string, number>();
  /** When the last write of each key was acknowledged. */
  readonly #keyTicks = new Map<string, number>();
  readonly #startedNodes = new Set<number>();
  /** After a fault that cannot have lost anything, any read will do. */
  #unread: readonly { readonly tick: number; readonly mayLose: boolean }[] = [];
  #hasData = false;
  #isFinal = false;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  /** The time of the first such fault. */
  get unreadTick(): number | undefined {
    return this.#unread[0]?.tick;
  }

  add(event: RareEvent): void {
    if (event.kind === 'recovery-began') this.#isFinal = true;
    if (!this.#isFinal && this.#beginsFault(event))
      this.#unread = [...this.#unread, { tick: event.tick, mayLose: this.#hasData && !keepsData(event) }];
    if (event.kind === 'host-started') this.#startedNodes.add(event.node);
    if (event.kind === 'host-crashed') this.#startedNodes.delete(event.node);
    if (event.kind === 'requested') this.#addRequest(event);
    if (event.kind !== 'replied' && event.kind !== 'gave-up') return;
    const call = this.#openRequests.get(event.request);
    this.#openRequests.delete(event.request);
    if (call !== undefined)
      this.#addResult(call, event.tick, event.kind === 'replied' ? event.outcome : undefined);
  }

  #addRequest(call: EventOf<'requested'>): void {
    this.#openRequests.set(call.request, call);
    const { operation, tick } = call;
    if (operation.kind === 'read') return;
    this.#keyTicks.delete(operation.key);
    this.#writeTicks.set(`${operation.key} ${writtenValue(operation)}`, tick);
  }

  #addResult(
    { operation, client, tick: sentTick }: EventOf<'requested'>,
    tick: number,
    outcome?: OperationResult,
  ): void {
    const { kind, key } = operation;
    const value = outcome && getReadValue(outcome);
    // A read that should have returned an earlier value counts too, since the checkers report it.
    if (kind === 'read' && (value !== undefined || this.#isFinal))
      this.addSuccess(
        sentTick,
        this.#writeTicks.get(`${key} ${value}`) ?? this.#keyTicks.get(key) ?? Infinity,
      );
    if (kind === 'read' || outcome?.kind !== 'ok') return;
    // A scripted request without a client need not be a write.
    this.#hasData ||= client !== undefined;
    this.#keyTicks.set(key, tick);
  }

  /** In a workload of calls, such as transactions, any call counts as a read of all that was written. */
  addSuccess(sentTick: number, writeTick = -Infinity): void {
    // A read that no checker judges shows nothing.
    if (!this.#isFinal && isUnchecked(this.#scenario, 'register')) return;
    this.#unread = this.#unread.filter(
      ({ tick, mayLose }) => sentTick < tick || (mayLose && writeTick > tick),
    );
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

/** Whether the load leaves values from before each fault to the final reads. Rounds do so unless told otherwise. */
export function keepsOldValues({ roundLimits, recoveryTicks, workload }: Scenario): boolean {
  return roundLimits !== undefined || (recoveryTicks !== undefined && Boolean(workload?.once?.numerator));
}

/** These faults leave the memory and the disk of each host as they are. */
function keepsData(event: RareEvent): boolean {
  const kind = readFaultChange(event)?.begins?.kind;
  return kind === 'link' || kind === 'loss' || kind === 'paused' || kind === 'slow' || kind === 'clock';
}

/** The state of a workload when its run ends. */
interface WorkloadEnd {
  readonly unreadTick: number | undefined;
  readonly hasFinalReads: boolean;
  readonly unsentCount: number;
  readonly hasListener: boolean;
}

/** Says if the workload has not read its earlier data after a fault, or has not sent all operations. */
export function describeUntested(scenario: Scenario, end: WorkloadEnd): CommonNote | undefined {
  if (end.unreadTick !== undefined && !allowsLoss(scenario)) {
    const getFinalReads = scenario.workload?.finalReads ? 'add heal' : 'remove end, or set finalReads: true,';
    const advice = end.hasFinalReads
      ? 'add once: 2/3 to workload to keep such values'
      : `${getFinalReads} to get final reads`;
    const allowing = formatExpect([{ checker: 'acknowledged-writes', wanted: UNCHECKED }]);
    // If both were allowed, nothing would be left to check.
    const [reads, alternative] =
      isUnchecked(scenario, 'register') && !end.hasFinalReads
        ? ['is checked after the last fault', '']
        : [
            `after the fault at ${end.unreadTick} ms returned a value from before it`,
            `, or allow a loss with ${allowing}`,
          ];
    const text = `no read ${reads}, so a loss of data would not show; ${advice}${alternative}`;
    return { kind: 'untested', text };
  }
  if (end.unsentCount === 0 || scenario.recoveryTicks !== undefined) return undefined;
  // `end` alone would turn the final reads off.
  const advice = end.hasFinalReads
    ? 'set a later end together with finalReads: true, or fewer operations'
    : 'set a later end';
  const reason = end.hasListener
    ? `the run has ended; ${advice}`
    : 'no host of its target listens at the end';
  return {
    kind: 'warned',
    text: `the workload has not sent ${end.unsentCount} of its operations, since ${reason}`,
  };
}
