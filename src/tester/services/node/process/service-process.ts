import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { constants } from 'node:os';
import { missing, must } from '../../../../base/lib/assert.ts';
import { getEpochMs } from '../../../../scenario/date.ts';
import type { CommonNote } from '../../../../sim/trace/kinds.ts';
import { AssertionLog } from '../../../../systems/sandbox/assertion-log.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import { addErrorDetail } from '../../../../systems/sandbox/error-context.ts';
import { EventLoop } from '../../../../systems/sandbox/globals/event-loop.ts';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { ProcessPlan } from '../../../plan/services.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { KernelProcess } from '../../kernel/process.ts';
import { FATAL_SIGNALS } from '../../kernel/program.ts';
import { WORKING_DIRECTORY } from '../fs/initial-files.ts';
import type { ServiceFolder } from '../fs/service-folder.ts';
import type { OriginTracker } from '../origins/origin-tracker.ts';
import { withBlobStreams } from './blob-streams.ts';
import { runAndDrainJobs, withRejectionHandler } from './drain-jobs.ts';
import { EXIT_SENTINEL, isBetweenRuns, withLateCallbacksIgnored } from './late-callbacks.ts';
import { addLoadAdvice } from './load-advice.ts';
import { withServiceLocale } from './locale.ts';
import { type StackTranslator, withServiceStacks } from './stack.ts';

/**
 * The maximum rounds of `setImmediate` per step. The rest wait for 1 ms, so that an endless chain of
 * immediates lets simulated time advance.
 */
const MAX_IMMEDIATE_ROUNDS = 100;

/** Signals that do not terminate a Node process by default. Source: signal(7), and Node's "Signal events". */
const HARMLESS_SIGNALS = ['SIGCHLD', 'SIGCONT', 'SIGPIPE', 'SIGURG', 'SIGUSR1', 'SIGWINCH'];

/** Source: Node, "Exit codes". */
const UNSETTLED_AWAIT_STATUS = 13;

/** The process whose step is executing. Service code runs only within steps, so there is at most one. */
let currentProcess: ServiceProcess | undefined;

interface ProcessOptions {
  /** The folder with the service's code; undefined for a stand-in, which has no user files. */
  readonly serviceFolder: ServiceFolder | undefined;
  /** Returns where in the user's code an error was created, or an empty string. */
  readonly locateError: (error: Error) => string;
  /** The same, but the innermost position. */
  readonly locateLine?: (error: Error) => string;
}

/**
 * A simulated Node process, from its start until it exits or its host crashes. The kernel drives it in
 * steps: each step runs one task, such as a read or a timer, and then runs the `nextTick` callbacks,
 * promise jobs and immediates that follow. The simulated built-in modules use it for time, timers and the
 * trace.
 */
export class ServiceProcess {
  readonly kernel: Kernel;
  readonly kernelProcess: KernelProcess;
  readonly assertions = new AssertionLog(() =>
    this.#isOutsideStep || this.hasExited
      ? undefined
      : { note: (note) => this.kernel.record(note as CommonNote) },
  );
  /** What the scenario says about this process: service, port, arguments and environment. */
  readonly plan: ProcessPlan;
  readonly serviceFolder: ServiceFolder | undefined;
  /** Hands clock, randomness and assertions to the simulated globals that services share with custom protocols. */
  readonly loop = new EventLoop();
  /** The base of the service's `process` global. Emits `exit`, signals and uncaught errors. */
  readonly emitter = new EventEmitter();
  /** The timers, sockets and calls that are open. */
  readonly handles = new Set<Handle>();
  /** Whether the service's code waits at a top-level `await`. */
  isEvaluating = false;
  /** What the top level of the service's code has thrown, which arrives as a rejection. */
  topLevelError: unknown;
  workingDirectory = WORKING_DIRECTORY;
  umask = 0o022;
  /** Whether the service has replaced the dispatcher of `fetch`. */
  hasSetDispatcher = false;
  /** The async context of all steps. With one per process, no `AsyncLocalStorage` leaks between them. */
  readonly #asyncContext = new AsyncResource('ServiceProcess');
  #isExiting = false;
  /** Whether the first step, which evaluates the service's files, is still to end. */
  #isLoading = true;
  #immediates: (() => void)[] = [];
  /** The uncaught error of the current step. Boxed, since any value can be thrown, even undefined. */
  #uncaught: { readonly error: unknown } | undefined;
  /** Called when the simulator discards the process, to release its resources. */
  onDiscard: () => void = () => {};
  /** Set in a run that is to be explained. */
  origins: OriginTracker | undefined;
  readonly #locateError: (error: Error) => string;
  readonly #locateLine: (error: Error) => string;

