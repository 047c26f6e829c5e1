import { findCause } from '../../../base/lib/error-cause.ts';
import type { Tick } from '../../../base/lib/numbers.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { SignalName } from '../../../sim/acts/host-controls.ts';
import { sanitizeOutput } from '../../../sim/trace/format/name.ts';
import type { CommonNote } from '../../../sim/trace/kinds.ts';
import { formatLogLine, SKIPPED_SET_UP } from '../../../sim/trace/process-note.ts';
import type { RefusedCall } from '../../../sim/trace/refused-call.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Progress } from '../../../systems/protocol/time-limit.ts';
import { CustomProtocolError, ProcessEndError } from '../../../systems/sandbox/custom-protocol-error.ts';
import {
  addErrorContext,
  getMessage,
  isProgramError,
  listErrorDetails,
} from '../../../systems/sandbox/error-context.ts';
import type { Kernel, PendingTimer } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RunningProgram, SnapshotPoint } from '../kernel/program.ts';
import { Readiness } from './readiness.ts';
import { RestartTimer } from './restart-timer.ts';
import type { Probe, ServicesCode } from './services-code.ts';
import { SideCommands } from './side-commands.ts';

export interface ServiceOptions {
  readonly host: Host;
  readonly code: ServicesCode;
  readonly progress: Progress;
  readonly onError: Scenario['onError'];
  readonly onSpawn: (process: KernelProcess) => void;
  readonly onProcessEnd: () => void;
  /** Whether the set-up of the run waits for this service. */
  readonly isAwaited: () => boolean;
  /** Whether the process is started again if it ends by itself. */
  readonly isSupervised: () => boolean;
  /** Whether an operator keeps the process from starting. */
  readonly isHeld: () => boolean;
  readonly acceptsExit: () => boolean;
  /** Whether a set-up client runs at each restart. A test function can turn that on during its run. */
  readonly reruns: () => boolean;
  /** Whether it serves others, unlike a job that may finish. */
  readonly isServer: boolean;
  readonly hasWorkload: boolean;
}

/** How many lines of a service's output are quoted if it does not become ready. */
const QUOTED_LINES = 12;

/** A service within one boot of its host. Like a process manager, this starts, signals and restarts its process. */
export class ManagedService {
  protected readonly kernel: Kernel;
  protected serviceProcess: KernelProcess | undefined;
  protected program: RunningProgram | undefined;
  readonly #options: ServiceOptions;
  /** Whether `kill` or an error has ended the process, rather than the process itself or a signal. */
  #hasFailed = false;
  #wasSignalled = false;
  /** The value of `#isSetUpDone` before the latest start. */
  #hasSetUp = false;
  readonly #restartTimer: RestartTimer;
  #readiness: Readiness | undefined;
  readonly #commands: SideCommands;
  readonly #lastLines: string[] = [];

  constructor(kernel: Kernel, options: ServiceOptions) {
    this.kernel = kernel;
    this.#options = options;
    const { node: previous } = options.host;
    if (previous instanceof ManagedService) this.#hasSetUp = previous.#isSetUpDone;
    this.#commands = new SideCommands(
      kernel,
      (process, probe) => options.code.startProbe(kernel, process, options.host, probe),
      (options.isHeld() || this.#hasSetUp) && previous instanceof ManagedService
        ? previous.#anyProgram
        : undefined,
    );
    this.#restartTimer = new RestartTimer(kernel, () => this.start());
    kernel.onNote.add((note) => {
      const line = formatLogLine(note);
      if (line !== undefined && this.#lastLines.push(line) > QUOTED_LINES) this.#lastLines.shift();
    });
  }

  get #anyProgram(): RunningProgram | undefined {
    return this.program ?? this.#commands.latest;
  }

  /** Whether it is a set-up client that must not run again, since it would recreate what the services have lost. */
  get #isSetUpDone(): boolean {
    if (this.kernel.plan.role !== 'setup' || this.#options.reruns()) return false;
    return this.#hasSetUp || this.exitStatus === 0;
  }

  get hasEnded(): boolean {
    return this.serviceProcess?.hasEnded === true;
  }

  /** Whether a fault or an error has ended the process. */
  get wasStopped(): boolean {
    return this.hasEnded && (this.#hasFailed || this.#wasSignalled);
  }

  /** Whether a fault has ended the process. */
  get wasKilled(): boolean {
    return this.hasEnded && this.#wasSignalled && !this.#options.isHeld();
  }

  get isUp(): boolean {
    return this.serviceProcess?.hasEnded === false;
  }

  /** Whether the process stays up and listens on its port, or is a job that has finished. */
  isSteady(now: Tick): boolean {
    if (this.hasEnded) return this.#hasFinishedJob;
    return this.#restartTimer.isSteady(now) && (this.isListening || this.kernel.plan.port === undefined);
  }

  get #hasFinishedJob(): boolean {
    return this.exitStatus === 0 && !this.#options.isServer;
  }

  hasTimer(matches: (timer: PendingTimer) => boolean): boolean {
    return this.kernel.hasTimer(matches);
  }

