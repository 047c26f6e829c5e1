import { assert, missing, must } from '../lib/assert.ts';
import type { NodeId, Tick, Timer } from '../lib/numbers.ts';
import type { DiskAtRestart } from '../scenario/faults/hosts/host-controls.ts';
import { findOldestCopyAge } from '../scenario/faults/oldest-copy.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { AnyMessage } from '../trace/custom-protocol.ts';
import type { Recorder } from '../trace/recorder.ts';
import { readDisk } from './boot.ts';
import type { Recovery } from './disk/disk-content.ts';
import { countDamage } from './disk/disk-content.ts';
import type { Multicast } from './event-kind.ts';
import { EVENT_KIND } from './event-kind.ts';
import { EventQueue } from './event-queue.ts';
import type { Host } from './host.ts';
import { createHost } from './host.ts';
import type { HostedNode, HostInput } from './hosted-node.ts';
import type { Hosting } from './hosting.ts';
import { hostNumber } from './identity.ts';
import { Network } from './network/network.ts';
import { NodeEffects } from './node-effects.ts';
import { RandomStreams } from './random-streams.ts';

/** A request to a node from outside of the hosts. `now` is the time by the clock of its host. */
type NodeRequest<Node> = (node: Node, now: Tick) => void;

/**
 * Ticks until an entry is durable on a sound disk. In the profile `classic`, replies are due within the same
 * tick.
 */
const DISK_LATENCY: Readonly<Record<Scenario['profile'], number>> = { classic: 0, lan: 2, drill: 2 };

/** Value of the field `b` of an event that was already delayed at a slow host; in others it is 0. */
const DELAYED = 1;

/**
 * The simulated world: its hosts, its network and its time. It boots and crashes hosts, and passes each event that is
 * due to the node that it concerns. `EVENT_KIND` says what the fields `a` and `b` of each event mean.
 */
export class World<Node extends HostedNode> {
  readonly hosts: readonly Host<Node>[];
  readonly network: Network;
  readonly random: RandomStreams;
  readonly hosting: Hosting<Node>;
  readonly effects: NodeEffects;
  readonly #recorder: Recorder;
  readonly #queue = new EventQueue();

  /** @param open creates the software that the hosts run; called before the first event */
  constructor(scenario: Scenario, recorder: Recorder, open: (world: World<Node>) => Hosting<Node>) {
    const { seed, future, hosts, profile } = scenario;
    this.random = new RandomStreams(seed, future);
    this.#recorder = recorder;
    this.network = new Network(this.random, scenario.network.latency, hosts.length);
    this.effects = new NodeEffects(this.#queue, this.network, recorder);
    const maxCopyAge = findOldestCopyAge(scenario.acts);
    this.hosts = hosts.map((plan) => createHost(this.random, plan, DISK_LATENCY[profile], maxCopyAge));
    this.hosting = open(this);
  }

  get now(): Tick {
    return this.#queue.now as Tick;
  }

  /** Host `number`, 1 … N. */
  host(number: number): Host<Node> {
    return must(this.hosts[number - 1], 'host', number);
  }

  /** The host of a current or former node. */
  getHostOfNode(identity: number): Host<Node> {
    return this.hosts[hostNumber(identity, this.hosts.length) - 1] as Host<Node>;
  }

  /** Hosts that are up, ascending. */
  live(): readonly Host<Node>[] {
    return this.hosts.filter((host) => host.state === 'up');
  }

  /** Processes all events of this tick, including those that follow from them. */
  processDueEvents(): void {
    const queue = this.#queue;
    while (queue.pop()) this.#dispatch(queue.kind, queue.host, queue.a, queue.b, queue.reference());
  }

  /** Moves to the next tick. */
  advance(): void {
    this.#queue.advance();
    this.random.beginTick(this.now);
  }

  /** Boots a host, for the first time or after a crash. */
  start(host: Host<Node>, diskAtRestart: DiskAtRestart = { kind: 'kept' }): void {
    assert(host.state === 'waiting' || host.state === 'crashed', 'a host is running:', host.number);
    const recovered = readDisk(host, diskAtRestart, this.hosts, this.now, this.hosting.unreadable);
    this.#recordDamage(host, recovered);
    host.state = 'up';
    host.boots += 1;
    host.incarnation += 1;
    host.openRequests = 0;
    host.node = this.hosting.boot(host, recovered, host.clock.read(this.now));
    this.#recorder.rare({ kind: 'host-started', tick: this.now, node: host.nodeId });
    if (host.copyOf !== undefined)
      this.#recorder.rare({ kind: 'node-copied', tick: this.now, node: host.nodeId, of: host.copyOf });
    this.#step(host, { kind: 'started', now: host.clock.read(this.now) });
  }

  /** The host receives and sends nothing until it is restarted. Everything that is not durable is lost. */
  crash(host: Host<Node>): void {
    if (host.state === 'crashed' || host.state === 'waiting') return;
    host.state = 'crashed';
    host.timers.clear();
    host.deferredEvents.length = 0;
    host.disk.crash(this.now);
    this.#recorder.rare({ kind: 'host-crashed', tick: this.now, node: host.nodeId });
  }

  /** Restarts the host after this many ticks, unless it was restarted before. */
  startLater(host: Host<Node>, after: number): void {
    this.#queue.push(this.now + after, EVENT_KIND.start, host.number, 0, host.boots, undefined);
  }

  /** Queues the events that waited while the host was paused, in order. */
  requeueDeferredEvents(host: Host<Node>): void {
    for (const { kind, target, a, b, reference } of host.deferredEvents)
      this.#queue.push(this.now, kind, target, a, b, reference);
    host.deferredEvents.length = 0;
  }

  /** Calls a node at once, even if its host is paused. */
  call(host: Host<Node>, request: NodeRequest<Node>): void {
    request(this.#nodeToStep(host), host.clock.read(this.now));
    this.effects.steppingHost = undefined;
  }

  /** Sends a request, which the host processes as soon as it is running; never, if it is down. */
  request(host: Host<Node>, request: NodeRequest<Node>): void {
    this.#dispatch(EVENT_KIND.request, host.number, 0, 0, request);
  }

  /** Sends a request, which the host processes after the current step. */
  requestNext(host: Host<Node>, request: NodeRequest<Node>): void {
    this.#queue.push(this.now, EVENT_KIND.request, host.number, 0, 0, request);
  }

  /**
   * Schedules an event for `hosting.requests`, which gives its three numbers their meaning: what to do, for which client, and
   * about which request. They are numbers because an object would stay in memory until then.
   */
  scheduleRequestEvent(after: number, eventKind: number, client: number, request: number): void {
    this.#queue.push(this.now + after, EVENT_KIND.external, eventKind, client, request, undefined);
  }

  #recordDamage(host: Host<Node>, recovery: Recovery): void {
    const damage = countDamage(recovery);
    if (damage.torn + damage.rotten > 0)
      this.#recorder.rare({ kind: 'disk-damaged', tick: this.now, node: host.nodeId, ...damage });
  }

  #dispatch(kind: number, target: number, a: number, b: number, reference: unknown): void {
    if (kind === EVENT_KIND.arriveAtAll) return this.#deliverAll(a, reference as Multicast);
    if (kind === EVENT_KIND.external) return this.hosting.requests.eventDue(target, a, b);
    // The number of a host is the number of its first node, too.
    const host = this.getHostOfNode(target);
    if (host.state === 'paused') {
      host.deferredEvents.push({ kind, target, a, b, reference });
      return;
    }
    if (host.slowBy > 0 && b !== DELAYED && (kind === EVENT_KIND.arrive || kind === EVENT_KIND.request)) {
      this.#queue.push(this.now + host.slowBy, kind, target, a, DELAYED, reference);
      return;
    }
    if (kind === EVENT_KIND.arrive)
      this.#receive(host, a as NodeId, target as NodeId, reference as AnyMessage);
    else if (kind === EVENT_KIND.arriveCorrupt)
      this.effects.drop(a as NodeId, target as NodeId, reference as AnyMessage, 'corrupt');
    else this.#handleHostEvent(host, kind, a, b, reference);
  }

