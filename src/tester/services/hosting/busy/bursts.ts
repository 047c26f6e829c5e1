/**
 * Lets a few clients of the load work on the same keys with almost no pause. A burst borrows clients that are idle, so a
 * store never gets more requests at a time than the workload has clients.
 *
 * The shared key is replaced after a few operations. That keeps the history of each key cheap to check, and leaves the
 * outcome of many races for the final reads, where a later write would hide it.
 */

import { rotate } from '../../../../base/lib/order.ts';
import { Dice, type RandomStream } from '../../../../base/lib/random.ts';
import { NEVER } from '../../../../base/lib/ratio.ts';
import { runScript, type Script, sleep } from '../../../../base/lib/script.ts';
import { type Key, key as toKey } from '../../../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../../../base/model/operation.ts';
import type { Burst } from '../../../../sim/acts/act.ts';
import { Clients } from '../../../../sim/clients/clients.ts';
import type { Route } from '../../../../sim/clients/cluster-client.ts';
import { createFirstWrite, drawOperation, drawValue } from '../../../../sim/clients/draw-operation.ts';
import { findFixedHost } from '../../../../sim/clients/fixed-host.ts';
import { KnownValues } from '../../../../sim/clients/known-values.ts';
import type { RequestQueue } from '../../../../sim/clients/request-queue.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import {
  FIRST_BURST_ID,
  isDeletedKey,
  MAX_OPERATIONS,
  type WorkloadPlan,
} from '../../../../sim/workloads/workload-plan.ts';

const MAX_CLIENTS = 6;
const OPERATIONS_PER_KEY = 20;
const PAUSE_TICKS = [1, 1, 2, 4];
/** A client leaves a burst after so many failures in a row, since its host is down, follows, or sheds load. */
const MAX_FAILURES = 3;
const MIN_OVERTAKERS = 4;
const RECENT_KEYS = 4;
/** Above the keys of the load and of the final writes. */
const FIRST_KEY = 4 * MAX_OPERATIONS;

/** A client during one burst. */
interface Member {
  readonly client: number;
  host: number;
  /** Each host keeps one client, so that a silent host cannot hold up all of them. */
  readonly mayMove: boolean;
  readonly dice: Dice;
  readonly plan: WorkloadPlan;
  /** One in so many operations writes a new key, or reads an earlier one. */
  readonly otherKeyOdds: number;
  readonly known: KnownValues;
  followUp?: { readonly key: Key; readonly host: number } | undefined;
}

export class Bursts {
  /** A key whose latest value only some replicas have until that tick. */
  halfWritten: { readonly key: Key; readonly until: number } | undefined;
  readonly #plan: WorkloadPlan;
  readonly #queue: RequestQueue;
  readonly #hosts: readonly number[];
  readonly #stream: RandomStream;
  /** The writes of all clients that have no reply yet, by request. */
  readonly #openWrites = new Map<number, Operation>();
  #recentKeys: readonly Key[] = [];
  #count = 0;
  /** The counts at which the shared key was chosen, and at which its newest acknowledged write was sent. */
  #sharedSince = 0;
  #newestWrite = 0;
  #memberCount = 0;
  #lastWriter: number | undefined;

  constructor(plan: WorkloadPlan, queue: RequestQueue, hosts: readonly number[], stream: RandomStream) {
    this.#plan = plan;
    this.#queue = queue;
    this.#hosts = hosts;
    this.#stream = stream;
  }

  get isRunning(): boolean {
    return this.#memberCount > 0;
  }

