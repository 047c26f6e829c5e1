import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { constants } from 'node:os';
import { EPOCH_MS } from '../../hosted/globals/define-date.ts';
import { EventLoop } from '../../hosted/globals/event-loop.ts';
import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import { must } from '../../lib/assert.ts';
import type { NodeContext } from '../../scenario/protocol.ts';
import type { NodeRuntime } from '../../scenario/protocol-program.ts';
import type { ProcessPlan, ServiceHost } from '../../scenario/services.ts';
import { formatHostNames } from '../../scenario/services.ts';
import type { ServiceFolder } from '../fs/service-folder.ts';
import { withServiceLocale } from './locale.ts';
import { withServiceStacks } from './stack.ts';
import { handlingRejections, runWithJobs } from './turn.ts';

/**
 * Limit for rounds of `setImmediate` within one tick. Later ones run in the next tick, so that an endless loop
 * of them takes simulated time.
 */
const MAX_IMMEDIATE_ROUNDS = 100;

/** Signals that end no process of Node. Source: signal(7), and Node's process.md, "Signal events". */
const HARMLESS_SIGNALS = ['SIGCHLD', 'SIGCONT', 'SIGPIPE', 'SIGURG', 'SIGUSR1', 'SIGWINCH'];

/** Thrown by `process.exit` to stop the running code. */
const EXIT_SIGNAL = new Error('the process has exited');

/**
 * The process whose step is being executed. There is only one, since no code of a process runs between its
 * steps.
 */
let running: ServiceProcess | undefined;

interface ProcessOptions {
  readonly hosts: readonly ServiceHost[];
  /** The folder with the code of the service; undefined for a server that needs no file of the user. */
  readonly serviceFolder: ServiceFolder | undefined;
  /** Returns the position of an error in a file of the user; empty if there is none. */
  readonly locateError: (error: Error) => string;
}

/** One process of a service, from its start until it exits or its host crashes. */
export class ServiceProcess {
  readonly node: NodeContext;
  readonly plan: ProcessPlan;
  /** Names of all hosts, in the order of their numbers. */
  readonly names: readonly string[];
  readonly hosts: readonly ServiceHost[];
  readonly serviceFolder: ServiceFolder | undefined;
  /** Jobs of the process, and access to the clock, timers and random numbers of its host. */
  readonly loop = new EventLoop();
  /** The global `process` of its code, which emits events such as `exit`. */
  readonly emitter = new EventEmitter();
  readonly #context = new AsyncResource('ServiceProcess');
  #isExiting = false;
  #immediates: (() => void)[] = [];
  #failure: { readonly error: unknown } | undefined;
  /** Undefined while the process runs. */
  exitCode: number | undefined;
  /** Called after each step, for packets that are sent once per step. */
  onStepEnd: () => void = () => {};
  /** Called when the process will execute no more steps. */
  onDiscard: () => void = () => {};
  /** Called when the process exits, so that the operating system can close its connections. */
  readonly exitListeners = new Set<() => void>();

  readonly #locateError: (error: Error) => string;

  constructor(
    node: NodeContext,
    runtime: NodeRuntime,
    { hosts, serviceFolder, locateError }: ProcessOptions,
  ) {
    this.serviceFolder = serviceFolder;
    this.#locateError = locateError;
    this.node = node;
    this.hosts = hosts;
    this.names = formatHostNames(hosts);
    this.plan = must(hosts[node.id - 1]?.process, 'process of host', node.id);
    this.loop.node = runtime;
  }

  get name(): string {
    return must(this.names[this.node.id - 1], 'name of host', this.node.id);
  }

  get now(): number {
    return this.loop.node.now;
  }

  /** Time on the clock of the host. Unit: milliseconds since 1970. */
  get wallClock(): number {
    return EPOCH_MS + this.now;
  }

  get hasExited(): boolean {
    return this.exitCode !== undefined;
  }