  get exitStatus(): number | undefined {
    return this.serviceProcess?.exitStatus;
  }

  get isReady(): boolean {
    return this.#readiness?.isReady === true;
  }

  /** Whether the service's process runs, and has listened on some port. */
  get isListening(): boolean {
    return !this.hasEnded && this.kernel.servedPorts.size > 0;
  }

  get folderPath(): string | undefined {
    return this.program?.folderPath;
  }

  get inspector(): RunningProgram['inspector'] {
    return this.program?.inspector;
  }

  get refusals(): readonly RefusedCall[] {
    return this.program?.refusals ?? [];
  }

  /** Does something with the kernel in a step of its own. For tools that drive a run from outside. */
  useKernel(now: Tick, action: (kernel: Kernel) => void): void {
    this.beginStep(now);
    action(this.kernel);
    this.endStep();
  }

  /** Starts a command beside the service, and returns what kills it. `onEnd` gets why it has failed, or undefined. */
  runCommand(
    now: Tick,
    command: string,
    onEnd: (failure: string | undefined) => void,
    listener?: Pick<Probe, 'onOutput' | 'onRead'>,
  ): () => void {
    this.beginStep(now);
    const kill = this.#commands.add({ command, onEnd, ...listener }, this.endRun);
    this.endStep();
    return kill;
  }

  record(note: CommonNote): void {
    this.kernel.record(note);
  }

  /** Call this between steps. */
  saveSnapshot(point: SnapshotPoint): void {
    this.program?.saveSnapshot?.(point);
  }

  slowHandOffs(): void {
    this.program?.slowHandOffs?.();
  }

  reseed(): void {
    this.program?.reseed?.();
  }

