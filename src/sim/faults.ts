import type { Tick } from '../lib/numbers.ts';
import type {
  ClockFault,
  DiskAtRestart,
  DiskFault,
  HostControls,
  SignalName,
} from '../scenario/faults/hosts/host-controls.ts';
import type { LinkFault } from '../scenario/faults/link-faults.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { Host } from './host.ts';
import type { HostedNode } from './hosted-node.ts';
import type { World } from './world.ts';

/** What each fault does to the hosts and links of the simulated world. Each is recorded in the trace. */
export class Faults<Node extends HostedNode> implements HostControls<Host<Node>, void> {
  readonly #world: World<Node>;
  readonly #recorder: Recorder;

  constructor(world: World<Node>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  get #now(): Tick {
    return this.#world.now;
  }

  crash(host: Host<Node>): void {
    this.#world.crash(host);
  }

  restart(host: Host<Node>, disk: DiskAtRestart): void {
    this.crash(host);
    this.#world.start(host, disk);
  }

  pause(host: Host<Node>): void {
    if (host.state !== 'up') return;
    host.state = 'paused';
    this.#recorder.rare({ kind: 'host-paused', tick: this.#now, node: host.nodeId });
  }

  resume(host: Host<Node>): void {
    if (host.state !== 'paused') return;
    host.state = 'up';
    this.#recorder.rare({ kind: 'host-resumed', tick: this.#now, node: host.nodeId });
    this.#world.requeueDeferredEvents(host);
  }

  /** Delays every input by this many ticks from now on; 0 ends the delay. */
  slow(host: Host<Node>, byTicks: number): void {
    host.slowBy = byTicks;
    this.#recorder.rare({ kind: 'host-slowed', tick: this.#now, node: host.nodeId, byTicks });
  }

  signal(host: Host<Node>, name: SignalName): void {
    this.#world.hosting.signal?.(host, name);
  }

  /** The node on this host is asked to leave the ring. */
  leave(host: Host<Node>): void {
    this.#world.hosting.remove?.(host.nodeId, host, false);
  }

  /** An operator removes the node from the ring through another one. @param isLost it is lost for good, with its data */
  dismiss(host: Host<Node>, isLost: boolean): void {
    const operatorHost = this.#world.live().find((candidate) => candidate !== host);
    if (operatorHost !== undefined) return this.#world.hosting.remove?.(host.nodeId, operatorHost, isLost);
    this.#recorder.rare({
      kind: 'act-skipped',
      tick: this.#now,
      act: 'dismiss',
      reason: 'no other node is up',
    });
  }

  setClock(host: Host<Node>, fault: ClockFault): void {
    host.clock.set(fault, this.#now);
    this.#recorder.rare({ kind: 'clock-changed', tick: this.#now, node: host.nodeId, fault: fault.kind });
    for (const [timer, due] of host.timers.inOrder()) this.#world.effects.scheduleTimer(host, timer, due);
  }

  setDisk(host: Host<Node>, fault: DiskFault): void {
    this.#recorder.rare({ kind: 'disk-changed', tick: this.#now, node: host.nodeId, fault: fault.kind });
    this.#world.effects.scheduleDiskEvents(host, host.disk.set(fault, this.#now));
  }

  installFault(number: number, fault: LinkFault): void {
    this.#world.network.install(number, fault);
    const event = { kind: 'fault-installed', tick: this.#now, fault: number, name: fault.kind } as const;
    this.#recorder.rare(fault.kind === 'partition' ? { ...event, groups: fault.groups } : event);
  }

  removeFault(number: number): void {
    this.#recorder.rare({ kind: 'fault-removed', tick: this.#now, fault: number });
    this.#world.network.remove(number, this.#now, this.#world.effects);
  }

  /** Ends all faults: all hosts run, with correct clocks and a working network. */
  heal(): void {
    this.#recorder.rare({ kind: 'healed', tick: this.#now });
    this.#world.network.clear(this.#now, this.#world.effects);
    for (const host of this.#world.hosts) {
      this.setClock(host, { kind: 'sound' });
      this.setDisk(host, { kind: 'sound' });
      host.slowBy = 0;
      this.resume(host);
      if (host.copyOf !== undefined) this.crash(host);
      if (host.state === 'crashed') this.#world.start(host);
    }
  }
}
