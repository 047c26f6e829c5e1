/**
 * The simulated operating system of a host that runs a service, from a boot until the power fails. It outlives
 * the host's processes: after one has ended, the kernel still sends what it wrote and answers its peers.
 *
 * The world hands the kernel one event at a time: a packet, a timer or a finished disk write. The kernel handles
 * it, which may post tasks to processes, and `settle` then runs those and sends what they have written.
 */

import { must } from '../../../base/lib/assert.ts';
import type { NodeId, Ticks, Timer } from '../../../base/lib/numbers.ts';
import { Queue } from '../../../base/lib/queue.ts';
import type { Dice } from '../../../base/lib/random.ts';
import type { NetworkOptions } from '../../../scenario/scenario.ts';
import type { CommonNote, CustomMessage } from '../../../sim/trace/kinds.ts';
import type { SocketObserver } from '../../../sim/trace/socket-event.ts';
import type { HostEffects } from '../../../sim/world/hosted-node.ts';
import { type HostNames, isLoopback, isWildcard } from '../../plan/addresses.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import type { DiskLog } from './disk/disk-log.ts';
import { EPHEMERAL_PORT_COUNT, EphemeralPorts, type Machine } from './machine.ts';
import type { Monitor } from './monitor.ts';
import { answerQuery } from './name-server.ts';
import type { Preemption } from './preemption.ts';
import { KernelProcess } from './process.ts';
import type { ReadGates } from './read-gates.ts';
import type { Packet } from './segment.ts';
import type { Stalls } from './stalls.ts';
import type { StreamFilter } from './stream-filter.ts';
import { type Route, TcpStack } from './tcp-stack.ts';
import { UdpStack } from './udp-stack.ts';
import type { WallClock } from './wall-clock.ts';

/** A packet on the simulated network. The trace has `text`, and the receiver saves itself parsing that. */
export interface PacketMessage extends CustomMessage {
  readonly packet: Packet;
}

export interface KernelOptions {
  readonly host: number;
  readonly names: HostNames;
  readonly network: NetworkOptions;
  readonly effects: HostEffects;
  readonly disk: DiskLog;
  readonly wallClock: WallClock;
  readonly dice: Dice;
  /** The random numbers that programs get. */
  readonly programDice: Dice;
  /** Returns a host's current node ID, which changes when the host loses its disk. */
  readonly getNodeId: (host: number) => NodeId;
  readonly shared: SharedState;
  /** Whether the run has a set-up that is the same under every seed. */
  readonly hasSharedSetUp?: boolean;
  /** How far into its first millisecond a command starts. */
  readonly startOffsetNs?: number;
  /** Whether the run tests a cluster against its baseline. */
  readonly hasBaseline?: boolean;
  readonly createFilter?: (kernel: Kernel, to: number, port: number) => StreamFilter | undefined;
  /** Whether a simulated Node process exits when it has nothing left to do. */
  readonly exitsWhenIdle?: boolean;
}

/** What all kernels of a run know. */
export interface SharedState {
  /** The hosts that are meant to listen on each port, or have done so in this run. */
  readonly hostsByPort: Map<number, Set<number>>;
  /** The hosts that have bound each UDP port in this run. */
  readonly hostsByUdpPort: Map<number, Set<number>>;
  /** Whether a program has made a call that is not simulated. */
  hasRefusedCall: boolean;
  readonly gates: ReadGates;
  readonly observer?: SocketObserver | undefined;
  readonly monitor?: Monitor;
  readonly omitsPacketText?: boolean | undefined;
  stalls?: Stalls;
  /** Returns how many milliseconds later a packet with this data arrives. */
  delayPacket?: (kernel: Kernel, sender: number, data: string) => number;
  /** Set if a workload keeps connections. It is told of a host whose program leaves a new connection waiting. */
  readonly onCrowded?: ((host: number) => void) | undefined;
}

export interface PendingTimer {
  readonly callback: () => void;
  readonly setAt: number;
  readonly dueAt: number;
}

/** After this many packets over loopback in one step, the rest wait 1 ms, so that time goes on. */
const MAX_LOOPBACK_PACKETS = 10_000;
/** Until then, a port of `localhost` on which nobody listens may be that of a peer that is still starting. */
const PEER_START_MS = 5000;

export class Kernel implements Machine {
  readonly host: number;
  readonly names: HostNames;
  readonly network: NetworkOptions;
  readonly dice: Dice;
  readonly programDice: Dice;
  readonly disk: DiskLog;
  readonly tcp: TcpStack;
  readonly udp: UdpStack;
  /** Listeners for all that this kernel records. */
  readonly onNote = new Set<(note: CommonNote) => void>();
  /** Set by the host before each step. */
  now = 0;
  onRead: Machine['onRead'];
  /** Set while the threads of the service's process stall. */
  preemption: Preemption | undefined;
  readonly #options: KernelOptions;
  #processes: readonly KernelProcess[] = [];
  readonly #loopback = new Queue<Packet>();
  /** The pending timers, by number. Numbers are reused. */
  readonly #timers: (PendingTimer | undefined)[] = [];
  readonly #freeTimers: Timer[] = [];
  readonly #recordedOnce = new Set<string>();
  #hasSent = false;
  #usedNetworkAt = -1;

