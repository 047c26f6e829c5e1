import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { badInput, badUsage } from '../base/os/user-error.ts';
import { findCode } from '../runner/run/scenario-kind.ts';
import { simulate } from '../runner/run/simulate.ts';
import { closeSimulation, openSimulation } from '../runner/run/simulation.ts';
import { createRecorder } from '../runner/run/trace.ts';
import type { HostPlan, Scenario } from '../scenario/scenario.ts';
import type { Act, Action } from '../sim/acts/act.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import type { SimulationOptions } from '../sim/world/simulation-options.ts';
import { playUntilOverOrHung } from '../systems/protocol/time-limit.ts';
import { MachineBusyError } from '../systems/sandbox/tracer-error.ts';
import type { TestParts } from './test-parts.ts';

/**
 * Acts added by the test are numbered from here, above those of any scenario file. An act's number keys its
 * random choices, so this keeps the scenario's own acts unaffected.
 */
const FIRST_ACT_NUMBER = 50_000_000;
/** As in a scenario file, where one entry may expand to several acts with consecutive numbers. */
const NUMBERS_PER_ACT = 1000;

/** A set-up client has failed or something hangs, so that the test function cannot go on. */
export class SetUpError extends Error {}

/** A pending wait of the test function. */
interface Sleeper {
  /** Evaluated after each tick. */
  readonly isDue: () => boolean;
  readonly wake: () => void;
}

/** A condition that the test passed to `eventually`. */
interface PendingCondition {
  readonly condition: () => unknown;
  readonly error: Error;
}

/**
 * A simulation driven by the test function of `simulate`. Simulated time only advances while the function
 * awaits it. Everything the function does is recorded as an act (a scheduled fault or request) of the
 * scenario, so the run can be reproduced without the function.
 */
export class InteractiveRun {
  readonly #scenario: Scenario;
  readonly #parts: TestParts | undefined;
  /** Sorted by tick and shared with the simulation, which reads each act only when it is due. */
  readonly #acts: Act[];
  /** Shared with the simulation too. */
  readonly #hosts: HostPlan[];
  readonly #simulation: ReturnType<typeof openSimulation>;
  readonly #sleepers = new Set<Sleeper>();
  #addedActCount = 0;
  #pendingConditions: readonly PendingCondition[] = [];
  /** Set when the test function has been woken and must run before the next tick. */
  #shouldYieldToTest = false;
  /** One past the last tick that started, even if that tick threw. */
  #endTick = 1;
  readonly #afterTickCallbacks: (() => void)[] = [];
  #isClosed = false;

  /** @param onEvent called during a tick, before the test function resumes */
  constructor(
    scenario: Scenario,
    options: SimulationOptions,
    parts: TestParts | undefined,
    onEvent: (event: RareEvent) => void,
  ) {
    this.#parts = parts;
    this.#scenario = scenario;
    this.#acts = [...scenario.acts];
    this.#hosts = [...scenario.hosts];
    this.#simulation = openSimulation(
      { ...scenario, acts: this.#acts, hosts: this.#hosts },
      createRecorder({ onRareEvent: onEvent }),
      options,
    );
  }

  get now(): number {
    return this.#simulation.world.now;
  }

  get isReady(): boolean {
    const { startup } = this.#simulation.world.hosting;
    return startup === undefined || startup.readyTick !== undefined;
  }

  get haveClientsEnded(): boolean {
    return this.#simulation.world.hosting.startup?.haveClientsEnded ?? true;
  }

