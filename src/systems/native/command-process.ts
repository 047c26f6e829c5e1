import { constants } from 'node:os';
import { CONNECT_TIMEOUT_MS } from '../../sim/kernel/connection.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { KernelProcess } from '../../sim/kernel/process.ts';
import type { RunningProgram, SnapshotPoint } from '../../sim/kernel/program.ts';
import type { RefusedCall } from '../../sim/kernel/refused-call.ts';
import type { TcpSocket } from '../../sim/kernel/tcp-socket.ts';
import type { Listener } from '../../sim/kernel/tcp-stack.ts';
import { LOOPBACK_ADDRESS } from '../../sim/scenario/addresses.ts';
import type { SignalName } from '../../sim/scenario/faults/hosts/host-controls.ts';
import { ProcessEndError } from '../sandbox/custom-protocol-error.ts';
import { TracerError } from '../sandbox/tracer-error.ts';
import { type CommandDisk, getCommandDisk } from './command-disk.ts';
import type { CommandListener } from './command-listener.ts';
import { reportOutput } from './command-listener.ts';
import { FileCalls } from './file-calls.ts';
import { CommandInspector } from './inspect/command-inspector.ts';
import { NewConnections } from './new-connections.ts';
import { parseStack } from './origins/origin-reports.ts';
import { describeFiles, listOwnFiles } from './own-files.ts';
import type { ProgramEnd } from './program-end.ts';
import { ProgramLog } from './program-log.ts';
import { ProgramUdpPorts } from './program-udp-ports.ts';
import { readOriginHooks } from './runtime-hooks.ts';
import { drawSeed, prepareServer } from './server-options.ts';
import {
  NANOSECONDS_PER_TICK,
  type ProgramInput,
  type ServerOutput,
  type ServerProgram,
  type StartServer,
} from './server-program.ts';
import { parseSyncScope } from './undo-log.ts';

/** A program that needs more steps than this within one tick is assumed to be in an endless loop. */
const MAX_STEPS_PER_TICK = 10_000;
/** With this many unsent bytes the program may be blocked on a write, so it is woken once some are sent. */
const LARGE_BACKLOG_BYTES = 64 * 1024;
const NO_BYTES = new Uint8Array();