  #deliverAll(from: number, { to, message }: Multicast): void {
    for (const receiver of to) this.#dispatch(EVENT_KIND.arrive, receiver, from, 0, message);
  }

  #handleHostEvent(host: Host<Node>, kind: number, a: number, b: number, reference: unknown): void {
    switch (kind) {
      case EVENT_KIND.elapse:
        return this.#elapse(host, a as Timer, b);
      case EVENT_KIND.append:
        if (host.state === 'up' && host.boots === b) this.#sync(host, a);
        return;
      case EVENT_KIND.snapshotWritten:
        if (host.state === 'up' && host.boots === b) this.#syncSnapshot(host, a);
        return;
      case EVENT_KIND.start:
        if (host.state === 'crashed' && host.boots === b) this.start(host);
        return;
      case EVENT_KIND.request:
        if (host.state === 'up') this.call(host, reference as NodeRequest<Node>);
        return;
      default:
        assert(false, `unknown event ${kind}`);
    }
  }

  #elapse(host: Host<Node>, timer: Timer, arming: number): void {
    if (!host.timers.elapse(timer, arming)) return;
    this.#recorder.elapsed(this.now, host.nodeId, timer, host.node?.timerName?.(timer));
    this.#step(host, { kind: 'elapsed', now: host.clock.read(this.now), timer });
    host.timers.forget(timer);
  }

  /** Makes a log entry durable, unless a fault has delayed it, and notifies the node. */
  #sync(host: Host<Node>, index: number): void {
    const nextWrites = host.disk.sync(index, this.now);
    if (nextWrites === undefined) return;
    this.effects.scheduleDiskEvents(host, nextWrites);
    this.#recorder.appended(this.now, host.nodeId, index);
    this.#step(host, { kind: 'appended', now: host.clock.read(this.now), index });
  }

  #syncSnapshot(host: Host<Node>, upTo: number): void {
    if (host.disk.syncSnapshot(upTo, this.now))
      this.#step(host, { kind: 'snapshotted', now: host.clock.read(this.now), upTo });
  }

  #receive(host: Host<Node>, from: NodeId, to: NodeId, message: AnyMessage): void {
    if (host.state !== 'up' || host.nodeId !== to)
      return this.effects.drop(from, to, message, 'receiver-down');
    this.#recorder.received(this.now, to, from, message);
    this.#nodeToStep(host).receive(from, message, host.clock.read(this.now));
    this.effects.steppingHost = undefined;
  }

  #step(host: Host<Node>, input: HostInput): void {
    this.#nodeToStep(host).step(input);
    this.effects.steppingHost = undefined;
  }

  /** Marks the host as the one whose node executes a step, and returns the node. */
  #nodeToStep(host: Host<Node>): Node {
    if (this.effects.steppingHost !== undefined) assert(false, 'a node was stepped from inside a step');
    this.effects.steppingHost = host;
    return host.node ?? missing('node of host', host.number);
  }
}