  constructor(
    kernel: Kernel,
    kernelProcess: KernelProcess,
    { serviceFolder, locateError, locateLine = locateError }: ProcessOptions,
  ) {
    this.#locateLine = locateLine;
    this.serviceFolder = serviceFolder;
    this.#locateError = locateError;
    this.kernel = kernel;
    this.kernelProcess = kernelProcess;
    this.plan = kernel.plan;
    this.loop.node = {
      epochMs: getEpochMs(this.plan.date),
      get now(): number {
        return kernel.wallTime;
      },
      random: (bound) => this.randomBelow(bound),
      startTimer: () => missing('a timer of the event loop of protocols'),
      stopTimer: () => {},
      note: (text) => this.note(text),
      assertions: this.assertions,
    };
    kernelProcess.runTask = (task) => this.#step(task);
  }

  get name(): string {
    return this.kernel.hostName;
  }

  /** The monotonic clock, in milliseconds since the start of the run. */
  get now(): number {
    return this.kernel.now;
  }

  /** The host's wall-clock time, in milliseconds since 1970. */
  get wallClock(): number {
    return this.loop.node.epochMs + this.kernel.wallTime;
  }

  /** Whether a step of this process is executing. */
  get isRunning(): boolean {
    return currentProcess === this;
  }

  get hasExited(): boolean {
    return this.kernelProcess.hasEnded || this.kernelProcess.isHalted;
  }

