/**
 * Sends reads and writes to a host at its rare moments. A new leader may be wrong for one round trip, which a steady load
 * meets only if it is so heavy that it takes most of the time of a run.
 */

import { must } from '../../../../base/lib/assert.ts';
import type { RandomStream } from '../../../../base/lib/random.ts';
import { Dice, openStream } from '../../../../base/lib/random.ts';
import { NEVER } from '../../../../base/lib/ratio.ts';
import { type Key, key as toKey } from '../../../../base/model/ids.ts';
import type { Operation } from '../../../../base/model/operation.ts';
import { writtenValue } from '../../../../base/model/operation.ts';
import { createFirstWrite, drawValue } from '../../../../sim/clients/draw-operation.ts';
import type { Act } from '../../../../sim/scenario/act.ts';
import type { NamedAction } from '../../../../sim/scenario/actions.ts';
import {
  type ExpansionContext,
  FIRST_SWARM_ACT_NUMBER,
  NUMBERS_PER_ENTRY,
  numberActs,
} from '../../../../sim/scenario/expand/expansion.ts';
import { expandEntry } from '../../../../sim/scenario/faults/entry-types.ts';
import { BURST_SIZES, createDelays } from '../../../../sim/scenario/rounds/busy.ts';
import { numberEntries } from '../../../../sim/scenario/rounds/faults.ts';
import type { BusyLimits } from '../../../../sim/scenario/rounds/limits.ts';
import { listTargetHosts, type Scenario } from '../../../../sim/scenario/scenario.ts';
import type { DrawnEntry } from '../../../../sim/scenario/swarm/fault-generator.ts';
import type { WorkloadPlan } from '../../../../sim/scenario/workload.ts';
import { FIRST_PROBE_ID, isAtomicKind, isDeletedKey } from '../../../../sim/scenario/workload.ts';
import { findServer, type RareEvent } from '../../../../sim/trace/event.ts';
import { MAX_FAULTS } from './timed-fault.ts';

/** A read asks for one of so many keys that were written last. A host may lag, or may have lost old data. */
const KEY_COUNTS = [1, 1, 3, Infinity, Infinity];
/** For a host whose every line of output is of a new kind. */
const MAX_PROBES = 500;

/** Whether additional clients may write new keys and read at any host. */
export function allowsProbes(plan: WorkloadPlan): boolean {
  return !isAtomicKind(plan.kind) && plan.coordinator !== 'owner' && (plan.once?.numerator ?? 0) > 0;
}

/** A write that has ended. `number` counts the writes in the order in which they were sent. */
export interface EndedWrite {
  readonly key: Key;
  readonly host: number;
  readonly number: number;
  readonly isAcknowledged: boolean;
}

export class Prober {
  readonly acts: Act[] = [];
  writeCount = 0;
  /** The last one that was acknowledged. */
  lastWrite: EndedWrite | undefined;
  /** Whether the other hosts refuse writes, or redirect them. */
  #hasSoleWriter: boolean;
  readonly #plan: WorkloadPlan;
  readonly #targets: readonly number[];
  readonly #stream: RandomStream;
  readonly #dice: Dice;
  readonly #context: ExpansionContext;
  readonly #firstNumber: number;
  readonly #openWrites = new Map<number, Pick<EndedWrite, 'key' | 'number'>>();
  readonly #writtenKeys: Key[] = [];
  readonly #maxProbes: number;

