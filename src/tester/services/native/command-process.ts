import { constants } from 'node:os';
import type { SignalName } from '../../../sim/acts/host-controls.ts';
import type { RefusedCall } from '../../../sim/trace/refused-call.ts';
import { ProcessEndError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RunningProgram, SnapshotPoint } from '../kernel/program.ts';
import { type CommandDisk, getCommandDisk } from './command-disk.ts';
import { type CommandListener, reportOutput } from './command-listener.ts';
import { withCrashPoints } from './crash-points.ts';
import { FileCalls } from './file-calls.ts';
import { CommandInspector } from './inspect/command-inspector.ts';
import { parseStack } from './origins/origin-reports.ts';
import { describeFiles, listOwnFiles } from './own-files.ts';
import { isOutOfTime, type ProgramEnd } from './program-end.ts';
import { ProgramLog } from './program-log.ts';
import { ProgramTcpSockets } from './program-tcp-sockets.ts';
import { ProgramUdpPorts } from './program-udp-ports.ts';
import { readOriginHooks } from './runtime-hooks.ts';
import { drawSeed, prepareServer } from './server-options.ts';
import {
  NANOSECONDS_PER_TICK,
  type ProgramInput,
  type ServerOutput,
  type ServerProgram,
  type StartServer,
  toText,
} from './server-program.ts';
import { parseSyncScope } from './undo-log.ts';

/** A program that needs more steps than this within one tick is assumed to be in an endless loop. */
const MAX_STEPS_PER_TICK = 10_000;
const NO_BYTES = new Uint8Array();

/**
 * Runs a service that is an external program, such as a database server, on a simulated kernel. It steps
 * the program in virtual time, and connects its sockets, signals and clock to the kernel's.
 * `KernelNode` puts the host's name before the errors thrown here, which can enter the trace.
 */
export class CommandProcess implements RunningProgram {
  readonly inspector: CommandInspector | undefined;
  readonly #kernel: Kernel;
  readonly #process: KernelProcess;
  readonly #program: ServerProgram;
  readonly #disk: CommandDisk;
  readonly #fileCalls: FileCalls;
  #isDiskFull = false;
  #preemption: Kernel['preemption'];
  #tracksOrigins = false;
  readonly #tcpSockets: ProgramTcpSockets;
  readonly #udpPorts: ProgramUdpPorts;
  /** The last signal that the program was sent. After one that asks it to stop, it may exit with any status. */
  #lastSignal: SignalName | undefined;
  /** How far the program's time of day is ahead of its monotonic clock. */
  #wallOffsetMs = 0;
  #pendingInputs: ProgramInput[] = [];
  #isScheduled = false;
  #stopWakeTimer: (() => void) | undefined;
  /** The virtual time of the program's latest step. */
  #programTimeNs: number;
  readonly #log: ProgramLog;
  readonly #listener: CommandListener | undefined;