  /** Says why the host is not ready, what it has printed last, and which of those lines are errors. */
  describeWait(find = findCause): { readonly text: string; readonly errors: readonly string[] } {
    const output = this.#lastLines.length === 0 ? ['It has printed nothing.'] : ['Its last output:'];
    const lines = this.#lastLines.map((line) => `  ${sanitizeOutput(line)}`);
    const errors = find(this.#lastLines.map((text) => ({ text, tick: 0, isRoutine: true })));
    const reason = this.#readiness?.describeWait() ?? 'has not ended';
    return { text: [reason, ...output, ...lines].join('\n'), errors };
  }

  /** Sends a signal. A paused process handles it when it resumes, but SIGKILL ends it at once. */
  signal(name: SignalName, now: Tick): void {
    if (this.serviceProcess === undefined || this.serviceProcess.hasEnded) return;
    this.beginStep(now);
    this.#wasSignalled = true;
    this.kernel.record({ kind: 'signal-received', signal: name });
    if (name === 'SIGKILL') {
      this.kernel.record({ kind: 'process-killed', signal: name });
      this.#end();
    } else this.serviceProcess.post(() => this.program?.signal(name));
    this.endStep();
  }

  kill(now: Tick): void {
    this.#hasFailed ||= this.serviceProcess?.hasEnded === false;
    this.signal('SIGKILL', now);
  }

  restart(now: Tick): void {
    this.beginStep(now);
    this.#end();
    this.start();
    this.endStep();
  }

  /** Starts the process that an operator has held, unless it still runs. */
  startAgain(now: Tick): void {
    if (this.isUp) return;
    this.useKernel(now, (kernel) => kernel.record({ kind: 'process-restarted' }));
    this.restart(now);
  }

  /** Returns a text for each file with data of this host, which changes with the file. */
  listOwnFiles(): readonly string[] {
    return this.#anyProgram?.listOwnFiles?.() ?? (this.kernel.disk.isBlank ? [] : ['disk']);
  }

  describeFiles(): string | undefined {
    return this.#anyProgram?.describeFiles?.();
  }

  heal(now: Tick): void {
    if (this.#hasFailed || (this.wasKilled && this.#options.isSupervised())) this.restart(now);
  }

  retryFutileStart(now: Tick): void {
    this.useKernel(now, () => this.#restartTimer.retryNow());
  }

  updatePaused(now: Tick): void {
    this.beginStep(now);
    if (this.serviceProcess !== undefined)
      this.serviceProcess.isPaused = this.#options.host.state === 'paused';
    this.endStep();
  }

  get hasOpenEventually(): boolean {
    return this.#pollEventually() !== undefined;
  }

  /** Called at the end of the run. Throws a `CustomProtocolError` if an `eventually` never became true. */
  checkEventually(): void {
    const error = this.#pollEventually();
    if (error !== undefined && !this.kernel.hasRefusedCall) throw this.#addContext(error);
  }

  /** Releases what the node holds outside of the simulation, when its host boots again or the run is over. */
  discard(options: { readonly isRunOver: boolean }): void {
    this.#commands.killAll();
    this.#anyProgram?.discard(options);
  }

  protected start(): void {
    const { code, host, isHeld } = this.#options;
    this.#restartTimer.clear();
    if (isHeld()) return;
    this.#hasSetUp = this.#isSetUpDone;
    this.#hasFailed = false;
    this.#wasSignalled = false;
    this.kernel.preemption = undefined;
    this.kernel.tcp.listenedPorts.clear();
    const spawned = this.kernel.spawn((error) => this.#handleError(error));
    spawned.isPaused = host.state === 'paused';
    this.serviceProcess = spawned;
    if (this.#hasSetUp) {
      this.kernel.record({ kind: 'process-remark', text: SKIPPED_SET_UP });
      spawned.exitStatus = 0;
      return spawned.end();
    }
    this.#options.onSpawn(spawned);
    spawned.hold(() =>
      this.kernel.observer?.record({ kind: 'exit', tick: this.kernel.now, host: host.number }),
    );
    spawned.hold(this.#options.onProcessEnd);
    if ('holdsConnections' in this.kernel.plan) this.kernel.tcp.holdConnections(spawned);
    if (this.#options.isAwaited())
      this.#readiness = new Readiness(
        this.kernel,
        spawned,
        (command, process, onEnd) => code.startProbe(this.kernel, process, host, { command, onEnd }),
        this.endRun,
      );
    spawned.post(() => {
      this.program = code.startProgram(this.kernel, spawned, host);
    });
  }

  #end(): void {
    this.serviceProcess?.end();
    this.program?.discard({ isRunOver: false });
  }

  /** Ends the process if the scenario allows for errors, and otherwise the run. */
  #handleError(thrown: unknown): void {
    const { code, onError, hasWorkload, isAwaited } = this.#options;
    const error = this.#addContext(
      thrown,
      thrown instanceof CustomProtocolError ? [] : listErrorDetails(thrown),
    );
    if (isProgramError(error)) code.checkCrashForShortage(error.facts.cause ?? []);
    // A real machine would not have ended it: a spin lock may only wait for a stalled thread, or the code may be slow.
    const isOutOfTime = thrown instanceof ProcessEndError && thrown.facts.isOutOfTime;
    if (isOutOfTime && hasWorkload && (onError || !isAwaited()))
      this.kernel.refuseCall(`Orrery ended ${this.kernel.hostName}: ${thrown.reason}`, { isLimit: true });
    // After a call that is not simulated the run is undecided anyway, and the error may come from that call.
    const mayFail = onError !== undefined || this.kernel.hasRefusedCall || this.#options.isSupervised();
    if (!isProgramError(error) || !mayFail) throw error;
    // Omit the source location: its path depends on the machine, and would change the run's digest.
    // The log of a process that is restarted again and again has its last lines already.
    const isBrief = thrown instanceof ProcessEndError && this.#options.isSupervised();
    const message = isBrief ? `a fatal error (${thrown.reason})` : getMessage(thrown);
    const { cause = [], previousCause = cause, end, isDeliberate } = error.facts;
    const isPanic = !isDeliberate && this.kernel.plan.role === undefined && !this.#options.host.runsWorkload;
    this.kernel.record({
      kind: 'process-threw',
      message,
      ...(isPanic && { panic: [...previousCause, ...(end === undefined ? [] : [end])] }),
    });
    this.#end();
    this.#hasFailed = true;
    this.#restartTimer.recordFailure([...previousCause, end].join('\n'));
    if (typeof onError === 'object' && !this.#options.isSupervised()) this.#restartTimer.set(onError.restart);
    else if (isOutOfTime && this.#options.isSupervised()) this.#restartTimer.setWithBackoff();
  }

  /** Restarts a process that has ended by itself. */
  #supervise(): void {
    const { isSupervised, onError } = this.#options;
    if (!this.hasEnded || this.#wasSignalled || this.#restartTimer.isSet) return;
    if (this.#hasFinishedJob || !isSupervised() || this.#options.acceptsExit()) return;
    const lastLine = this.#lastLines.map(sanitizeOutput).at(-1);
    if (this.#options.host.runsWorkload) this.#restartTimer.setForAdapter(lastLine);
    else this.#restartTimer.setForServer(lastLine, typeof onError === 'object' ? onError.restart : undefined);
  }

  protected beginStep(now: Tick): void {
    const { host, progress } = this.#options;
    this.kernel.now = now;
    // For the watchdog, which reports where a run hangs.
    progress.steps += 1;
    progress.host = host.number;
    progress.now = now;
  }

  protected endStep(): void {
    this.kernel.settle();
    this.#supervise();
    this.#readiness?.update();
    // A condition that is still false is no error until the run ends.
    this.#pollEventually();
  }

  #pollEventually(): Error | undefined {
    try {
      return this.#hasFailed ? undefined : this.program?.pollEventually?.();
    } catch (error) {
      throw this.#addContext(error);
    }
  }

  /** Handles an error of one of the simulator's own processes, which no scenario allows for. */
  protected readonly endRun = (error: unknown): never => {
    throw this.#addContext(error);
  };

  #addContext(error: unknown, lines?: readonly string[]): Error {
    const { host, hostName, now: tick } = this.kernel;
    return addErrorContext(
      error,
      this.#options.code,
      { host, tick, hostAndTime: `${hostName} at ${tick} ms` },
      lines,
    );
  }
}
