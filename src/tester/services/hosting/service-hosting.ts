import type { Tick } from '../../../base/lib/numbers.ts';
import { Dice } from '../../../base/lib/random.ts';
import { runsApplication } from '../../../scenario/processes.ts';
import { hasSharedSetUp, listPossibleTargets, type Scenario } from '../../../scenario/scenario.ts';
import type { RequestQueue } from '../../../sim/clients/request-queue.ts';
import type { Recorder } from '../../../sim/trace/recorder.ts';
import type { SocketObserver } from '../../../sim/trace/socket-event.ts';
import type { Recovery } from '../../../sim/world/disk/disk-content.ts';
import { type Host, isRunning } from '../../../sim/world/host.ts';
import type { Hosting, ProcessControls } from '../../../sim/world/hosting.ts';
import type { SimulationOptions } from '../../../sim/world/simulation-options.ts';
import type { World } from '../../../sim/world/world.ts';
import type { Progress, WatchedHosting } from '../../../systems/protocol/time-limit.ts';
import { HostNames } from '../../plan/addresses.ts';
import { fillPlaceholders } from '../../plan/placeholders.ts';
import { DiskLog } from '../kernel/disk/disk-log.ts';
import { Kernel, type SharedState } from '../kernel/kernel.ts';
import type { SnapshotPoint } from '../kernel/program.ts';
import { ReadGates } from '../kernel/read-gates.ts';
import { Stalls } from '../kernel/stalls.ts';
import { WallClock } from '../kernel/wall-clock.ts';
import { BusyMachine } from './busy/busy-machine.ts';
import { KernelNode } from './kernel-node.ts';
import { MonitoredHosts } from './monitor/hosts.ts';
import { RunMonitor } from './monitor/run-monitor.ts';
import { Operator } from './operator/operator.ts';
import type { ServicesCode } from './services-code.ts';
import { Startup } from './startup.ts';
import { preload } from './workload/preload.ts';
import { WorkloadRequests } from './workload-requests.ts';

/**
 * Many programs seed their random numbers from the clock. Peers that start in the same nanosecond would then draw equal
 * election timeouts, and split their votes for ever.
 */
const START_SPACING_NS = 1009;

/** Runs services on simulated hosts. Each boot of a host gets a kernel, which runs the service's process. */
export class ServiceHosting implements Hosting<KernelNode>, WatchedHosting {
  readonly requests: RequestQueue;
  readonly progress: Progress = { steps: 0, host: 0, now: 0 };
  readonly startup: Startup | undefined;
  readonly supervisor: RunMonitor;
  readonly operator: Operator | undefined;
  readonly gates = new ReadGates();
  readonly processes: ProcessControls<KernelNode> = {
    signal: (host, name) => this.#world.callNode(host, (node, now) => node.signal(name, now)),
    kill: (host) => this.#world.callNode(host, (node, now) => node.kill(now)),
    restart: (host) => this.#world.callNode(host, (node, now) => node.restart(now)),
    heal: (host) => this.#world.callNode(host, (node, now) => node.heal(now)),
    updatePaused: (host) => this.#world.callNode(host, (node, now) => node.updatePaused(now)),
    setWallClock: (host, fault) => this.#getWallClock(host).applyFault(fault, this.#world.now),
  };
  readonly #scenario: Scenario;
  readonly #options: SimulationOptions;
  readonly #code: ServicesCode;
  readonly #world: World<KernelNode>;
  readonly #names: HostNames;
  readonly #wallClocks: WallClock[] = [];
  readonly #shared: SharedState;
  readonly #recorder: Recorder;
  #busy: BusyMachine | undefined;

  /** @param onReady called once all is ready, if the scenario has a `startup` */
  constructor(
    scenario: Scenario,
    code: ServicesCode,
    world: World<KernelNode>,
    requests: RequestQueue,
    onReady: () => void,
    recorder: Recorder,
    options: SimulationOptions,
  ) {
    this.#scenario = scenario;
    this.#options = options;
    this.#code = code;
    this.#recorder = recorder;
    this.#world = world;
    this.requests = requests;
    const hosts = fillPlaceholders(
      scenario.hosts.map(({ number, process }) => ({
        number,
        ...(process && { process: code.resolvePlan(process) }),
      })),
    );
    const askedNames = scenario.acts.flatMap((act) =>
      act.kind === 'aim' && act.aimed.aim.kind === 'lookup' ? [act.aimed.aim.name?.toLowerCase() ?? ''] : [],
    );
    this.#names = new HostNames(hosts, askedNames);
    if (
      requests instanceof WorkloadRequests &&
      hosts.some(({ process }) => process?.actions ?? process?.state)
    )
      this.operator = new Operator(scenario, this.#names, world, requests, recorder, code.maskText);
    const { gates } = this;
    const monitor = new RunMonitor(
      scenario,
      new MonitoredHosts(world, recorder, this.#names),
      gates,
      options,
      code.maskText,
    );
    this.supervisor = monitor;
    this.#shared = {
      hostsByPort: new Map(),
      hostsByUdpPort: new Map(),
      hasRefusedCall: false,
      gates,
      observer: recorder.sockets && this.#withStartupTraffic(recorder.sockets),
      omitsPacketText: options.omitsPacketText,
      monitor,
      onCrowded:
        requests instanceof WorkloadRequests && scenario.workload?.connections === 'kept'
          ? (host) => requests.makeWay(host)
          : undefined,
    };
    if (!hasSharedSetUp(scenario)) this.#startStalls();
    this.startup =
      scenario.startup &&
      new Startup(scenario, world, this.#names, code, () => {
        if (hasSharedSetUp(scenario)) this.#endSharedSetUp();
        onReady();
      });
    if (
      this.startup &&
      scenario.workload?.preload &&
      requests instanceof WorkloadRequests &&
      !scenario.baseline?.obstacle
    )
      this.startup.lastStep = preload(scenario, requests, code);
    for (const { number, process } of hosts)
      world.host(number).disk.holds =
        (process?.use === 'workload' ? process.cli : process?.command) === undefined ? 'files' : 'real-files';
    const { hostsByPort } = this.#shared;
    for (const { number, process: { port } = {} } of hosts)
      if (port !== undefined) hostsByPort.set(port, (hostsByPort.get(port) ?? new Set()).add(number));
  }