  addEvent(event: RareEvent): void {
    if (event.kind === 'requested' && event.operation.kind !== 'read')
      this.#openWrites.set(event.request, event.operation);
    if (event.kind !== 'replied' && event.kind !== 'gave-up') return;
    const { key } = this.#openWrites.get(event.request) ?? {};
    this.#openWrites.delete(event.request);
    if (key && event.kind === 'replied' && event.outcome.kind === 'ok' && !isDeletedKey(this.#plan, key))
      this.#recentKeys = [...new Set([key, ...this.#recentKeys])].slice(0, RECENT_KEYS);
  }

  /** @param endTick no operation begins from then on */
  start({ operations, reads = this.#plan.reads, waves }: Burst, endTick: number): void {
    const hosts = this.#hosts;
    const dice = new Dice(this.#stream, this.#count);
    const clients = Array.from({ length: this.#plan.clients }, (_, index) => index + 1);
    const first = dice.below(hosts.length);
    const routes = rotate(hosts, first)
      .flatMap((host) =>
        clients
          .filter((client) => hosts[(client - 1) % hosts.length] === host)
          .map((client) => ({ client, host })),
      )
      .slice(0, MAX_CLIENTS);
    const crowded = dice.below(2) === 0 && hosts[first];
    const plan = { ...this.#plan, reads, deletes: false, ...(this.#plan.once && { once: NEVER }) };
    for (const [index, { client, host }] of routes.entries()) {
      const mayMove = index % 2 === 1;
      const member = {
        client,
        host: (mayMove && crowded) || host,
        mayMove,
        dice: new Dice(this.#stream, this.#count, client),
        plan,
        otherKeyOdds: waves ? 2 : 8,
        known: new KnownValues(),
      };
      runScript(this.#play(member, Math.ceil((operations - index) / routes.length), endTick));
    }
  }

  *#play(member: Member, turnCount: number, endTick: number): Script<void> {
    const [queue, { client, dice }] = [this.#queue, member];
    let [leftCount, failureCount, lastTick] = [turnCount, 0, queue.now];
    this.#memberCount += 1;
    while (leftCount > 0 && failureCount < MAX_FAILURES) {
      if (member.followUp === undefined) yield* sleep(queue, dice.pick(PAUSE_TICKS));
      const { clusterClient: clients, lentClients, now } = queue;
      if (now >= Math.min(endTick, lastTick + this.#plan.timeoutTicks)) break;
      // A host that restarts thus gets requests as soon as it listens.
      if (
        !clients?.isIdle(client) ||
        lentClients.has(client) ||
        !queue.listRunningHosts().includes(member.host)
      ) {
        member.followUp = undefined;
        continue;
      }
      [leftCount, lastTick] = [leftCount - 1, now];
      this.#count += 1;
      lentClients.add(client);
      if (clients instanceof Clients)
        failureCount = (yield* this.#send(member, clients)) ? 0 : failureCount + 1;
      else if (clients.playTurn) yield* clients.playTurn(client, dice);
      lentClients.delete(client);
    }
    this.#memberCount -= 1;
  }

  /** Returns whether the operation was served. */
  *#send(member: Member, clients: Clients): Script<boolean> {
    const { client, dice, followUp, known, mayMove } = member;
    const operation = this.#drawOperation(member);
    const { key } = operation;
    const running = this.#queue.listRunningHosts();
    const fixedHost = this.#keepsRoutes
      ? findFixedHost(this.#plan, this.#hosts, this.#queue, client, key)
      : undefined;
    const route: Route = { client, host: fixedHost ?? followUp?.host ?? member.host };
    const otherHost =
      rotate(
        running.filter((host) => host !== route.host),
        this.#count,
      )[0] ?? route.host;
    member.followUp = undefined;
    if (!running.includes(route.host)) return false;
    const number = this.#count;
    const result = yield* clients.sendSingle(route, operation, FIRST_BURST_ID + number);
    if (
      result === undefined ||
      result.kind === 'unknown' ||
      (result.kind === 'failed' && result.reason === 'unavailable')
    ) {
      known.forget(key);
      if (mayMove && !followUp)
        member.host = (this.#lastWriter !== route.host && this.#lastWriter) || otherHost;
      return false;
    }
    known.update(operation, result);
    if (result.kind !== 'ok') return true;
    if (operation.kind !== 'read') {
      this.#lastWriter = route.host;
      const isShared = key === nameKey(this.#sharedSince);
      // A write that was overtaken may have another place in memory than in a log, or on another host. So it stays the last.
      const isOvertaken = isShared && number < this.#newestWrite && this.#count - number >= MIN_OVERTAKERS;
      if (isShared) this.#newestWrite = Math.max(this.#newestWrite, number);
      if (isOvertaken) this.#sharedSince = ++this.#count;
      if (this.#hasReads && (isOvertaken || dice.below(3) === 0))
        member.followUp = { key, host: mayMove ? dice.pick([route.host, otherHost]) : route.host };
    } else if ([...this.#openWrites.values()].some((write) => writtenValue(write) === result.value))
      member.followUp = { key, host: otherHost };
    return true;
  }

  /** Whether the workload says who may write a key or through which host, or leaves some hosts alone. */
  get #keepsRoutes(): boolean {
    const { singleWriter, coordinator, clients } = this.#plan;
    return singleWriter || coordinator === 'owner' || clients < this.#hosts.length;
  }

  get #hasReads(): boolean {
    return this.#plan.reads.numerator > 0;
  }

  #drawOperation({ client, dice, plan, known, followUp, otherKeyOdds }: Member): Operation {
    if (followUp !== undefined) return { kind: 'read', key: followUp.key };
    const { key: halfKey, until = 0 } = this.halfWritten ?? {};
    if (halfKey && this.#queue.now < until && this.#hasReads) return { kind: 'read', key: halfKey };
    // No turn of the load has this number, so the value is unique.
    const turn = MAX_OPERATIONS + this.#count;
    const { numerator, denominator } = this.#plan.once ?? NEVER;
    const overwrites = numerator < denominator;
    if (numerator === 0 || (plan.singleWriter && overwrites)) {
      const keys = plan.singleWriter ? plan.keys : Math.min(plan.keys, 2);
      return drawOperation({ ...plan, keys }, this.#stream, client, turn, 0, known);
    }
    if (this.#count >= this.#sharedSince + OPERATIONS_PER_KEY) this.#sharedSince = this.#count;
    const sharedKey = nameKey(this.#sharedSince);
    const operation = drawOperation(plan, this.#stream, client, turn, 0, known, sharedKey);
    if (operation.kind !== 'read' && !overwrites) this.#sharedSince = this.#count;
    else if (dice.below(otherKeyOdds) > 0) return operation;
    return operation.kind === 'read'
      ? { kind: 'read', key: dice.pick([sharedKey, ...this.#recentKeys]) }
      : createFirstWrite(plan, nameKey(this.#count), drawValue(plan, this.#stream, client, turn, 0));
  }
}

function nameKey(number: number): Key {
  return toKey(`k${FIRST_KEY + number}`);
}
