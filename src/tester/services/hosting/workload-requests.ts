import { must } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/lib/numbers.ts';
import type { Script } from '../../../base/lib/script.ts';
import { type Key, requestId } from '../../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../../base/model/operation.ts';
import { Members } from '../../../scenario/members.ts';
import { isWorkloadHost, nameServiceHosts } from '../../../scenario/processes.ts';
import { hasAdapter, isSentAsPut, listPossibleTargets, type Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import type { AtomicClientsWorld, CallEvent } from '../../../sim/clients/atomic-clients.ts';
import type { ClientOperation } from '../../../sim/clients/clients-world.ts';
import { numberSession, type Route } from '../../../sim/clients/cluster-client.ts';
import type { LeaderWorld } from '../../../sim/clients/leader-watch.ts';
import { RequestQueue } from '../../../sim/clients/request-queue.ts';
import type { ServingNode } from '../../../sim/clients/serving-node.ts';
import type { WatchRequest } from '../../../sim/clients/watchers.ts';
import type { Served } from '../../../sim/trace/event.ts';
import type { Recorder } from '../../../sim/trace/recorder.ts';
import type { AdapterFunction } from '../../../sim/workloads/adapter-function.ts';
import type { CallOutcome } from '../../../sim/workloads/workload.ts';
import { DELETED_KEY, type WorkloadPlan } from '../../../sim/workloads/workload-plan.ts';
import type { Host } from '../../../sim/world/host.ts';
import { firstNodeId } from '../../../sim/world/node-ids.ts';
import type { World } from '../../../sim/world/world.ts';
import type { LearnedResponses } from '../../plan/baseline.ts';
import { hasOwnClient } from '../../plan/scenario.ts';
import type { AdapterCall } from '../kernel/program.ts';
import { isServed } from '../responses/interpret.ts';
import type { StoreExchange } from '../responses/response-kind.ts';
import { WrittenValues } from '../responses/written-values.ts';
import { borrowClient } from './borrow-client.ts';
import { padOperation } from './busy/padding.ts';
import type { KernelNode } from './kernel-node.ts';
import {
  createActionCall,
  createWorkloadCall,
  LEADS_CALL,
  TRIAL_DELETE_CALL,
} from './workload/adapter-calls.ts';
import { AdapterWatches } from './workload/adapter-watches.ts';
import { completeReply, type Reply, TIMED_OUT } from './workload/replies.ts';
import { type Start, toCallStart, WorkloadSender } from './workload/sender.ts';
import { describeUntested, keepsOldValues, ReadsAfterFaults } from './workload/untested.ts';

export type HostService = 'serves' | 'refuses' | 'silent';

/** Each recorded repetition slows the checkers, and more than these would have to take effect between other writes. */
const MAX_RESENDS = 3;
/** A client has one request at a time, so its repetitions get a number above those of all sessions. */
const RESENDING_CLIENTS = 10_000;

/** The pauses by which a baseline finds the ends of a greeting and a response do not count as the store's time. */
const FRAMING_PAUSE_TICKS = 5000;

/**
 * Sends the operations of a workload on services. They leave from the workload's own hosts, and so cross the
 * simulated network. The trace still has each as a request to its target.
 */
export class WorkloadRequests extends RequestQueue implements AtomicClientsWorld, LeaderWorld {
  /** The hosts of the services that the workload goes to. */
  readonly targets: readonly number[];
  readonly members: Members;
  soleWriter: number | undefined;
  learned: LearnedResponses | undefined;
  readonly #world: World<KernelNode>;
  readonly #ownHosts: readonly number[];
  readonly #scenario: Scenario;
  readonly #plan: WorkloadPlan;
  readonly #hasAdapter: boolean;
  /** For each operation in flight, by request ID. */
  readonly #aborts = new Map<number, () => void>();
  readonly #sender: WorkloadSender;
  readonly #watches: AdapterWatches;
  readonly #reads: ReadsAfterFaults;
  #keepsSince: number | undefined;
  #lastKey: Key | undefined;
  readonly #written = new WrittenValues();
  /** Whether the call that is ending has had no response. */
  #isCallSilent = false;

  constructor(scenario: Scenario, world: World<KernelNode>, recorder: Recorder) {
    super(world, recorder);
    const { hosts, workload } = scenario;
    this.#scenario = scenario;
    this.#plan = must(workload, 'a workload');
    this.#world = world;
    this.learned = scenario.baseline?.norm?.responses;
    this.#hasAdapter = hasAdapter(scenario);
    this.targets = listPossibleTargets(scenario);
    this.members = new Members(scenario);
    this.#reads = new ReadsAfterFaults(scenario);
    if (this.#plan.connections === 'kept') this.#keepsSince = 0;
    recorder.listen((event) => {
      if (event.kind === 'host-crashed') this.members.add(event);
      if (!keepsOldValues(scenario)) this.#reads.add(event);
      // An older connection may be dead, or may hide that its host accepts no new ones.
      if (event.kind === 'recovery-began' && this.#keepsSince !== undefined) this.#keepsSince = event.tick;
    });
    this.#ownHosts = hosts.filter(isWorkloadHost).map(({ number }) => number);
    this.#sender = new WorkloadSender(world, this.#plan, this, this.#ownHosts);
    this.#watches = new AdapterWatches(this.#sender, this, this.#plan.valueSize);
  }

  /** A client knows only an address, which outlasts a lost disk. The checkers of final reads count hosts by it. */
  protected override getNode({ number, nodeId }: Host): NodeId {
    return this.#scenario.recoveryTicks === undefined ? nodeId : firstNodeId(number);
  }

  /** Like a load balancer, a client knows which hosts listen, but not which of them it can reach. */
  override listRunningHosts(): readonly number[] {
    return this.targets.filter((number) => {
      const { state, node } = this.#world.host(number);
      return state !== 'crashed' && node?.isListening === true && this.members.get(number) === 'member';
    });
  }

  override send(host: number, operations: readonly ClientOperation[]): void {
    const toSent = (operation: Operation): Operation =>
      isSentAsPut(this.#scenario, operation.kind) ? ({ ...operation, kind: 'put' } as Operation) : operation;
    super.send(
      host,
      operations.map((one) => ({ ...one, operation: toSent(one.operation) })),
    );
  }

  /** Sends an operation of a baseline as it is. It is no part of the history. */
  *probe(host: number, operation: Operation): Script<StoreExchange> {
    const timeoutTicks =
      this.#plan.timeoutTicks + (this.learned?.framing?.end === 'unknown' ? FRAMING_PAUSE_TICKS : 0);
    const start: Start<Reply> = (transport, route, reply) =>
      transport.send(operation, route, (answer, exchange) => reply({ answer, exchange }), {
        learned: this.learned,
        deadline: this.now + timeoutTicks,
      });
    const { exchange } = (yield (resume) =>
      this.#sender.startWithTimeout({ client: 1, host }, start, TIMED_OUT, resume, timeoutTicks)) as Reply;
    const name = nameServiceHosts(this.#scenario.hosts)[host - 1];
    return (
      exchange ?? {
        text: `a ${operation.kind} at ${name} gets no response within ${this.#plan.timeoutTicks} ms (raise workload.timeout if the store is that slow)`,
      }
    );
  }

  protected override deliverOperations(target: Host, operations: readonly ClientOperation[]): void {
    for (const { client, request, operation } of operations) {
      const abort = this.#sender.start(
        this.#toOwnRoute({ client, host: target.number }),
        this.#toStart(operation, this.#trackResends(target, operation, client)),
        ({ answer, exchange, evidence }) => {
          const served = this.#findServer(target.number, exchange);
          if (answer.kind === 'ok' && writtenValue(operation) !== null)
            this.#noteWrite(operation.key, served.servedBy ?? target.number);
          this.#aborts.delete(request);
          const silence = exchange && exchange.response === undefined && this.#silence;
          this.reply(target, requestId(request), answer, {
            ...served,
            ...silence,
            ...evidence,
          });
        },
      );
      this.#aborts.set(request, abort);
    }
  }

  #noteWrite(key: Key, server: number): void {
    if (!DELETED_KEY.test(key)) this.#lastKey = key;
    if (this.#scenario.baseline?.norm?.writing === 1) this.soleWriter = server;
  }

  makeWay(host: number): void {
    this.#sender.useTransports(({ connections }) => connections?.pause(host));
  }

  override isIdle(): boolean {
    return super.isIdle() && this.#sender.isIdle;
  }

  override sendScripted(act: Extract<Act, { kind: 'request' }>, target: Host<ServingNode>): void {
    this.#written.add(act.operation.key, writtenValue(act.operation));
    if (!act.viaWorkload) return super.sendScripted(act, target);
    const { request, operation, expected } = act;
    if (this.members.get(target.number) !== 'member') return;
    if (act.borrowsClient) return borrowClient(this, this.#plan, target.number, act);
    const client = this.#sender.takeClient(target.number);
    const lastSession = numberSession(this.#plan, {
      client: this.#plan.clients,
      host: this.#world.hosts.length,
    });
    this.recordRequest(target, request, operation, expected, lastSession + client);
    this.#sender.startWithTimeout(
      { client, host: target.number },
      this.#toStart(operation, this.#trackResends(target, operation, lastSession + client)),
      TIMED_OUT,
      ({ answer, exchange, evidence }) => {
        this.#sender.releaseClient(client);
        this.reply(target, requestId(request), answer, {
          ...this.#findServer(target.number, exchange),
          ...evidence,
        });
      },
    );
  }

  sendAside(host: number, operation: Operation): Script<Reply> {
    return this.#sender.sendAside(host, this.#toStart(operation), { ...TIMED_OUT, exchange: { text: '' } });
  }

  /** Puts a write that is sent aside into the history. Call the result with the host that has accepted it, if any. */
  recordWrite(route: Route, request: number, operation: Operation): (servedBy?: number) => void {
    const [host, value] = [this.#world.host(route.host), writtenValue(operation)];
    this.recordRequest(host, request, operation, value, numberSession(this.#plan, route));
    return (servedBy = 0) =>
      this.reply(host, requestId(request), servedBy ? { kind: 'ok', value } : TIMED_OUT.answer, { servedBy });
  }

  hasDeleteFunction(host: number): Script<boolean> {
    return this.#sender.sendAside(host, toCallStart(TRIAL_DELETE_CALL), true);
  }

  override openWatch(host: number, watch: number, request: WatchRequest): void {
    super.openWatch(host, watch, {
      ...request,
      ...(this.#watches.isCompacted(request.client) && { startsOver: true }),
    });
    this.#watches.open(this.#world.host(host), watch, request);
  }

  /** A watcher leaves a host that may be no member, since nothing is demanded of that. */
  override isWatchOpen(watch: number): boolean {
    return (
      super.isWatchOpen(watch) &&
      this.#watches.isOpen(watch) &&
      this.members.get(this.getWatchHost(watch).number) === 'member'
    );
  }

  override closeWatch(watch: number): void {
    this.#watches.close(watch);
    super.closeWatch(watch);
  }

  /** Reads the key that was written last. A workload of calls has no read that changes nothing. */
  *checkHost(host: number): Script<HostService> {
    if (this.#lastKey === undefined) return 'serves';
    const read = { kind: 'read', key: this.#lastKey } as const;
    const { answer, exchange } = yield* this.sendAside(host, read);
    if (isServed(read, answer)) return 'serves';
    return exchange && exchange.response === undefined ? 'silent' : 'refuses';
  }

  /** Calls the adapter's function for an action, and returns why it has failed. */
  callAction(name: string, host: number, timeoutTicks: number): Script<string | undefined> {
    const names = nameServiceHosts(this.#scenario.hosts);
    const members = this.members.listTargets().flatMap((member) => names[member - 1] ?? []);
    return this.#sender.sendAside(
      host,
      toCallStart(createActionCall(name, members)),
      `${name} does not return within ${timeoutTicks} ms`,
      timeoutTicks,
    );
  }

  /** A write that a store's client repeats may take effect again, so the history gets it again, with an unknown fate. */
  #trackResends(target: Host, operation: Operation, client: number): () => void {
    let count = 0;
    return () => {
      if (++count > MAX_RESENDS) return;
      const request = must(this.clients, 'the clients').allocateRequestId();
      this.recordRequest(
        target,
        request,
        operation,
        writtenValue(operation),
        client + RESENDING_CLIENTS * this.#plan.clients,
      );
      this.reply(target, requestId(request), TIMED_OUT.answer, { servedBy: 0, isSilent: true });
    };
  }

  #toStart(operation: Operation, onResend?: () => void): Start<Reply> {
    const [plan, written] = [this.#plan, this.#written];
    written.add(operation.key, writtenValue(operation));
    if (operation.kind === 'delete') written.deletedKeys.add(operation.key);
    const deadline = this.now + plan.timeoutTicks;
    return (transport, route, reply) =>
      transport.send(
        padOperation(operation, plan.valueSize),
        route,
        (answer, exchange) => reply(completeReply({ answer, exchange }, operation, plan, written)),
        {
          learned: this.learned,
          stated: this.#scenario.responses,
          written,
          deadline,
          keepsSince: this.#keepsSince,
          onResend,
        },
      );
  }

  /** The operations of a batch, and final reads, have client numbers of their own. */
  #toOwnRoute(route: Route): Route {
    return { ...route, client: ((route.client - 1) % this.#plan.clients) + 1 };
  }

  override recordTimeout(client: number, request: number): void {
    super.recordTimeout(client, request);
    this.#aborts.get(request)?.();
    this.#aborts.delete(request);
  }

  sendCall(
    route: Route,
    call: AdapterFunction<CallOutcome>,
    onOutcome: (outcome: CallOutcome) => void,
  ): void {
    const sentAt = this.now;
    this.#callAdapter(route, createWorkloadCall(call), (outcome) => {
      if (typeof outcome === 'object') this.#reads.addSuccess(sentAt);
      onOutcome(outcome);
    });
  }

  override recordCall(event: CallEvent, host: number): void {
    const silence = this.#isCallSilent && this.#silence;
    super.recordCall(
      event.kind === 'returned' ? { ...event, ...this.#findServer(host), ...silence } : event,
      host,
    );
  }

  get #silence(): Served {
    return this.#scenario.baseline?.norm === undefined ? {} : { isSilent: true };
  }

  /** Call this when an operation ends. Without the store's own client, only a redirect leads away from the offered host. */
  #findServer(offered: number, exchange?: StoreExchange): Served {
    const stepping = this.#world.effects.steppingHost;
    const sender = stepping && this.#world.host(stepping.number).node?.sender;
    const servedBy = exchange?.servedBy ?? sender ?? (hasOwnClient(this.#scenario) ? 0 : offered);
    return servedBy === offered ? {} : { servedBy };
  }

  askLeads(host: number, onAnswer: (leads: boolean) => void): void {
    if (this.#hasAdapter) this.#callAdapter({ client: 1, host }, LEADS_CALL, onAnswer);
  }

  /** A timeout counts like an error. */
  #callAdapter<Outcome>(
    route: Route,
    call: AdapterCall<Outcome>,
    onOutcome: (outcome: Outcome) => void,
  ): void {
    const start: Start<readonly [Outcome, isSilent: boolean]> = (transport, ownRoute, reply) =>
      must(
        transport.call?.(call, ownRoute, (outcome, exchange) => reply([outcome, exchange !== undefined])),
        'an adapter',
      );
    this.#sender.startWithTimeout(
      this.#toOwnRoute(route),
      start,
      [call.ifThrown, true],
      ([outcome, isSilent]) => {
        this.#isCallSilent = isSilent;
        onOutcome(outcome);
      },
    );
  }

  /** Call this when the run is over. Records what the workload has left untested. */
  end(): void {
    const host = this.#ownHosts.map((number) => this.#world.host(number)).find(({ state }) => state === 'up');
    if (host === undefined) return;
    const note = describeUntested(this.#scenario, {
      unreadTick: this.#reads.unreadTick,
      hasFinalReads: this.finalReads?.hasBegun === true,
      unsentCount: this.clients?.countUnsent() ?? 0,
      hasListener: this.listRunningHosts().length > 0,
    });
    if (note !== undefined) this.#world.callNode(host, (node) => node.record(note));
  }
}