  /** The tick from which the scenario counts its own. */
  get #origin(): number {
    return this.#simulation.origin ?? this.now;
  }

  /** Returns the host's boot count, or `undefined` while it is down. */
  getBootCount(host: number): number | undefined {
    const { state, bootCount } = this.#simulation.world.host(host);
    return state === 'up' || state === 'paused' ? bootCount : undefined;
  }

  /** The run so far, as a scenario that reproduces it without the test function. */
  get recordedScenario(): Scenario {
    return this.#scenarioUntil(this.#endTick);
  }

  #scenarioUntil(tick: number): Scenario {
    const scenario = this.#scenario;
    const { heal } = scenario;
    const endTick = Math.max(1, tick - this.#origin);
    return {
      ...scenario,
      hosts: this.#hosts,
      acts: this.#acts.filter(({ at }) => at < endTick),
      heal: heal !== undefined && heal.at < endTick ? heal : undefined,
      endTick,
    };
  }

  /** Schedules an act for the upcoming tick, after the scenario's own acts for that tick. */
  addAct(createAction: (actNumber: number) => Action): void {
    this.#requireOpen();
    const now = this.now - this.#origin;
    const actNumber = FIRST_ACT_NUMBER + this.#addedActCount * NUMBERS_PER_ACT;
    this.#addedActCount += 1;
    const laterIndex = this.#acts.findIndex(({ at }) => at > now);
    this.#acts.splice(laterIndex === -1 ? this.#acts.length : laterIndex, 0, {
      at: now,
      number: actNumber,
      ...createAction(actNumber),
    });
  }

  /** Call this for a restart, crash or kill. As in a file, one of a set-up client alone implies `setup: rerun`. */
  allowRerun(numbers: readonly number[]): void {
    for (const [index, host] of this.#hosts.entries())
      this.#hosts[index] = this.#parts?.allowRerun(host, numbers, this.#hosts) ?? host;
  }

  /** Calls `wake` after `ticks` ticks. Returns a function that cancels the wait. */
  wakeAfter(ticks: number, wake: () => void): () => void {
    const wakeTick = this.now + ticks;
    return this.wakeWhen(() => wakeTick <= this.now, wake);
  }

  /** Calls `wake` after the first tick at which `isDue` is true. Returns a function that cancels the wait. */
  wakeWhen(isDue: () => boolean, wake: () => void): () => void {
    this.#requireOpen();
    const sleeper = { isDue, wake };
    this.#sleepers.add(sleeper);
    return () => this.#sleepers.delete(sleeper);
  }

  /** Makes `end` throw `error` unless `condition` becomes true before the run ends. */
  expectEventually(condition: () => unknown, error: Error): void {
    this.#pendingConditions = [...this.#pendingConditions, { condition, error }];
  }

  /** Defers `callback` to the end of this tick, and yields to the test function before the next one. */
  continueAfterTick(callback: () => void): void {
    this.#shouldYieldToTest = true;
    this.#afterTickCallbacks.push(callback);
  }

  /**
   * Alternates between the test function and the simulation until `isTestDone` returns true.
   * @throws CustomProtocolError if the protocol fails
   * @throws UserError if the scenario ends while the test is still waiting
   */
  async play(isTestDone: () => boolean): Promise<void> {
    for (;;) {
      const isDone = await runInMacrotask(() => {
        if (isTestDone()) return true;
        this.#shouldYieldToTest = false;
        // Without sleepers, the test is waiting for something real, such as a file, so no tick is played.
        if (this.#sleepers.size > 0)
          this.#playUntil(() => this.#shouldYieldToTest || this.#simulation.isOver);
        return false;
      });
      if (isDone) return;
      // A checker reports these.
      const { startup, supervisor } = this.#simulation.world.hosting;
      if (startup?.hasFailed === true || supervisor?.hasFoundHang === true) throw new SetUpError();
      if (this.#simulation.isOver)
        throw badInput(
          `the run ended at tick ${this.now} while the test was still waiting; raise the option end`,
        );
    }
  }

  /**
   * Ends the run after the test function has returned, and checks the final state and any `eventually`
   * conditions.
   * @throws CustomProtocolError, UserError
   */
  end(): void {
    // A request that the test added for the upcoming tick was never sent: the test forgot an `await`.
    const unsentRequest = this.#acts.find(
      (act) => act.kind === 'request' && act.at === this.now - this.#origin,
    );
    if (unsentRequest?.kind === 'request' && unsentRequest.number >= FIRST_ACT_NUMBER)
      throw badUsage(
        `the test ended before its client sent a request: await client.${unsentRequest.operation.kind}(…)`,
      );
    // A run has at least one tick, even if the test never waited.
    this.#playUntil(() => this.now > 0);
    const { supervisor } = this.#simulation.world.hosting;
    this.#playUntil(
      () =>
        supervisor === undefined ||
        supervisor.hasFoundHang ||
        !supervisor.needsOvertime(this.#pendingConditions.length > 0),
    );
    this.#simulation.end();
    this.#dropFulfilledConditions();
    const [unfulfilled] = this.#pendingConditions;
    if (unfulfilled !== undefined) throw unfulfilled.error;
  }

  /** Releases the simulation without running any checks. */
  close(): void {
    this.#isClosed = true;
    closeSimulation(this.#simulation);
  }

  #requireOpen(): void {
    if (this.#isClosed)
      throw badUsage('the simulated cluster was used after its test had returned; an await may be missing');
  }

  /** Plays ticks until `shouldStop` returns true. A custom protocol is watched for endless loops. */
  #playUntil(shouldStop: () => boolean): void {
    const program = findCode(this.#scenario);
    if (program === undefined) {
      while (!shouldStop()) this.#playTick();
      return;
    }
    const timedRun = {
      simulation: this.#simulation,
      program,
      seed: this.#scenario.seed,
      playTick: () => this.#playTick(),
    };
    if (playUntilOverOrHung(timedRun, shouldStop) === undefined) return;
    // A tick exceeded its real-time limit. The clock may or may not have advanced to it, so replay through
    // the next tick: that throws with the location of an endless loop. If it succeeds, the machine was merely
    // busy.
    const lastSuspectTick = this.now + 1;
    simulate(this.#scenarioUntil(/* exclusive */ lastSuspectTick + 1));
    throw new MachineBusyError(`tick ${this.now}`);
  }

  #dropFulfilledConditions(): void {
    if (this.#pendingConditions.length > 0)
      this.#pendingConditions = this.#pendingConditions.filter(({ condition }) => !condition());
  }

  #playTick(): void {
    this.#endTick = this.now + 1;
    this.#simulation.playTick();
    this.#dropFulfilledConditions();
    for (const sleeper of this.#sleepers)
      if (sleeper.isDue()) {
        this.#sleepers.delete(sleeper);
        this.#shouldYieldToTest = true;
        sleeper.wake();
      }
    for (const callback of this.#afterTickCallbacks.splice(0)) callback();
  }
}
