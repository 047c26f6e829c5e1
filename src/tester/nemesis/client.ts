/**
 * Sends the requests of scripts. A new leader may be wrong for one round trip, which a steady load meets only if it is
 * so heavy that it takes most of the time of a run.
 */

import { must } from '../../base/lib/assert.ts';
import { Dice, openStream, type RandomStream } from '../../base/lib/random.ts';
import { NEVER } from '../../base/lib/ratio.ts';
import { type Key, key as toKey } from '../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../base/model/operation.ts';
import { listTargetHosts } from '../../scenario/scenario.ts';
import { createFirstWrite, drawValue } from '../../sim/clients/draw-operation.ts';
import {
  FIRST_PROBE_ID,
  isAtomicKind,
  isDeletedKey,
  type WorkloadPlan,
} from '../../sim/workloads/workload-plan.ts';
import type { Scripts } from '../plan/rounds/scripts.ts';
import type { ActLog } from './act-log.ts';
import type { Context, Ticks } from './context.ts';

/** A read asks for one of so many keys that were written last. A host may lag, or may have lost old data. */
const KEY_COUNTS = [1, 1, 3, Infinity, Infinity];

/** Whether additional clients may write new keys and read at any host. */
export function allowsProbes(plan: WorkloadPlan): boolean {
  return !isAtomicKind(plan.kind) && plan.coordinator !== 'owner' && (plan.once?.numerator ?? 0) > 0;
}

export class ExtraClient {
  requestCount = 0;
  readonly targets: readonly number[];
  /** New keys that the last victim has missed. A read could repair them, so the first comes when the next host is away. */
  missedKeys: readonly Key[] = [];
  /** The many writes that the first victims of a run miss. */
  backlog: Ticks | undefined;
  /** Whether the load itself changes keys that other clients have written. */
  readonly mayOverwrite: boolean;
  readonly #context: Context;
  readonly #log: ActLog;
  readonly #senders: Scripts['senders'];
  readonly #plan: WorkloadPlan;
  readonly #stream: RandomStream;
  readonly #dice: Dice;

  constructor(context: Context, log: ActLog, senders: Scripts['senders']) {
    const { seed, workload } = context.scenario;
    [this.#context, this.#log, this.#plan] = [context, log, must(workload, 'a workload')];
    const { singleWriter, once = NEVER } = this.#plan;
    this.mayOverwrite = once.numerator < once.denominator && !singleWriter;
    this.#senders = allowsProbes(this.#plan) ? senders : 'none';
    this.targets = listTargetHosts(context.scenario);
    this.#stream = openStream(seed, 'explore/values');
    this.#dice = new Dice(openStream(seed, 'explore/probes'));
  }

  get canSend(): boolean {
    return this.#senders !== 'none';
  }

  get nextRequest(): number {
    return FIRST_PROBE_ID + this.#log.acts.length;
  }

  /** By default, it writes a new key at the host that has acknowledged the last write. */
  write(host = this.#context.lastWrite?.host ?? 0, key = toKey(`k${this.#log.acts.length}p`)): Key {
    if (!this.canSend) return key;
    const value = drawValue(this.#plan, this.#stream, 0, this.#log.acts.length, 0);
    this.#send(host, createFirstWrite(this.#plan, key, value));
    return key;
  }

  writeMany(host: number, length: number): readonly Key[] {
    return Array.from({ length }, () => this.write(host));
  }

  /** Writes a key for each kind of change that the workload makes, and returns them. */
  writeChangeable(): readonly Key[] {
    const keys = [undefined, ...(this.#plan.deletes ? [toKey(`k${this.nextRequest}d`)] : [])];
    return this.mayOverwrite ? keys.map((key) => this.write(undefined, key)) : [];
  }

  change(key: Key, host = this.#context.lastWrite?.host ?? 0): void {
    if (isDeletedKey(this.#plan, key)) this.#send(host, { kind: 'delete', key });
    else this.write(host, key);
  }

  read(host: number, key: Key): void {
    this.#send(host, { kind: 'read', key });
  }

  readRecent(host: number, keyCount = this.#dice.pick(KEY_COUNTS)): void {
    const keys = this.#context.writtenKeys.slice(-keyCount);
    if (keys.length > 0) this.read(host, this.#dice.pick(keys));
  }

  #send(host: number, operation: Operation): void {
    if (!this.canSend) return;
    this.requestCount += 1;
    this.#log.add({
      kind: 'request',
      at: this.#context.tick,
      request: this.nextRequest,
      operation,
      expected: writtenValue(operation),
      // A host behind a proxy is reached through that.
      by: this.targets.includes(host) ? host : this.#dice.pick(this.targets),
      viaWorkload: true,
      ...(this.#senders === 'idle' && { borrowsClient: true }),
    });
  }
}
