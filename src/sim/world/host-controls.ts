import type { Tick } from '../../base/lib/numbers.ts';
import type {
  ClockFault,
  DiskAtRestart,
  DiskFault,
  HostControls,
  Preempt,
  SignalName,
  Withhold,
} from '../acts/host-controls.ts';
import { type LinkFault, NETWORK_FAULTS } from '../acts/link-fault.ts';
import type { DiskState } from '../trace/crash-form.ts';
import type { Recorder } from '../trace/recorder.ts';
import { type Host, isRunning } from './host.ts';
import type { HostedNode } from './hosted-node.ts';
import type { World } from './world.ts';

/** The clock or disk "fault" that ends all others. */
const HEALTHY = { kind: 'sound' } as const;
/**
 * Applies faults to simulated hosts and links, and records them in the trace. `ActRunner` decides which fault
 * hits which host. An event's `fault` is the kind of a clock or disk fault, but the ID of a link fault.
 */
export class SimulatedHostControls<Node extends HostedNode> implements HostControls<Host<Node>, void> {
  readonly #world: World<Node>;
  readonly #recorder: Recorder;

  constructor(world: World<Node>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  get #now(): Tick {
    return this.#world.now;
  }

  crash(host: Host<Node>, unsynced?: DiskState, isForever?: true): void {
    this.#world.crash(host, unsynced, isForever);
  }

  restart(host: Host<Node>, disk: DiskAtRestart): void {
    const { processes } = this.#world.hosting;
    if (processes !== undefined && isRunning(host) && disk.kind === 'kept') {
      this.#recorder.recordRare({ kind: 'host-started', tick: this.#now, node: host.nodeId });
      this.#endProcess(host, () => processes.restart(host));
      return;
    }
    this.crash(host);
    this.#world.start(host, disk);
  }

  pause(host: Host<Node>): void {
    if (host.state !== 'up') return;
    host.state = 'paused';
    this.#recorder.recordRare({ kind: 'host-paused', tick: this.#now, node: host.nodeId });
    this.#world.hosting.processes?.updatePaused(host);
  }

  resume(host: Host<Node>): void {
    if (host.state !== 'paused') return;
    host.state = 'up';
    this.#recorder.recordRare({ kind: 'host-resumed', tick: this.#now, node: host.nodeId });
    this.#world.hosting.processes?.updatePaused(host);
    this.#world.requeueDeferredEvents(host);
  }

  /** Delays the host's packets, requests and timers by `byTicks` from now on. 0 ends the delay. */
  slow(host: Host<Node>, byTicks: number): void {
    host.slowByTicks = byTicks;
    this.#recorder.recordRare({ kind: 'host-slowed', tick: this.#now, node: host.nodeId, byTicks });
  }

  signal(host: Host<Node>, name: SignalName): void {
    const send = (): void => this.#world.hosting.processes?.signal(host, name);
    if (!isRunning(host)) return;
    if (name === 'SIGKILL') this.#endProcess(host, send);
    else send();
  }

  kill(host: Host<Node>): void {
    if (isRunning(host)) this.#endProcess(host, () => this.#world.hosting.processes?.kill(host));
  }

  operate(host: Host<Node>, action: string): void {
    this.#world.hosting.operator?.start(host.number, action);
  }

  delay(host: Host<Node>, action: Preempt | Withhold): void {
    this.#world.hosting.busy?.delay(host, action);
  }

  /** A pause ends with its process. */
  #endProcess(host: Host<Node>, end: () => void): void {
    end();
    this.resume(host);
  }

  /** Asks the host's own node to leave the ring, handing over its data. */
  leave(host: Host<Node>): void {
    const isLost = false;
    this.#world.hosting.removeNode?.(host.nodeId, host, isLost);
  }

  /** Asks another live node to remove the host's node. `isLost` declares its data permanently lost. */
  dismiss(host: Host<Node>, isLost: boolean): void {
    const operatorHost = this.#world.liveHosts().find((candidate) => candidate !== host);
    if (operatorHost !== undefined)
      return this.#world.hosting.removeNode?.(host.nodeId, operatorHost, isLost);
    const reason = 'no other node is up';
    this.#recorder.recordRare({ kind: 'act-skipped', tick: this.#now, act: 'dismiss', reason });
  }

  setClock(host: Host<Node>, fault: ClockFault): void {
    const { kind } = fault;
    this.#recorder.recordRare({ kind: 'clock-changed', tick: this.#now, node: host.nodeId, fault: kind });
    const { processes } = this.#world.hosting;
    if (processes !== undefined) return processes.setWallClock(host, fault);
    const { hosting } = this.#world;
    const monotonicFault = hosting.setSystemClock === undefined ? fault : hosting.setSystemClock(host, fault);
    if (monotonicFault === undefined) return;
    host.clock.applyFault(monotonicFault, this.#now);
    // The pending timers were queued for ticks that the old clock predicted.
    for (const [timer, due] of host.timers.inOrder()) this.#world.effects.scheduleTimer(host, timer, due);
  }

  setDisk(host: Host<Node>, fault: DiskFault): void {
    const { kind } = fault;
    this.#recorder.recordRare({ kind: 'disk-changed', tick: this.#now, node: host.nodeId, fault: kind });
    this.#world.effects.scheduleDiskEvents(host, host.disk.applyFault(fault, this.#now));
  }

  installFault(faultId: number, fault: LinkFault): void {
    this.#world.network.installFault(faultId, fault);
    const event = { kind: 'fault-installed', tick: this.#now, fault: faultId, name: fault.kind } as const;
    this.#recorder.recordRare(fault.kind === 'partition' ? { ...event, groups: fault.groups } : event);
  }

  removeFault(faultId: number): void {
    this.#recorder.recordRare({ kind: 'fault-removed', tick: this.#now, fault: faultId });
    this.#world.network.removeFault(faultId, this.#now, this.#world.effects);
  }

  /** Ends all faults: repairs the network, clocks and disks, resumes paused hosts and restarts crashed ones. */
  heal(): void {
    this.#recorder.recordRare({ kind: 'healed', tick: this.#now });
    this.#world.network.clearFaults(this.#now, this.#world.effects);
    for (const host of this.#world.hosts) {
      this.setClock(host, HEALTHY);
      this.setDisk(host, HEALTHY);
      host.slowByTicks = 0; // The `healed` event implies this, so no `host-slowed` is recorded.
      this.resume(host);
      // A host that runs from a copy of another's disk must not go on. A crash brings back its own disk.
      if (host.copyOf !== undefined) this.crash(host);
      if (host.state === 'crashed') this.#world.start(host);
      else if (host.state === 'up') this.#world.hosting.processes?.heal(host);
    }
  }
}

/** Whether a host, a disk or a link is still out of order. The network's constant losses do not count. */
export function hasLastingFault<Node extends HostedNode>({ hosts, network }: World<Node>): boolean {
  return (
    network.hasFaultFrom(NETWORK_FAULTS.length) ||
    hosts.some(({ state, disk }) => state !== 'waiting' && (state !== 'up' || disk.isStalled || disk.isFull))
  );
}
