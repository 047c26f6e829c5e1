import { hasSharedSetUp, type Scenario } from '../../../../scenario/scenario.ts';
import { type FaultPoint, MAX_SURVEY_POINTS } from '../../../../sim/acts/aimed-fault.ts';
import type { Supervisor } from '../../../../sim/world/hosting.ts';
import type { SimulationOptions } from '../../../../sim/world/simulation-options.ts';
import type { Monitor, SocketWatcher, WatchedSocket } from '../../kernel/monitor.ts';
import type { ReadGates } from '../../kernel/read-gates.ts';
import type { Message } from '../../traffic/connection-follower.ts';
import type { Side } from '../../traffic/exchange.ts';
import { AimedFaults, type Hit } from './aimed-faults.ts';
import { CrashPoints } from './crash-points.ts';
import { HangJudge } from './hang-judge.ts';
import { Hangs } from './hangs.ts';
import type { MonitoredHosts } from './hosts.ts';
import { WatchedConnection } from './watched-connection.ts';

/** A survey keeps this many delays of each host. */
const MAX_DELAYS = 1000;

/** Turns what the kernels of a run report into points for aimed faults, and into waits that may be hangs. */
export class RunMonitor implements Monitor, Supervisor {
  readonly crashPoints: CrashPoints;
  readonly #scenario: Scenario;
  readonly #options: SimulationOptions;
  readonly #hosts: MonitoredHosts;
  readonly #faults: AimedFaults;
  readonly #hangs: Hangs;
  /** Undefined if a tool drives the run. */
  readonly #judge: HangJudge | undefined;
  #hasSeenWork = false;