  /** Runs `callback` and all that it queues. Throws any uncaught error that the service does not handle. */
  #step(callback: () => void): void {
    const previousProcess = currentProcess;
    currentProcess = this;
    try {
      this.#asyncContext.runInAsyncScope(() => {
        this.#runJobs(callback);
        if (this.kernel.exitsWhenIdle && this.serviceFolder !== undefined) this.#exitIfIdle();
      });
    } finally {
      currentProcess = previousProcess;
    }
    const uncaught = this.#uncaught;
    this.#uncaught = undefined;
    if (uncaught !== undefined && this.serviceFolder !== undefined)
      addLoadAdvice(uncaught.error, this.plan, { isLoading: this.#isLoading });
    this.#isLoading = false;
    if (uncaught !== undefined) throw uncaught.error;
  }

  #runJobs(callback: () => void): void {
    const onError = (error: unknown): void => this.#handleUncaught(error);
    runAndDrainJobs(callback, onError);
    for (let round = 0; this.#immediates.length > 0 && !this.hasExited; round += 1) {
      // An empty timer triggers another step, which runs the remaining immediates.
      if (round === MAX_IMMEDIATE_ROUNDS) return void this.startTimer(1, () => {});
      const dueImmediates = this.#immediates;
      this.#immediates = [];
      for (const immediate of dueImmediates) runAndDrainJobs(immediate, onError);
    }
  }

  addImmediate(callback: () => void): void {
    this.#immediates.push(callback);
  }

  /** Starts a timer, which ends with the process. Returns a function that cancels it. */
  startTimer(ms: number, callback: () => void, handle = new Handle()): () => void {
    if (this.#isOutsideStep) return () => {};
    this.handles.add(handle);
    const stopTimer = this.kernelProcess.startTimer(ms, () => {
      this.handles.delete(handle);
      callback();
    });
    return () => {
      this.handles.delete(handle);
      if (!this.#isOutsideStep) stopTimer();
    };
  }

  /** Whether Node's event loop would end here. */
  get #isIdle(): boolean {
    const { hasTasks, isBlocked } = this.kernelProcess;
    if (this.hasExited || hasTasks || isBlocked || this.#uncaught !== undefined) return false;
    for (const handle of this.handles) if (handle.hasRef()) return false;
    return true;
  }

  #exitIfIdle(): void {
    const getCode = (): number => Number((this.emitter as { readonly exitCode?: unknown }).exitCode ?? 0);
    if (this.#isIdle) this.#runJobs(() => this.emitter.emit('beforeExit', getCode()));
    if (!this.#isIdle) return;
    this.kernel.monitor?.onIdleExit(this.kernel.host);
    this.#runJobs(() => {
      if (!this.isEvaluating) this.exit(getCode());
      this.record({
        kind: 'process-remark',
        text: 'has nothing left to do, but its top-level await has not settled',
      });
      this.exit(UNSETTLED_AWAIT_STATUS);
    });
  }

  /** Returns a seeded random integer in [0, bound), where `bound` is at most 2^21. */
  randomBelow(bound: number): number {
    return this.kernel.programDice.below(bound);
  }

  /** Writes a line of the service's output to the simulation's trace. */
  note(text: string): void {
    this.record({ kind: 'said', text });
  }

  record(note: CommonNote): void {
    if (!this.#isOutsideStep && !this.hasExited) this.kernel.record(note);
  }

  /**
   * Returns the error to throw for a call that is not simulated. The run is undecided from now on, even if the
   * service catches the error.
   * @param text names the call, and says what to do
   */
  refuse(text: string): Error {
    if (!this.#isOutsideStep && !this.hasExited) this.kernel.refuseCall(text);
    return new Error(text);
  }

  /** Whether no step of this process is executing, as when its promises settle after the run has ended. */
  get #isOutsideStep(): boolean {
    return currentProcess !== this;
  }

  /** Returns the innermost position in the user's code on the stack, or '' if only packages are on it. */
  findUserPosition(): string {
    return this.#locateError(new Error());
  }

  /** Returns `file:line` of the innermost frame in the user's code, for an error or else for the code that runs. */
  findUserLine(error = new Error()): string {
    return this.#locateLine(error).replace(/(?<=:\d+):\d+$/, '');
  }

  /** Traces where the user's code starts to wait. Explanations show there how other events interleaved. */
  traceWait(): void {
    const position = this.findUserPosition();
    if (position !== '') this.record({ kind: 'process-waits', place: position });
  }

  /** Emits `exit`, ends the process, and throws `EXIT_SENTINEL` to unwind the service's code. */
  exit(code: number): never {
    const isFirstCall = !this.#isExiting && !this.hasExited;
    // A listener may call `exit` again, with another code.
    this.#isExiting = true;
    if (isFirstCall) this.emitter.emit('exit', code);
    if (!this.#isOutsideStep && !this.hasExited) this.kernel.exit(this.kernelProcess, code);
    throw EXIT_SENTINEL;
  }

  /** Delivers a signal. Without a listener, a fatal one ends the process like `exit`, but emits no event. */
  signal(name: NodeJS.Signals): void {
    const signalNumber = constants.signals[name];
    if (name !== 'SIGKILL' && name !== 'SIGABRT' && this.emitter.emit(name, name, signalNumber)) return;
    if (HARMLESS_SIGNALS.includes(name)) return;
    const isFatal =
      FATAL_SIGNALS.some((fatal) => fatal === name) &&
      this.plan.role === undefined &&
      this.plan.use !== 'workload';
    this.record({
      kind: 'process-killed',
      signal: name,
      ...(isFatal && { panic: [`${name} (${this.findUserLine()})`] }),
    });
    if (!this.#isOutsideStep && !this.hasExited) this.kernelProcess.end();
    throw EXIT_SENTINEL;
  }

  /** Emits an uncaught error on the service's `process`. If nothing listens, the step fails with it. */
  #handleUncaught(
    error: unknown,
    event: 'uncaughtException' | 'unhandledRejection' = 'uncaughtException',
  ): void {
    if (error === EXIT_SENTINEL || this.hasExited || this.#uncaught !== undefined) return;
    // `emit` returns whether there was a listener. As in Node, an unhandled rejection without one becomes an
    // uncaught exception.
    if (this.emitter.emit(event, error, event)) return;
    if (event === 'unhandledRejection' && this.emitter.emit('uncaughtException', error, event)) return;
    if (event === 'unhandledRejection' && error !== this.topLevelError)
      addErrorDetail(error, () => 'a rejected promise that nobody handles');
    this.#uncaught = { error };
  }

  /**
   * Runs part of a simulation with the process-wide settings that services need (locale, stack format,
   * streams of blobs and rejection handler), and restores them afterward.
   */
  static runWithServiceSettings<T>(callback: () => T, translator: StackTranslator): T {
    const runWithStacks = (): T => withServiceStacks(() => withBlobStreams(callback), translator);
    const runWithHandler = (): T => withRejectionHandler(runWithStacks, ServiceProcess.#handleRejection);
    try {
      return withLateCallbacksIgnored(() => withServiceLocale(runWithHandler));
    } finally {
      currentProcess = undefined;
    }
  }

  static #handleRejection(reason: unknown): void {
    if (currentProcess === undefined)
      throw new CustomProtocolError(`a promise was rejected: ${String(reason)}`);
    currentProcess.#handleUncaught(reason, 'unhandledRejection');
  }

  /** The process whose step is executing. Throws outside a step. */
  static get running(): ServiceProcess {
    if (currentProcess === undefined && isBetweenRuns()) throw EXIT_SENTINEL;
    return must(currentProcess, 'a running process');
  }
}