  /** It costs nothing until an act needs it. */
  get busy(): BusyMachine {
    if (this.#busy !== undefined) return this.#busy;
    const busy = new BusyMachine(this.#scenario, this.#world, this.requests);
    this.#recorder.listen((event) => busy.addEvent(event));
    this.#shared.delayPacket = (kernel, sender, data) => busy.delayPacket(kernel, sender, data);
    this.#busy = busy;
    return busy;
  }

  end(isWhole: boolean): void {
    if (isWhole) this.startup?.requireReady();
    for (const { node } of this.#world.liveHosts()) node?.checkEventually();
  }

  close(): void {
    for (const { node } of this.#world.hosts) node?.discard({ isRunOver: true });
  }

  saveSnapshot(): void {
    if (this.startup?.readyTick !== undefined) this.#saveCommands('later');
  }

  #withStartupTraffic(observer: SocketObserver): SocketObserver {
    if (!this.#scenario.startup?.awaitsStatements) return observer;
    return {
      ...observer,
      record: (event) => {
        if (this.startup?.readyTick === undefined) this.startup?.traffic?.record(event);
        observer.record(event);
      },
    };
  }

  #saveCommands(point: SnapshotPoint): void {
    for (const host of this.#world.hosts)
      if (isRunning(host)) this.#world.callNode(host, (node) => node.saveSnapshot(point));
  }

  #endSharedSetUp(): void {
    const { isDriven, snapshotTicks } = this.#options;
    this.#saveCommands(isDriven || snapshotTicks ? 'set-up' : 'set-up-only');
    this.#world.endSharedSetUp();
    for (const { node } of this.#world.hosts) node?.reseed();
    this.#startStalls();
  }

  #startStalls(): void {
    if (this.#scenario.network.stalls && !this.#options.isDriven)
      this.#shared.stalls = new Stalls(new Dice(this.#world.random.openStream('stalls')));
  }

  formatHostAndTime(host: number, now: number): string {
    return `${this.#names.getName(host)} at ${now} ms`;
  }

  boot(host: Host<KernelNode>, recovered: Recovery, now: Tick): KernelNode {
    // The node of the host's previous boot, if any.
    host.node?.discard({ isRunOver: false });
    if (host.node !== undefined) this.supervisor.onBoot(host.number);
    const world = this.#world;
    const { effects, random } = world;
    const { variation, hosts } = this.#scenario;
    const boot = `n${host.number}/${host.bootCount}`;
    const varied = variation === undefined ? boot : `${boot}/varied`;
    const isClient = !runsApplication(hosts[host.number - 1]);
    const kernel = new Kernel({
      host: host.number,
      names: this.#names,
      network: this.#scenario.network,
      effects,
      disk: new DiskLog(host.disk, recovered, effects),
      wallClock: this.#getWallClock(host),
      dice: new Dice(random.openStream(`kernel/${varied}`)),
      programDice: new Dice(random.openStream(`guest/${isClient ? boot : varied}`)),
      getNodeId: (otherHost) => world.host(otherHost).nodeId,
      shared: this.#shared,
      hasSharedSetUp: hasSharedSetUp(this.#scenario),
      startOffsetNs: (host.number % 256) * START_SPACING_NS,
      hasBaseline: this.#scenario.baseline?.norm !== undefined,
      createFilter: this.#code.createFilter,
      exitsWhenIdle: this.startup !== undefined,
    });
    kernel.now = now;
    const { requests, progress } = this;
    const { onError } = this.#scenario;
    return new KernelNode(kernel, {
      host,
      code: this.#code,
      requests,
      progress,
      onError,
      onSpawn: (process) => {
        if (!host.runsWorkload && kernel.plan.role === undefined)
          process.crashPoints = this.supervisor.crashPoints.watch(kernel, process);
      },
      onProcessEnd: () => this.supervisor.onProcessEnd(host.number),
      isAwaited: () =>
        this.startup !== undefined && this.startup.readyTick === undefined && kernel.plan.role === undefined,
      isHeld: () => this.operator?.isHeld(host.number) === true,
      acceptsExit: () => this.operator?.acceptsExit(host.number) === true,
      reruns: () => hosts[host.number - 1]?.process?.reruns === true,
      // The set-up has no batches, since other runs share it.
      hasBatches: () =>
        this.#world.hasBatches ||
        (this.#scenario.network.batches === 'always' && this.startup?.readyTick !== undefined),
      isSupervised: () =>
        this.#scenario.recoveryTicks !== undefined &&
        kernel.plan.role === undefined &&
        (!host.runsWorkload || this.#scenario.baseline?.norm !== undefined) &&
        (this.startup === undefined || this.startup.readyTick !== undefined),
      isServer: kernel.plan.port !== undefined || listPossibleTargets(this.#scenario).includes(host.number),
      hasWorkload: this.#scenario.workload !== undefined,
      hostCount: world.hosts.length,
    });
  }

  #getWallClock({ number }: Host<KernelNode>): WallClock {
    this.#wallClocks[number] ??= new WallClock(this.#scenario.variation?.clockMs);
    return this.#wallClocks[number];
  }
}
