import { must } from '../../../../base/lib/assert.ts';
import type { Script } from '../../../../base/lib/script.ts';
import type { Route } from '../../../../sim/clients/cluster-client.ts';
import type { RequestQueue } from '../../../../sim/clients/request-queue.ts';
import type { WorkloadPlan } from '../../../../sim/workloads/workload-plan.ts';
import type { World } from '../../../../sim/world/world.ts';
import { type AdapterCall, replyOnce, type Transport } from '../../kernel/program.ts';
import type { KernelNode } from '../kernel-node.ts';

/** Begins work on a transport, and returns what aborts it. */
export type Start<Outcome> = (
  transport: Transport,
  route: Route,
  reply: (outcome: Outcome) => void,
) => () => void;

export function toCallStart<Outcome>(call: AdapterCall<Outcome>): Start<Outcome> {
  return (transport, route, reply) => must(transport.call?.(call, route, reply), 'an adapter');
}

/** Watchers are numbered from here for an adapter, above its additional clients. */
const FIRST_WATCHER = 1_000_000;

/** Starts work in the processes of a workload's hosts. */
export class WorkloadSender {
  readonly #world: World<KernelNode>;
  readonly #plan: WorkloadPlan;
  readonly #clock: Pick<RequestQueue, 'schedule'>;
  readonly #ownHosts: readonly number[];
  readonly #busyClients = new Set<number>();

  constructor(
    world: World<KernelNode>,
    plan: WorkloadPlan,
    clock: Pick<RequestQueue, 'schedule'>,
    ownHosts: readonly number[],
  ) {
    this.#world = world;
    this.#plan = plan;
    this.#clock = clock;
    this.#ownHosts = ownHosts;
  }

  /** Whether no additional client waits for a reply. */
  get isIdle(): boolean {
    return this.#busyClients.size === 0;
  }

  numberWatcher(client: number): number {
    return FIRST_WATCHER + client;
  }

  releaseClient(client: number): void {
    this.#busyClients.delete(client);
  }

  /** An adapter may keep a connection for each client, so an additional client has one host and one open request. */
  takeClient(host: number): number {
    let client = this.#plan.clients + host;
    while (this.#busyClients.has(client)) client += this.#world.hosts.length;
    this.#busyClients.add(client);
    return client;
  }

  /** Has an additional client do something that is no part of the history. */
  *sendAside<Outcome>(
    host: number,
    start: Start<Outcome>,
    ifLate: Outcome,
    timeoutTicks?: number,
  ): Script<Outcome> {
    const client = this.takeClient(host);
    const outcome = yield (resume) =>
      this.startWithTimeout({ client, host }, start, ifLate, resume, timeoutTicks);
    this.releaseClient(client);
    return outcome as Outcome;
  }

  startWithTimeout<Outcome>(
    route: Route,
    start: Start<Outcome>,
    ifLate: Outcome,
    onOutcome: (outcome: Outcome) => void,
    timeoutTicks = this.#plan.timeoutTicks,
  ): void {
    let isOver = false;
    const finish = (outcome: Outcome): void => {
      if (isOver) return;
      isOver = true;
      onOutcome(outcome);
    };
    const abort = this.start(route, start, finish);
    this.#clock.schedule(timeoutTicks, () => {
      if (!isOver) abort();
      finish(ifLate);
    });
  }

  useTransports(task: (transport: Transport) => void): void {
    for (const host of this.#ownHosts)
      this.#world.queueRequest(this.#world.host(host), (node, now) => node.useWorkload(now, task));
  }

  /** Starts work in the process of the client's host, and returns what aborts it. Only its first reply counts. */
  start<Outcome>(route: Route, start: Start<Outcome>, reply: (outcome: Outcome) => void): () => void {
    const { client } = route;
    const host = this.#world.host(
      must(this.#ownHosts[(client - 1) % this.#ownHosts.length], 'host of', client),
    );
    const post = (task: (transport: Transport) => void): void =>
      this.#world.queueRequest(host, (node, now) => node.useWorkload(now, task));
    let started: { readonly transport: Transport; readonly abort: () => void } | undefined;
    post((transport) => {
      started = { transport, abort: start(transport, route, replyOnce(reply)) };
    });
    // After a restart of the host there is nothing left to abort.
    return () => post((transport) => transport === started?.transport && started.abort());
  }
}
