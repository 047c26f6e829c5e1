import type { CommonNote } from '../../../../sim/trace/kinds.ts';
import type { Recorder } from '../../../../sim/trace/recorder.ts';
import { isRunning } from '../../../../sim/world/host.ts';
import { SimulatedHostControls } from '../../../../sim/world/host-controls.ts';
import type { World } from '../../../../sim/world/world.ts';
import type { HostNames } from '../../../plan/addresses.ts';
import type { KernelNode } from '../kernel-node.ts';

/** What the parts of the monitor need of the run. */
export class MonitoredHosts {
  readonly world: World<KernelNode>;
  readonly controls: SimulatedHostControls<KernelNode>;
  readonly getName: (host: number) => string;
  readonly recorder: Recorder;

  constructor(world: World<KernelNode>, recorder: Recorder, names: HostNames) {
    this.world = world;
    this.controls = new SimulatedHostControls(world, recorder);
    this.getName = (host) => names.getName(host);
    this.recorder = recorder;
  }

  get now(): number {
    return this.world.now;
  }

  record(host: number, note: CommonNote): void {
    this.recorder.recordNote(this.world.now, this.world.host(host).nodeId, note);
  }

  /** Returns a function that runs `action` in a step of the host, unless that has lost power meanwhile. */
  inStep(hostNumber: number, action: () => void): () => void {
    const host = this.world.host(hostNumber);
    const { bootCount } = host;
    return () => {
      if (isRunning(host) && host.bootCount === bootCount)
        this.world.callNode(host, (node, now) => node.useKernel(now, action));
    };
  }
}
