import type { ClientInput } from '../../base/model/client-input.ts';
import { type RequestId, requestId, key as toKey } from '../../base/model/ids.ts';
import type { KeyPage } from '../../base/model/listing.ts';
import { type OperationResult, writtenValue } from '../../base/model/operation.ts';
import { ticks as toTicks } from '../../base/model/time.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../base/model/transaction.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type AtomicClientsWorld, startAtomicClients } from '../../sim/clients/atomic-clients.ts';
import { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import { findFirstFreeRequestId, type WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import type { Host } from '../../sim/world/host.ts';
import type { World } from '../../sim/world/world.ts';
import { resolveSettings } from '../node/profiles.ts';
import type { Settings } from '../node/settings.ts';
import { AtomicCoordinator, type AtomicDriver } from '../node/transactions/coordinator.ts';
import { getStore } from './store-node.ts';

/** The client number in the trace of the listings that a coordinator makes. */
const COORDINATOR_CLIENT = 0;

/**
 * The `RequestQueue` of a workload of transactions or locks. Each boot of a host has an `AtomicCoordinator`, which
 * reads its clock, stands still while it is paused, and ends when it crashes. Its operations on cells are in the
 * trace like those of any client, so the store's own checkers judge them too.
 */
export class AtomicRequests extends RequestQueue implements AtomicClientsWorld {
  readonly #world: World<ServingNode>;
  readonly #recorder: Recorder;
  readonly #settings: Settings;
  readonly #timeoutTicks: number;
  readonly #coordinators = new Map<string, AtomicCoordinator>();
  /** Who waits for a timer or a reply. Both are numbered by `#lastId`. */
  readonly #callbacks = new Map<number, (outcome: never) => void>();
  #lastId: number;

  constructor(scenario: Scenario, workload: WorkloadPlan, world: World<ServingNode>, recorder: Recorder) {
    super(world, recorder);
    this.#world = world;
    this.#recorder = recorder;
    this.#settings = resolveSettings(scenario);
    this.#timeoutTicks = workload.timeoutTicks;
    this.#lastId = findFirstFreeRequestId(scenario.acts);
    this.clusterClient = startAtomicClients(scenario, this, world.random);
  }

  sendAtomic<Kind extends AtomicKind>(
    hostNumber: number,
    kind: Kind,
    request: AtomicRequest<Kind>,
    onResult: (result: AtomicResult<Kind>) => void,
  ): void {
    const host = this.#world.host(hostNumber);
    // A little less than the client waits, so that it gets to see `failed` too.
    const timeoutTicks = Math.ceil((this.#timeoutTicks * 3) / 4);
    this.#world.queueRequest(host, () =>
      this.#getCoordinator(host).call(kind, request, { timeoutTicks }, onResult),
    );
  }

  override schedule(delayTicks: number, callback: () => void): void {
    this.#world.setClientTimer(delayTicks, /* kind */ 0, /* client */ 0, this.#register(callback));
  }

  override onClientTimer(_timerKind: number, _client: number, id: number): void {
    this.#resolve(id, undefined);
  }

  override reply(host: Host, request: RequestId, outcome: OperationResult): void {
    super.reply(host, request, outcome);
    this.#resolve(request, outcome);
  }

  override replyKeys(host: Host, request: RequestId, page: KeyPage): void {
    super.replyKeys(host, request, page);
    this.#resolve(request, page);
  }

  #register(callback: (outcome: never) => void): number {
    this.#callbacks.set(++this.#lastId, callback);
    return this.#lastId;
  }

  #resolve(id: number, outcome: OperationResult | KeyPage | undefined): void {
    const callback = this.#callbacks.get(id);
    this.#callbacks.delete(id);
    // Each ID gets the kind of outcome that it was registered for.
    callback?.(outcome as never);
  }

  #getCoordinator(host: Host<ServingNode>): AtomicCoordinator {
    const processId = `${host.number}.${host.bootCount}`;
    return this.#coordinators.getOrInsertComputed(processId, () => {
      const random = this.#world.random.openStream(`transactions/${processId}`);
      return new AtomicCoordinator({ settings: this.#settings, processId, random }, this.#createDriver(host));
    });
  }

  #createDriver(host: Host<ServingNode>): AtomicDriver {
    const { bootCount } = host;
    const onHost = (action: Parameters<World<ServingNode>['queueRequest']>[1]) =>
      this.#world.queueRequest(host, (node, now) => host.bootCount === bootCount && action(node, now));
    const submit = (input: ClientInput) => {
      host.openRequestCount += 1;
      onHost((node, now) => node.request(input, now));
    };
    return {
      now: () => host.clock.read(this.now),
      date: () => host.clock.read(this.now) + (getStore(host.node)?.wallClock.offset ?? 0),
      guess: (name) => getStore(host.node)?.guessValue(toKey(name)),
      operate: (operation, _timeoutTicks, onResult) => {
        const request = requestId(this.#register(onResult));
        const expected = writtenValue(operation);
        this.#recorder.recordRare({
          kind: 'requested',
          tick: this.now,
          node: host.nodeId,
          request,
          operation,
          expected,
        });
        submit({ kind: 'requested', request, operation });
      },
      list: (listing, timeoutTicks, onPage) => {
        const request = requestId(this.#register(onPage));
        const event = {
          kind: 'keys-requested',
          tick: this.now,
          node: host.nodeId,
          request,
          listing,
        } as const;
        this.#recorder.recordRare({ ...event, client: COORDINATOR_CLIENT });
        const timeout = toTicks(Math.max(0, timeoutTicks));
        submit({ kind: 'requested-keys', request, listing, timeout });
      },
      sleep: (ticks, onElapsed) => this.schedule(Math.max(1, ticks), () => onHost(() => onElapsed())),
    };
  }
}