  /**
   * Executes one event of the process or of its operating system, and all jobs that follow from it. @throws the
   * error that ends the process
   */
  step(callback: () => void): void {
    const previousProcess = running;
    running = this;
    try {
      this.#context.runInAsyncScope(() => this.#runJobs(callback));
      this.onStepEnd();
    } finally {
      running = previousProcess;
    }
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) throw failure.error;
  }

  #runJobs(callback: () => void): void {
    const onError = (error: unknown): void => this.#handleUncaught(error);
    runWithJobs(callback, onError);
    for (let round = 0; this.#immediates.length > 0 && !this.hasExited; round += 1) {
      // The step of this timer executes the remaining ones.
      if (round === MAX_IMMEDIATE_ROUNDS) return void this.startTimer(1, () => {});
      const dueImmediates = this.#immediates;
      this.#immediates = [];
      for (const immediate of dueImmediates) runWithJobs(immediate, onError);
    }
  }

  addImmediate(callback: () => void): void {
    this.#immediates.push(callback);
  }

  /**
   * Starts a timer that has no effect once the process has exited.
   * @returns a function that stops the timer
   */
  startTimer(ms: number, callback: () => void): () => void {
    return this.startSystemTimer(ms, () => {
      if (!this.hasExited) callback();
    });
  }

  /**
   * Starts a timer of the operating system, which continues after the process has exited.
   * @returns a function that stops the timer
   */
  startSystemTimer(ms: number, callback: () => void): () => void {
    if (this.#isOver) return () => {};
    const { node } = this.loop;
    let timer: number | undefined = node.startTimer('system', ms, () => {
      timer = undefined;
      callback();
    });
    return () => {
      if (timer !== undefined) node.stopTimer(timer);
      timer = undefined;
    };
  }

  note(text: string): void {
    if (!this.#isOver && !this.hasExited) this.node.note(text);
  }

  send(to: number, message: unknown): void {
    if (!this.#isOver) this.node.send(to, message);
  }

  /**
   * Whether the run has ended. Promises of the process can still continue after that, and must have no effect.
   */
  get #isOver(): boolean {
    return running !== this;
  }

  /** The current position in the code of the user; empty if a package runs by itself. */
  findUserPosition(): string {
    return this.#locateError(new Error());
  }

  /**
   * Records what the code of the user waits for, with its position, since other events follow before it
   * continues.
   */
  recordWait(activity: string): void {
    const position = this.findUserPosition();
    if (position !== '') this.note(`${activity} (${position})`);
  }

  exit(code: number): never {
    const isFirstCall = !this.#isExiting && !this.hasExited;
    // A listener may call `exit` again, with another code.
    this.#isExiting = true;
    if (isFirstCall) this.emitter.emit('exit', code);
    return this.#end(code, `exits with code ${code}`);
  }

  /** Delivers a signal. It ends the process, without the event `exit`, unless that has a listener for it. */
  signal(name: NodeJS.Signals): void {
    const number = constants.signals[name];
    if (name !== 'SIGKILL' && this.emitter.emit(name, name, number)) return;
    if (HARMLESS_SIGNALS.includes(name)) return;
    // The code is what a shell would report.
    this.#end(128 + number, `is ended by ${name}`);
  }

  #end(code: number, text: string): never {
    if (!this.hasExited) {
      this.note(text);
      this.exitCode = code;
      for (const listener of this.exitListeners) listener();
    }
    throw EXIT_SIGNAL;
  }

  /** Handles an uncaught error: emits an event for the process, or ends the process if it has no listener. */
  #handleUncaught(
    error: unknown,
    event: 'uncaughtException' | 'unhandledRejection' = 'uncaughtException',
  ): void {
    if (error === EXIT_SIGNAL || this.hasExited || this.#failure !== undefined) return;
    if (this.emitter.emit(event, error, event)) return;
    if (event === 'unhandledRejection' && this.emitter.emit('uncaughtException', error, event)) return;
    this.#failure = { error };
  }

  /**
   * Executes a part of a run. The part may be interrupted because of an endless loop.
   * @param translateStack replaces positions in bundles by those in the user's files
   */
  static play<T>(play: () => T, translateStack: (stack: string) => string): T {
    const playWithStacks = (): T => withServiceStacks(play, translateStack);
    try {
      return withServiceLocale(() => handlingRejections(playWithStacks, ServiceProcess.#handleRejection));
    } finally {
      running = undefined;
    }
  }

  static #handleRejection(reason: unknown): void {
    if (running === undefined) throw new CustomProtocolError(`a promise was rejected: ${String(reason)}`);
    running.#handleUncaught(reason, 'unhandledRejection');
  }

  /** The process whose step is being executed. */
  static get running(): ServiceProcess {
    return must(running, 'a running process');
  }
}