  constructor(
    scenario: Scenario,
    hosts: MonitoredHosts,
    gates: ReadGates,
    options: SimulationOptions,
    maskSecrets: (text: string) => string,
  ) {
    this.#scenario = scenario;
    this.#options = options;
    this.#hosts = hosts;
    this.#faults = new AimedFaults(scenario.acts, hosts, gates, options.survey);
    this.crashPoints = new CrashPoints(scenario, hosts, maskSecrets);
    this.#hangs = new Hangs(hosts, scenario.blocking ?? []);
    this.#judge = options.isDriven
      ? undefined
      : new HangJudge(scenario, hosts, this.#hangs, () => this.#quietTick, options);
  }

  // What the kernels report.

  watchSocket(socket: WatchedSocket, host: number): SocketWatcher | undefined {
    const { isClient, remoteHost } = socket;
    if (remoteHost === host || !(this.#needsPoints || this.#judge?.needsTraffic)) return undefined;
    const { connections } = this.#hangs;
    if (isClient) connections.set(socket.key, new WatchedConnection(socket.key, host, remoteHost));
    const connection = connections.get(socket.key);
    if (connection === undefined) return undefined;
    this.#hasSeenWork = true;
    if (isClient) {
      const point = this.#createPoint({ kind: 'connect', name: '', client: host, server: remoteHost });
      if (this.#faults.isRefused(point)) socket.interrupt('reset');
      else for (const hit of this.#count(point)) this.#faults.apply(hit, host, socket);
    }
    return {
      onWrite: (bytes) => this.#handleWrite(connection, isClient ? 'client' : 'server', socket, bytes),
      onRead: (byteCount) => connection.addRead(isClient ? 'client' : 'server', byteCount, this.#hosts.now),
      onEnd: (cause) => isClient && this.#hangs.removeConnection(connection, cause),
    };
  }

  allowLookUp(host: number, name: string): boolean {
    const point = this.#createPoint({ kind: 'lookup', name: name.toLowerCase(), client: host });
    if (this.#faults.isRefused(point)) return false;
    const hits = this.#count(point);
    for (const hit of hits) this.#faults.apply(hit, host);
    return hits.length === 0;
  }

  onSync(host: number): () => void {
    const hits = this.#count(this.#createPoint({ kind: 'sync', name: '', server: host }));
    const applyAt = (position: string): void => {
      for (const hit of hits) if (hit.armed.fault.position === position) this.#faults.apply(hit, host);
    };
    applyAt('instead');
    return () => applyAt('after');
  }

  onRename(host: number): void {
    for (const hit of this.#count(this.#createPoint({ kind: 'rename', name: '', server: host })))
      this.#faults.apply(hit, host);
  }

  onTimer(host: number, ms: number): void {
    const delaysByHost = this.#options.survey?.delaysByHost;
    if (delaysByHost === undefined) return;
    const delays = delaysByHost.get(host) ?? new Set();
    if (delays.size < MAX_DELAYS) delaysByHost.set(host, delays.add(ms));
  }

  expectSettled(host: number, place: string): () => void {
    this.#hasSeenWork = true;
    return this.#hangs.addPromise(host, place);
  }

  onIdleExit(host: number): void {
    this.#judge?.abandon(host);
  }

  // What the hosting reports.

  onBoot(host: number): void {
    this.#hangs.reboot(host);
  }

  onProcessEnd(host: number): void {
    this.#hangs.endProcess(host);
  }

  // What the simulation asks.

  playTick(): void {
    this.#faults.playDue(this.#hosts.now);
    this.crashPoints.playDue();
    this.#judge?.checkEarly();
  }

  findDueTick(): number {
    return Math.min(this.#faults.dueTick, this.crashPoints.dueTick, this.#judge?.dueTick ?? Infinity);
  }

  heal(): void {
    this.crashPoints.heal();
    this.#faults.heal(this.#hosts.now - this.#origin);
  }

  get hasFoundHang(): boolean {
    return this.#judge?.hasFoundHang === true;
  }

  needsOvertime(hasOpenCondition = false): boolean {
    return this.#judge?.needsOvertime(hasOpenCondition) === true;
  }

  end(): void {
    if (this.#origin === Infinity) return;
    if (this.#options.stopTick === undefined) {
      this.#faults.end();
      this.crashPoints.reportUnreached(this.#scenario);
    }
    this.#judge?.end(this.#hasSeenWork);
  }

  /** The tick from which the scenario counts; infinite during a set-up that has no faults. */
  get #origin(): number {
    return hasSharedSetUp(this.#scenario) ? (this.#hosts.world.hosting.startup?.readyTick ?? Infinity) : 0;
  }

  get #quietTick(): number {
    const lastAct = this.#scenario.acts.findLast(
      ({ kind }) => kind !== 'aim' && kind !== 'crash-at' && kind !== 'request',
    );
    return Math.max(
      this.#origin + (lastAct?.at ?? 0),
      this.#faults.lastEndTick,
      this.crashPoints.lastEndTick,
    );
  }

  get #needsPoints(): boolean {
    return (
      this.#options.survey !== undefined ||
      this.#faults.isWaiting ||
      this.#faults.lastEndTick > this.#hosts.now
    );
  }

  #createPoint(point: Omit<FaultPoint, 'tick'>): FaultPoint {
    return { tick: this.#hosts.now - this.#origin, ...point };
  }

  #count(point: FaultPoint): readonly Hit[] {
    const points = this.#options.survey?.points;
    if (points !== undefined && point.tick >= 0 && points.length < MAX_SURVEY_POINTS) points.push(point);
    const hits = this.#faults.count(point);
    // A fault may keep a program from ever connecting.
    this.#hasSeenWork ||= hits.length > 0;
    return hits;
  }

  #handleWrite(connection: WatchedConnection, side: Side, socket: WatchedSocket, bytes: string): string {
    if (connection.mutedSide === side) return '';
    const start = connection.written[side];
    const hasPoints = this.#origin !== Infinity && this.#needsPoints;
    // The messages so far came before any fault could.
    if (hasPoints) connection.decode();
    connection.add(side, bytes, this.#hosts.now);
    if (!hasPoints) return bytes;
    let end = Infinity;
    for (const message of connection.decode(true))
      for (const hit of this.#count(this.#createMessagePoint(connection, message, bytes))) {
        if (hit.armed.fault.effect === 'drop') connection.fate = `it fell silent at ${this.#hosts.now} ms`;
        end = Math.min(end, this.#faults.applyToMessage(hit, connection, message, socket) ?? end);
      }
    return bytes.slice(0, Math.max(0, end - start));
  }

  #createMessagePoint(
    { client, server }: WatchedConnection,
    { writer, exchange }: Message,
    bytes: string,
  ): FaultPoint {
    const { shape: name, protocol, role, result } = exchange;
    // In most protocols the first byte is the type of a message.
    const variant = protocol === 'unknown' ? bytes.charAt(0).replace(/\d/, '0') : (result?.error ?? '');
    const kind = writer === 'client' ? 'request' : 'reply';
    return this.#createPoint({ kind, name, client, server, variant, isRoutine: role === 'setup' });
  }
}