  constructor(options: KernelOptions) {
    const { host, dice } = options;
    const { hostsByPort } = options.shared;
    this.#options = options;
    this.host = host;
    this.names = options.names;
    this.network = options.network;
    this.dice = dice;
    this.programDice = options.programDice;
    this.disk = options.disk;
    const ports = new EphemeralPorts(dice.below(EPHEMERAL_PORT_COUNT));
    this.tcp = new TcpStack(this, ports);
    this.udp = new UdpStack(this, ports, options.shared.hostsByUdpPort, (query) =>
      answerQuery(query, (name) => this.lookUp(name)),
    );
    this.tcp.onListen.add((port) => options.shared.observer?.onListen?.(host, port));
    this.tcp.onListen.add((port) => hostsByPort.set(port, (hostsByPort.get(port) ?? new Set()).add(host)));
  }

  get hostName(): string {
    return this.names.getName(this.host);
  }

  get observer(): SocketObserver | undefined {
    return this.#options.shared.observer;
  }

  /** What the scenario says about the process of this host. */
  get plan(): ProcessPlan {
    return must(this.names.plans[this.host - 1]?.process, 'process of host', this.host);
  }

  /** The ports on which the service has listened. Only a store's own client can reach one of UDP. */
  get servedPorts(): ReadonlySet<number> {
    const { process: last } = this.names.plans.at(-1) ?? {};
    const { listenedPorts } = this.tcp;
    return last?.use === 'workload' && last.cli
      ? new Set([...listenedPorts, ...this.udp.serverPorts])
      : listenedPorts;
  }

  get gates(): ReadGates {
    return this.#options.shared.gates;
  }

  get monitor(): Monitor | undefined {
    return this.#options.shared.monitor;
  }

  get onCrowded(): SharedState['onCrowded'] {
    return this.#options.shared.onCrowded;
  }

  get stalls(): Stalls | undefined {
    return this.#options.shared.stalls;
  }

  get exitsWhenIdle(): boolean {
    return this.#options.exitsWhenIdle === true;
  }

  get hasBaseline(): boolean {
    return this.#options.hasBaseline === true;
  }

  /** Whether the host has sent data to another, or asked for a connection, at this time or later. */
  hasUsedNetworkSince(time: number): boolean {
    return this.#usedNetworkAt >= time;
  }

  get startOffsetNs(): number {
    return this.#options.startOffsetNs ?? 0;
  }

  get hasSharedSetUp(): boolean {
    return this.#options.hasSharedSetUp === true;
  }

  /** The time of day, in milliseconds since the start of the run. Clock faults move it. */
  get wallTime(): number {
    return this.#options.wallClock.read(this.now);
  }

  /** Creates a process. `onError` is called with what its tasks throw. */
  spawn(onError: (error: unknown) => void): KernelProcess {
    const process = new KernelProcess(this, () => this.tcp.flush(), onError);
    this.#processes = [...this.#processes.filter(({ hasEnded }) => !hasEnded), process];
    return process;
  }