  /** @param hostKey identifies the host across its boots */
  constructor(
    kernel: Kernel,
    process: KernelProcess,
    startServer: StartServer,
    hostKey: object,
    listener?: CommandListener,
  ) {
    this.#listener = listener;
    this.#kernel = kernel;
    this.#process = process;
    this.#programTimeNs =
      kernel.now * NANOSECONDS_PER_TICK + kernel.startOffsetNs + (listener?.startOffsetNs ?? 0);
    this.#log = new ProgramLog(kernel, { isQuiet: listener !== undefined });
    this.#tcpSockets = new ProgramTcpSockets(kernel, process, {
      send: (...input) => this.#sendInput(...input),
      queue: (kind, connection, number) =>
        this.#pendingInputs.push({ kind, connection, number, bytes: NO_BYTES }),
      onSocket: (socket) => this.#log.origins?.addSocket(socket),
      onRead: (host) => listener?.onRead?.(host),
      onWrite: () => this.#disk.mappingWatch?.look(),
    });
    this.#udpPorts = new ProgramUdpPorts(
      kernel,
      process,
      ({ kind, connection, number, bytes }) => this.#sendInput(kind, connection, number, bytes),
      listener,
    );
    const options = prepareServer(kernel, hostKey);
    const hooks =
      this.#log.origins && readOriginHooks(kernel.observer?.breakpoint ? 'all calls' : 'statements');
    this.#program = withCrashPoints(
      startServer({ ...options, runFiles: { ...options.runFiles, ...hooks } }),
      process.crashPoints,
    );
    this.#disk = getCommandDisk(kernel, this.#program);
    this.#fileCalls = new FileCalls(
      kernel,
      process,
      this.#program.workingFolder,
      this.#log.origins,
      (kind, thread) => this.#sendInput(kind, thread),
    );
    if (listener === undefined && kernel.observer?.breakpoint?.host === kernel.host)
      this.inspector = new CommandInspector(kernel.observer.breakpoint, this.#program, {
        handle: (record) => this.#log.take(record) || this.#handleOutput(record),
        nameConnection: (id) => this.#tcpSockets.get(id)?.key,
      });
    this.#runSoon();
  }

  get folderPath(): string {
    return this.#program.getFolderPath();
  }

  listOwnFiles(): readonly string[] {
    return listOwnFiles(this.folderPath);
  }

  describeFiles(): string {
    return describeFiles(this.folderPath);
  }

  get refusals(): readonly RefusedCall[] {
    return this.#log.refusals;
  }

  signal(name: SignalName): void {
    this.#lastSignal = name;
    this.#sendInput('signal', 0, constants.signals[name]);
  }

  /** Writes to its standard input. */
  type(text: string): void {
    this.#sendInput('input', 0, 0, Buffer.from(text));
  }

  pollEventually(): Error | undefined {
    return this.#log.assertions.pollEventually();
  }

  discard({ isRunOver }: { readonly isRunOver: boolean }): void {
    if (isRunOver) this.#program.endRun();
    else this.#program.kill();
  }

  saveSnapshot(point: SnapshotPoint): void {
    this.#program.saveSnapshot(point);
  }

  reseed(): void {
    // It is not woken for this, so a program that the run never needs is never restored.
    this.#addSetting('seed', drawSeed(this.#kernel));
  }

  slowHandOffs(): void {
    this.#addSetting('slow-hand-offs');
  }

  /** Queues a record without waking the program. */
  #addSetting(kind: ProgramInput['kind'], number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection: 0, number, bytes });
  }

  #runSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#process.post(() => {
      this.#isScheduled = false;
      this.#run();
    });
  }

  /** Steps the program until it blocks on input or sleeps past the current tick. */
  #run(): void {
    this.#stopWakeTimer?.();
    this.#stopWakeTimer = undefined;
    const { now: tick, wallTime } = this.#kernel;
    if (wallTime - tick !== this.#wallOffsetMs) {
      this.#wallOffsetMs = wallTime - tick;
      this.#pendingInputs.unshift({
        kind: 'clock',
        connection: 0,
        number: this.#wallOffsetMs,
        bytes: NO_BYTES,
      });
    }
    if (this.#kernel.disk.isFull !== this.#isDiskFull) {
      this.#isDiskFull = !this.#isDiskFull;
      this.#addSetting('disk-full', Number(this.#isDiskFull));
    }
    if (this.#kernel.preemption !== this.#preemption && this.#listener === undefined) {
      this.#preemption = this.#kernel.preemption;
      this.#addSetting('preempt', 0, Buffer.from(this.#preemption?.text ?? ''));
    }
    if (this.#log.origins && !this.#tracksOrigins && !this.#kernel.observer?.defersOrigins?.()) {
      this.#tracksOrigins = true;
      this.#pendingInputs.unshift({ kind: 'track-origins', connection: 0, number: 0, bytes: NO_BYTES });
    }
    this.#pendingInputs.push(...this.#fileCalls.pollWatch());
    const tickEndNs = (tick + 1) * NANOSECONDS_PER_TICK;
    this.#programTimeNs = Math.max(this.#programTimeNs, tick * NANOSECONDS_PER_TICK);
    for (let stepCount = 0; stepCount < MAX_STEPS_PER_TICK; stepCount += 1) {
      const inputs = this.#pendingInputs;
      this.#pendingInputs = [];
      const { records, wakeAt, ended } = (this.inspector ?? this.#program).run(this.#programTimeNs, inputs);
      if (this.#listener !== undefined) for (const record of records) reportOutput(this.#listener, record);
      for (const record of records)
        if (!this.#log.take(record) && !this.#fileCalls.take(record)) this.#handleOutput(record);
      if (this.#process.crashPoints?.haltIfDue()) return;
      if (ended !== undefined) return this.#handleEnd(ended);
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEndNs) {
        const delayTicks = Math.floor(wakeAt / NANOSECONDS_PER_TICK) - tick;
        this.#stopWakeTimer = this.#process.startTimer(delayTicks, () => this.#run());
        return;
      }
      this.#programTimeNs = Math.max(this.#programTimeNs, wakeAt);
    }
    throw new Error(`it went on ${MAX_STEPS_PER_TICK} times within one millisecond`);
  }

  #handleEnd(end: ProgramEnd): void {
    this.#log.end();
    if (end.kind === 'tracer') throw new TracerError(this.#kernel.hostName, end.text);
    const thread = this.#log.hangingThread;
    const place = thread === undefined ? '' : `, last in ${thread}`;
    const advice = end.kind === 'limit' ? `; if it needs more, raise limits.${end.field}` : '';
    const reason = `${end.text}${place}${advice}`;
    if (this.#listener !== undefined) {
      if (isOutOfTime(end))
        this.#kernel.refuseCall(`Orrery ended a command on ${this.#kernel.hostName}: ${reason}`, {
          isLimit: true,
        });
      return this.#listener.onEnd(end, this.#log.lastLine);
    }
    const signal = this.#lastSignal;
    if (signal !== undefined && end.kind === 'signal' && end.signal === constants.signals[signal]) {
      this.#kernel.record({ kind: 'process-killed', signal });
      return this.#process.end();
    }
    // The status of a client is its verdict.
    const mayFail = signal === 'SIGTERM' || signal === 'SIGINT' || this.#kernel.plan.role !== undefined;
    if (end.kind === 'exit' && (end.status === 0 || mayFail))
      return this.#kernel.exit(this.#process, end.status);
    throw new ProcessEndError(reason, this.#program.lastErrorOutput(), this.#log.describeEnd(end));
  }

  #handleOutput(output: ServerOutput): void {
    const { kind, connection: id, number, bytes, change } = output;
    if (kind === 'no-space')
      this.#kernel.observer?.disks?.onRefusal?.({ host: this.#kernel.host, file: number || undefined });
    else if (kind === 'bind') this.#udpPorts.bind(number, toText(bytes));
    else if (kind === 'unbind') this.#udpPorts.unbind(number);
    else if (kind === 'datagram') this.#udpPorts.send(id, number, toText(bytes));
    else if (kind === 'preempted' || kind === 'preempted-at-file')
      this.#kernel.record({
        kind: 'preempted',
        ms: number,
        place: toText(bytes),
        thread: id,
        isAtFile: kind === 'preempted-at-file',
      });
    else if (kind === 'warning')
      this.#kernel.recordOnce({ kind: 'warned', text: `${this.#kernel.hostName} ${toText(bytes)}` });
    else if (change !== undefined) this.#disk.add(change);
    else if (kind === 'sync')
      this.#disk.sync(number, parseSyncScope(toText(bytes)), (error) =>
        this.#sendInput('synced', id, error ? constants.errno[error] : 0),
      );
    else if (kind === 'map') {
      this.#disk.addMapping(number);
      this.#sendInput('synced', id);
    } else if (kind === 'read-only') this.#warnOfReadOnly(Buffer.from(bytes).toString());
    else if (kind === 'stack')
      this.#tcpSockets.get(id)?.observe(parseStack(bytes, this.#program.workingFolder));
    else this.#tcpSockets.handle(output);
  }

  /** Queues a record and wakes the program. `ProgramInput` defines `number` and `bytes` for each kind. */
  #sendInput(kind: ProgramInput['kind'], connection: number, number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection, number, bytes });
    this.#runSoon();
  }

  #warnOfReadOnly(path: string): void {
    // pthread_setname_np(3) writes there, and no program depends on the names of its threads, or on what the JVM wants in a core file.
    if (/^\/proc\/.*\/(?:comm|coredump_filter)$/.test(path)) return;
    this.#kernel.recordOnce({
      kind: 'warned',
      text: `${this.#kernel.hostName} could not write to ${path}, which is read-only; a service can write to its project, HOME, /tmp and /run`,
    });
  }
}