/** A socket that the program has open. */
interface ProgramSocket {
  readonly connection: TcpSocket;
  unsentBytes: number;
  isPaused: boolean;
  /** Until the program accepts the connection: the ids of all that wait at its listener. */
  readonly backlog: Set<number> | undefined;
}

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
  readonly #sockets = new Map<number, ProgramSocket>();
  readonly #newConnections: NewConnections;
  /** By address and port, as in `0.0.0.0:80`. */
  readonly #listeners = new Map<string, Listener>();
  readonly #udpPorts: ProgramUdpPorts;
  /** The last signal that the program was sent. After one that asks it to stop, it may exit with any status. */
  #lastSignal: SignalName | undefined;
  /** How far the program's time of day is ahead of its monotonic clock. */
  #wallOffsetMs = 0;
  #pendingInputs: ProgramInput[] = [];
  /** Accepted connections get odd ids. Those that the program opens itself have even ids. */
  #nextAcceptedId = 1;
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
    this.#newConnections = new NewConnections(kernel, (id) => this.#sendInput('check-unread', id));
    this.#udpPorts = new ProgramUdpPorts(
      kernel,
      process,
      ({ kind, connection, number, bytes }) => this.#sendInput(kind, connection, number, bytes),
      listener,
    );
    const options = prepareServer(kernel, hostKey);
    const hooks =
      this.#log.origins && readOriginHooks(kernel.observer?.breakpoint ? 'all calls' : 'statements');
    this.#program = startServer({ ...options, runFiles: { ...options.runFiles, ...hooks } });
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
        nameConnection: (id) => this.#sockets.get(id)?.connection.key,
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
    if (this.#listener !== undefined) return this.#listener.onEnd(end, this.#log.lastLine);
    const signal = this.#lastSignal;
    if (signal !== undefined && end.kind === 'signal' && end.signal === constants.signals[signal]) {
      this.#kernel.record({ kind: 'process-killed', signal });
      return this.#process.end();
    }
    // The status of a client is its verdict.
    const mayFail = signal === 'SIGTERM' || signal === 'SIGINT' || this.#kernel.plan.role !== undefined;
    if (end.kind === 'exit' && (end.status === 0 || mayFail))
      return this.#kernel.exit(this.#process, end.status);
    const thread = this.#log.hangingThread;
    const place = thread === undefined ? '' : `, last in ${thread}`;
    const advice = end.kind === 'limit' ? `; if it needs more, raise limits.${end.field}` : '';
    throw new ProcessEndError(
      `${end.text}${place}${advice}`,
      this.#program.lastErrorOutput(),
      this.#log.describeEnd(end),
    );
  }

  #handleOutput({ kind, connection: id, number, bytes, change }: ServerOutput): void {
    if (kind === 'listen') this.#listen(number, toText(bytes));
    else if (kind === 'unlisten') this.#unlisten(`${toText(bytes)}:${number}`);
    else if (kind === 'accepted') this.#sockets.get(id)?.backlog?.delete(id);
    else if (kind === 'unread') this.#kernel.onCrowded?.(this.#kernel.host);
    else if (kind === 'no-space') this.#kernel.observer?.disks?.onRefusal?.();
    else if (kind === 'connect') this.#connect(id, toText(bytes), /* port */ number);
    else if (kind === 'timeouts') this.#setTimeouts(id, number, toText(bytes));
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
    else if (kind === 'data') this.#write(id, bytes);
    else if (kind === 'stack')
      this.#sockets.get(id)?.connection.observe(parseStack(bytes, this.#program.workingFolder));
    else if (kind === 'full') this.#setPaused(id, number === 1);
    else if (kind === 'reset') this.#removeSocket(id)?.reset();
    // An `end` either closes the socket, or only shuts down its writing side.
    else if (number === 1) this.#removeSocket(id)?.close();
    else this.#sockets.get(id)?.connection.end();
  }

  /** Sockets that share an address and a port have one listener, with the backlog of the first. */
  #listen(port: number, record: string): void {
    const [address, backlog, id, parent, ...words] = record.trim().split(' ');
    const process = { id: Number(id), parent: Number(parent), command: words.join(' ') };
    this.#kernel.observer?.onProcessListen?.(this.#kernel.host, port, process);
    const key = `${address}:${port}`;
    if (this.#listeners.has(key)) return;
    const waiting = new Set<number>();
    // The tracer has checked for conflicts.
    const options = {
      port,
      address,
      backlog: Number(backlog),
      reusePort: true,
      countHeld: () => waiting.size,
    };
    const listener = this.#kernel.tcp.listen(this.#process, options, (socket) =>
      this.#accept(socket, waiting),
    );
    if (listener !== undefined) this.#listeners.set(key, listener);
  }

  #unlisten(key: string): void {
    this.#listeners.get(key)?.close();
    this.#listeners.delete(key);
  }

  #setTimeouts(id: number, userTimeoutMs: number, keepAlive: string): void {
    const socket = this.#sockets.get(id)?.connection;
    if (socket === undefined) return;
    const [idle = 0, interval = 0, probes = 0] = keepAlive.split(' ').map(Number);
    socket.connection.userTimeoutMs = userTimeoutMs === 0 ? undefined : userTimeoutMs;
    socket.setKeepAlive(
      idle === 0 ? undefined : { idleMs: idle * 1000, intervalMs: interval * 1000, probes },
    );
  }

  #write(id: number, bytes: Uint8Array): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    this.#newConnections.remove(id);
    this.#disk.mappingWatch?.look();
    socket.unsentBytes += bytes.length;
    socket.connection.write(toText(bytes), () => this.#handleSent(id, socket, bytes.length));
  }

  #setPaused(id: number, isPaused: boolean): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    socket.isPaused = isPaused;
    if (!isPaused) socket.connection.resume();
  }

  /** Forgets a socket and returns its connection, or undefined if it was closed already. */
  #removeSocket(id: number): TcpSocket | undefined {
    const socket = this.#sockets.get(id);
    this.#sockets.delete(id);
    this.#newConnections.remove(id);
    socket?.backlog?.delete(id);
    return socket?.connection;
  }

  #handleSent(id: number, socket: ProgramSocket, size: number): void {
    const wasBacklogged = socket.unsentBytes >= LARGE_BACKLOG_BYTES;
    socket.unsentBytes -= size;
    this.#pendingInputs.push({ kind: 'sent', connection: id, number: size, bytes: NO_BYTES });
    if (wasBacklogged) this.#runSoon();
  }

  /** Queues a record and wakes the program. `ProgramInput` defines `number` and `bytes` for each kind. */
  #sendInput(kind: ProgramInput['kind'], connection: number, number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection, number, bytes });
    this.#runSoon();
  }

  #accept(connection: TcpSocket, backlog: Set<number>): void {
    const id = this.#nextAcceptedId;
    this.#nextAcceptedId += 2;
    backlog.add(id);
    this.#newConnections.add(id);
    this.#register(id, connection, backlog);
    const peer = `${this.#getPeerAddress(connection)} ${connection.remotePort} ${connection.localAddress}\n`;
    this.#sendInput('accept', id, connection.localPort, Buffer.from(peer));
  }

  /**
   * Returns the client address that the program sees. Many servers accept only local clients by default, so
   * unless addresses are real, clients from other services appear as 127.0.0.1. Hosts of the same service see
   * each other's true addresses, which they may need for clustering.
   */
  #getPeerAddress({ remoteHost, remoteAddress }: TcpSocket): string {
    const { names, plan, network } = this.#kernel;
    const isSameService = names.plans[remoteHost - 1]?.process?.service === plan.service;
    return isSameService || network.addresses === 'real' ? remoteAddress : LOOPBACK_ADDRESS;
  }

  #connect(id: number, address: string, port: number): void {
    const route = this.#kernel.findTcpRoute(address, port);
    // If no host has this address, its packets are lost and the attempt times out.
    if (route === undefined)
      this.#process.startTimer(CONNECT_TIMEOUT_MS, () =>
        this.#sendInput('reset', id, constants.errno.ETIMEDOUT),
      );
    else this.#register(id, this.#kernel.tcp.connect(this.#process, route, port));
  }

  #register(id: number, connection: TcpSocket, backlog?: Set<number>): void {
    const socket: ProgramSocket = { connection, unsentBytes: 0, isPaused: false, backlog };
    this.#sockets.set(id, socket);
    this.#log.origins?.addSocket(connection);
    // The tracer has told the program that its write succeeded.
    connection.keepsPendingWrites = true;
    connection.handler = {
      onOpen: () => this.#sendInput('open', id, connection.localPort),
      onData: (text) => {
        if (connection.remoteHost !== this.#kernel.host) this.#listener?.onRead?.(connection.remoteHost);
        this.#newConnections.addInput(id);
        this.#sendInput('data', id, 0, Buffer.from(text, 'latin1'));
        return !socket.isPaused;
      },
      onEnd: () => this.#sendInput('end', id),
      onError: (code) => {
        this.#removeSocket(id)?.close();
        this.#sendInput('reset', id, constants.errno[code]);
      },
    };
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

/** The kernel keeps bytes in strings, one in each character. */
function toText(bytes: Uint8Array): string {
  return (Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes)).toString('latin1');
}