  startTimer(ms: number, callback: () => void): () => void {
    const timer = this.#freeTimers.pop() ?? (this.#timers.length as Timer);
    const pending = { callback, setAt: this.now, dueAt: this.now + ms };
    this.#timers[timer] = pending;
    this.#options.effects.setTimer(timer, ms as Ticks);
    return () => {
      if (this.#timers[timer] !== pending) return;
      this.#options.effects.cancelTimer(timer);
      this.#releaseTimer(timer);
    };
  }

  hasTimer(matches: (timer: PendingTimer) => boolean): boolean {
    return this.#timers.some((timer) => timer !== undefined && matches(timer));
  }

  send(to: number, packet: Packet): void {
    if (to === this.host) return this.#loopback.push(packet);
    const hasData = packet.kind === 'data' || packet.kind === 'datagram';
    this.#hasSent ||= hasData;
    if (hasData || (packet.kind === 'open' && packet.fromClient)) this.#usedNetworkAt = this.now;
    const text = this.#options.shared.omitsPacketText ? '' : JSON.stringify(packet);
    const message: PacketMessage = { kind: 'guest', text, packet };
    this.#options.effects.send(this.#options.getNodeId(to), message);
  }

  createFilter(to: number, port: number): StreamFilter | undefined {
    return this.#options.createFilter?.(this, to, port);
  }

  /** Returns where packets for an IP address go, or undefined if no host has it, so that they are lost. */
  findRoute(address: string): Route | undefined {
    // Linux takes the wildcard address for loopback.
    if (isLoopback(address) || isWildcard(address)) return { host: this.host, loopback: true };
    const [host] = this.names.findHosts(address);
    return host === undefined ? undefined : { host };
  }

  /**
   * Like `findRoute`, for a TCP connection. Unless addresses are real, loopback leads to another host if that is
   * the only one with the port, as it would with all services on a developer's machine.
   */
  findTcpRoute(address: string, port: number): Route | undefined {
    const route = this.findRoute(address);
    if (route?.loopback !== true || this.network.addresses === 'real') return route;
    const hosts = [...(this.#options.shared.hostsByPort.get(port) ?? [])];
    if (hosts.includes(this.host)) return route;
    const [onlyHost] = hosts;
    if (onlyHost !== undefined && hosts.length === 1) return { host: onlyHost };
    if (hosts.length === 0 && this.now < PEER_START_MS && this.#hasPeerOnOtherPort()) return route;
    const names = hosts.map((host) => this.names.getName(host)).join(', ');
    const advice =
      hosts.length === 0
        ? 'connect to the name of a service, or give that service its port'
        : `${names} use that port; connect to one by name or, if the program learned this address from a client, set network: { addresses: real }`;
    this.recordOnce({
      kind: 'warned',
      cause: 'no-peer',
      text: `${this.hostName} connects to ${address}:${port}, where nobody listens; ${advice}`,
    });
    return route;
  }

  /** Whether another host runs the same program on another port, as in a cluster that is meant for one machine. */
  #hasPeerOnOtherPort(): boolean {
    const getProgram = ({ file, command }: ProcessPlan): string | undefined => file ?? command?.split(' ')[0];
    const { plan } = this;
    return (
      plan.port !== undefined &&
      this.names.plans.some(
        ({ process }) =>
          process?.port !== undefined &&
          process.port !== plan.port &&
          getProgram(process) === getProgram(plan),
      )
    );
  }

  record(note: CommonNote): void {
    this.#options.effects.note(note);
    for (const listener of this.onNote) listener(note);
  }

  /** Ends the process of the host's service, which has exited by itself. */
  exit(process: KernelProcess, status: number): void {
    // A parent only gets the low byte.
    process.exitStatus = status & 0xff;
    if (this.plan.role === 'client' && status === 0 && !this.#hasSent)
      this.record({
        kind: 'warned',
        cause: 'no-peer',
        text: `${this.hostName} has succeeded without talking to any service`,
      });
    if (this.plan.role === undefined) this.record({ kind: 'process-exited', status });
    else this.record({ kind: 'exited', status: process.exitStatus });
    process.end();
  }

  /** Returns the addresses of a name, and warns if no host has it. */
  lookUp(name: string): readonly string[] {
    const hosts = this.names.findHosts(name);
    if (hosts.length === 0) this.#options.shared.observer?.onUnknownName?.(name);
    if (hosts.length === 0)
      this.recordOnce({
        kind: 'warned',
        cause: 'no-peer',
        text: `${this.plan.service} looks up ${name}, which no service has; to stand in for it, give a service aliases: [${name}]`,
      });
    const isOther = hosts.some((host) => host !== this.host);
    return isOther && this.monitor?.allowLookUp(this.host, name) === false
      ? []
      : hosts.map((host) => this.names.getAddress(host));
  }

  /** Records a note unless this kernel has already done so. */
  recordOnce(note: CommonNote): void {
    const key = JSON.stringify(note);
    if (!this.#recordedOnce.has(key)) this.record(note);
    this.#recordedOnce.add(key);
  }

  /** Records that a program has made a call that is not simulated, which makes the run undecided. */
  refuseCall(text: string, details?: { readonly isLimit: true }): void {
    this.#options.shared.hasRefusedCall = true;
    this.recordOnce({ kind: 'not-simulated', text, ...details });
  }

  /** Whether `refuseCall` has been called on any host. */
  get hasRefusedCall(): boolean {
    return this.#options.shared.hasRefusedCall;
  }

  // The events of the world.

  receive(from: number, packet: Packet): void {
    const ms =
      from !== this.host && packet.data && this.#options.shared.delayPacket?.(this, from, packet.data);
    if (ms) this.startTimer(ms, () => this.#deliver(from, packet));
    else this.#deliver(from, packet);
  }

  #deliver(from: number, packet: Packet): void {
    if ('id' in packet) this.tcp.receive(from, packet);
    else this.udp.receive(from, packet);
  }

  fireTimer(timer: Timer): void {
    const { callback } = must(this.#timers[timer], 'timer', timer);
    this.#releaseTimer(timer);
    callback();
  }

  /** Runs all tasks that can run and sends what they write, until nothing is left to do in this millisecond. */
  settle(): void {
    for (let packetCount = 0; packetCount < MAX_LOOPBACK_PACKETS; packetCount += 1) {
      while (this.#runTask());
      this.tcp.flush();
      const packet = this.#loopback.shift();
      if (packet === undefined) return;
      this.receive(this.host, packet);
    }
    this.startTimer(1, () => {});
  }

  #runTask(): boolean {
    for (const process of this.#processes) {
      const task = process.takeTask();
      if (task === undefined) continue;
      try {
        process.runTask(task);
      } catch (error) {
        process.onError(error);
      }
      return true;
    }
    return false;
  }

  #releaseTimer(timer: Timer): void {
    this.#timers[timer] = undefined;
    this.#freeTimers.push(timer);
  }
}
