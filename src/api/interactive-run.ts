import { badInput, badUsage } from '../cli/user-error.ts';
import { findEndlessTick, MACHINE_BUSY } from '../hosted/protocol/time-limit.ts';
import { closeSimulation, endSimulation, openSimulation, simulate } from '../hosted/simulate.ts';
import type { Act, Action } from '../scenario/act.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { runInMacrotask } from '../sweep/run-in-macrotask.ts';
import type { RareEvent } from '../trace/event.ts';
import { Recorder } from '../trace/recorder.ts';

/**
 * The acts of a test are numbered from here, above those of any file, so that the random choices of the file's
 * acts do not change. Each act has a block of numbers.
 */
const FIRST_ACT_NUMBER = 50_000_000;
const NUMBERS_PER_ACT = 1000;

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
 * A run with a test function. Simulated time does not pass while the function computes. Its actions become acts
 * of the scenario, so that the run can be repeated without the function.
 */
export class InteractiveRun {
  readonly #scenario: Scenario;
  /** The simulation reads each act when it is due. */
  readonly #acts: Act[];
  readonly #simulation: ReturnType<typeof openSimulation>;
  readonly #sleepers = new Set<Sleeper>();
  #addedActs = 0;
  #pendingConditions: readonly PendingCondition[] = [];
  #hasContinued = false;
  /** The tick after the last one that began, also if it ended with an error. */
  #endTick = 1;
  readonly #callbacks: (() => void)[] = [];
  #isClosed = false;

  /** @param onEvent called before the function continues */
  constructor(scenario: Scenario, onEvent: (event: RareEvent) => void) {
    this.#scenario = scenario;
    this.#acts = [...scenario.acts];
    this.#simulation = openSimulation(
      { ...scenario, acts: this.#acts },
      new Recorder({ onRareEvent: onEvent }),
    );
  }

  get now(): number {
    return this.#simulation.world.now;
  }

  /** How often a host has started; undefined while it is down. */
  getIncarnation(host: number): number | undefined {
    const { state, boots } = this.#simulation.world.host(host);
    return state === 'up' || state === 'paused' ? boots : undefined;
  }

  /** The run so far, as a scenario without the function. */
  get recordedScenario(): Scenario {
    return this.#recordUntil(this.#endTick);
  }

  #recordUntil(endTick: number): Scenario {
    const { heal } = this.#scenario;
    return {
      ...this.#scenario,
      acts: this.#acts.filter(({ at }) => at < endTick),
      heal: heal !== undefined && heal.at < endTick ? heal : undefined,
      endTick,
    };
  }

  /** Adds an act to the next tick, after the acts of the scenario. */
  addAct(action: (number: number) => Action): void {
    this.#requireOpen();
    const { now } = this;
    const number = FIRST_ACT_NUMBER + this.#addedActs * NUMBERS_PER_ACT;
    this.#addedActs += 1;
    const laterIndex = this.#acts.findIndex(({ at }) => at > now);
    this.#acts.splice(laterIndex === -1 ? this.#acts.length : laterIndex, 0, {
      at: now,
      number,
      ...action(number),
    });
  }

  /** @returns a function that cancels the wait */
  wakeAfter(ticks: number, wake: () => void): () => void {
    const wakeTick = this.now + ticks;
    return this.wakeWhen(() => wakeTick <= this.now, wake);
  }

  /** @returns a function that cancels the wait */
  wakeWhen(isDue: () => boolean, wake: () => void): () => void {
    this.#requireOpen();
    const sleeper = { isDue, wake };
    this.#sleepers.add(sleeper);
    return () => this.#sleepers.delete(sleeper);
  }

  /**
   * Requires that a condition comes true before the run ends.
   * @param error thrown otherwise
   */
  expectEventually(condition: () => unknown, error: Error): void {
    this.#pendingConditions = [...this.#pendingConditions, { condition, error }];
  }

  /** Calls `callback` between the current tick and the next one, whose acts the actions of the test become. */
  continueAfterTick(callback: () => void): void {
    this.#hasContinued = true;
    this.#callbacks.push(callback);
  }

  /** Advances time for as long as the function waits for it. @throws CustomProtocolError */
  async play(isOver: () => boolean): Promise<void> {
    for (;;) {
      const isDone = await runInMacrotask(() => {
        if (isOver()) return true;
        this.#hasContinued = false;
        // If nothing waits for simulated time, the function waits for something real, such as a file.
        if (this.#sleepers.size > 0) this.#playUntil(() => this.#hasContinued || this.#simulation.isOver);
        return false;
      });
      if (isDone) return;
      if (this.#simulation.isOver)
        throw badInput(`the run is over at tick ${this.now}, and the test still waits; end allows more`);
    }
  }

  /**
   * Ends the run after the function has returned, with all checks of the final state.
   * @throws CustomProtocolError, UserError
   */
  end(): void {
    const unsent = this.#acts.find((act) => act.kind === 'request' && act.at === this.now);
    if (unsent?.kind === 'request' && unsent.number >= FIRST_ACT_NUMBER)
      throw badUsage(
        `the test ended before its client asked anything: await client.${unsent.operation.kind}(…)`,
      );
    this.#playUntil(() => this.now > 0);
    endSimulation(this.#simulation);
    this.#removeFulfilled();
    for (const { error } of this.#pendingConditions) throw error;
  }

  /** Ends the run without checks. */
  close(): void {
    this.#isClosed = true;
    closeSimulation(this.#simulation);
  }

  #requireOpen(): void {
    if (this.#isClosed)
      throw badUsage('this simulated cluster is gone, for its test is over: await all that the test does');
  }

  #playUntil(isOver: () => boolean): void {
    const program = this.#scenario.protocol?.program;
    if (program === undefined) {
      while (!isOver()) this.#playTick();
      return;
    }
    const play = {
      simulation: this.#simulation,
      program,
      seed: this.#scenario.seed,
      playTick: () => this.#playTick(),
    };
    // Repeats the run with its current acts to locate an endless loop. `endTick` is exclusive, and the tick with
    // the loop is at most the next one.
    if (findEndlessTick(play, isOver) === undefined) return;
    simulate(this.#recordUntil(this.now + 2), new Recorder());
    throw badInput(`tick ${this.now}: ${MACHINE_BUSY}`);
  }

  #removeFulfilled(): void {
    if (this.#pendingConditions.length > 0)
      this.#pendingConditions = this.#pendingConditions.filter(({ condition }) => !condition());
  }

  #playTick(): void {
    this.#endTick = this.now + 1;
    this.#simulation.playTick();
    this.#removeFulfilled();
    for (const sleeper of this.#sleepers)
      if (sleeper.isDue()) {
        this.#sleepers.delete(sleeper);
        this.#hasContinued = true;
        sleeper.wake();
      }
    for (const wake of this.#callbacks.splice(0)) wake();
  }
}