  constructor(scenario: Scenario, maxProbes = MAX_PROBES) {
    this.#maxProbes = maxProbes;
    const { seed, workload, acts } = scenario;
    this.#firstNumber = acts.reduce(
      (first, { number }) => Math.max(first, number + NUMBERS_PER_ENTRY),
      FIRST_SWARM_ACT_NUMBER + MAX_FAULTS * NUMBERS_PER_ENTRY,
    );
    this.#hasSoleWriter = scenario.baseline?.norm?.writing === 1;
    this.#context = { seed, hostCount: scenario.hosts.length };
    this.#plan = must(workload, 'a workload');
    this.#targets = allowsProbes(this.#plan) ? listTargetHosts(scenario) : [];
    this.#stream = openStream(seed, 'explore/values');
    this.#dice = new Dice(openStream(seed, 'explore/probes'));
  }

  get soleWriter(): number | undefined {
    return this.#hasSoleWriter ? this.lastWrite?.host : undefined;
  }

  /** Whether the load itself changes keys that other clients have written. */
  get mayOverwrite(): boolean {
    const { singleWriter, once = NEVER } = this.#plan;
    return once.numerator < once.denominator && !singleWriter;
  }

  get nextRequest(): number {
    return FIRST_PROBE_ID + this.acts.length;
  }

  /** Returns a new key, which the next request must use. */
  nameKey(): Key {
    return toKey(`k${this.acts.length}p`);
  }

  /** Returns the write that this event ends, if any. */
  addEvent(event: RareEvent): EndedWrite | undefined {
    if (event.kind === 'requested' && event.operation.kind !== 'read')
      this.#openWrites.set(event.request, { key: event.operation.key, number: ++this.writeCount });
    const open = event.kind === 'replied' && this.#openWrites.get(event.request);
    if (!open) return undefined;
    const write = {
      ...open,
      host: findServer(event) ?? event.node,
      isAcknowledged: event.outcome.kind === 'ok',
    };
    // Only the final reads judge a key that is deleted.
    if (write.isAcknowledged && !isDeletedKey(this.#plan, write.key)) {
      this.#hasSoleWriter ||= write.host !== event.node;
      this.#writtenKeys.push(write.key);
      this.lastWrite = write;
    }
    return write;
  }

  write(at: number, host = this.lastWrite?.host ?? 0, key = this.nameKey()): void {
    this.#send(
      at,
      host,
      createFirstWrite(this.#plan, key, drawValue(this.#plan, this.#stream, 0, this.acts.length, 0)),
    );
  }

  /** Writes a key for each kind of change that the workload makes, and returns them. */
  writeChangeable(at: number): Key[] {
    if (!this.mayOverwrite) return [];
    const keys = [this.nameKey(), ...(this.#plan.deletes ? [toKey(`k${this.nextRequest}d`)] : [])];
    for (const key of keys) this.write(at, undefined, key);
    return keys;
  }

  change(at: number, key: Key): void {
    if (isDeletedKey(this.#plan, key)) this.#send(at, this.lastWrite?.host ?? 0, { kind: 'delete', key });
    else this.write(at, undefined, key);
  }

  read(at: number, host: number, keyCount = this.#dice.pick(KEY_COUNTS)): void {
    const keys = this.#writtenKeys.slice(-keyCount);
    if (keys.length > 0) this.readKey(at, host, this.#dice.pick(keys));
  }

  readKey(at: number, host: number, key: Key): void {
    this.#send(at, host, { kind: 'read', key });
  }

  operate(at: number, { name, hosts }: NamedAction): void {
    const numbers = [this.#dice.pick(hosts)];
    if (this.acts.length < this.#maxProbes)
      this.acts.push({
        kind: 'action',
        name,
        at,
        number: this.#nextNumber,
        hosts: { kind: 'numbers', numbers },
      });
  }

  beBusy(at: number, until: number, limits: BusyLimits): void {
    for (const entry of createDelays({ at, until }, limits)) this.addFault(entry);
    if (limits.hasBursts)
      this.acts.push({ kind: 'burst', at, number: this.#nextNumber, operations: BURST_SIZES.mixed });
  }

  /** Returns a function that moves the fault's end. */
  addFault(fault: DrawnEntry): (tick: number) => void {
    for (const entry of numberEntries([fault], 0))
      this.acts.push(...numberActs(expandEntry(entry, this.#nextNumber, this.#context), this.#nextNumber));
    const index = this.acts.length - 1;
    return (at) => void this.acts.splice(index, 1, { ...must(this.acts[index], 'an end'), at });
  }

  /** These numbers follow those of all faults, as the acts do within a tick. */
  get #nextNumber(): number {
    return this.#firstNumber + this.acts.length * NUMBERS_PER_ENTRY;
  }

  #send(at: number, host: number, operation: Operation): void {
    if (this.acts.length >= this.#maxProbes || this.#targets.length === 0) return;
    // A host behind a proxy is reached through that.
    const by = this.#targets.includes(host) ? host : this.#dice.pick(this.#targets);
    this.acts.push({
      kind: 'request',
      at,
      number: this.#nextNumber,
      request: this.nextRequest,
      operation,
      expected: writtenValue(operation),
      by,
      viaWorkload: true,
    });
  }
}
