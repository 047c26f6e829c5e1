/** Decides when a wait is a hang, and keeps the run going until that is known. */

import type { Scenario } from '../../../../scenario/scenario.ts';
import { isRunning } from '../../../../sim/world/host.ts';
import { hasLastingFault } from '../../../../sim/world/host-controls.ts';
import type { SimulationOptions } from '../../../../sim/world/simulation-options.ts';
import { type Hangs, PATIENCE_MS, type Suspect } from './hangs.ts';
import type { MonitoredHosts } from './hosts.ts';

/** How often waits are looked at, apart from the end of the run. */
const CHECK_INTERVAL_MS = 1000;
/** Where a hang is only a warning, the run is not made longer, and a shorter wait is worth it. */
const WARNING_MS = 10_000;
const MAX_REPORTED = 5;

export class HangJudge {
  readonly #scenario: Scenario;
  readonly #options: SimulationOptions;
  readonly #hosts: MonitoredHosts;
  readonly #hangs: Hangs;
  /** Returns when the last fault has ended or will end, as far as the plan tells. */
  readonly #getQuietTick: () => number;
  readonly #isExpected: boolean;
  /** Whether a request without a reply fails the run. A promise always does. */
  readonly #isStrict: boolean;
  /** What was unfinished when the run was to end, less the last ones that have finished. */
  #leftOver: Suspect[] | undefined;
  #hung: readonly Suspect[] = [];

  constructor(
    scenario: Scenario,
    hosts: MonitoredHosts,
    hangs: Hangs,
    getQuietTick: () => number,
    options: SimulationOptions,
  ) {
    this.#scenario = scenario;
    this.#options = options;
    this.#hosts = hosts;
    this.#hangs = hangs;
    this.#getQuietTick = getQuietTick;
    this.#isExpected = scenario.expectations.some(({ checker }) => checker === 'no-hang');
    this.#isStrict = this.#isExpected || (scenario.startup !== undefined && !this.#judgesRecovery);
  }

  /** Members of a cluster may wait for a dead peer for ever. What counts there is whether clients are served. */
  get #judgesRecovery(): boolean {
    return this.#scenario.recoveryTicks !== undefined;
  }

  /** Whether the requests of this run have to be followed. */
  get needsTraffic(): boolean {
    return this.#isStrict || (this.#scenario.acts.length > 0 && !this.#judgesRecovery);
  }

  get hasFoundHang(): boolean {
    return this.#hung.length > 0;
  }

  /** The first tick at which the time alone can make a difference to `checkEarly` or `needsOvertime`. */
  get dueTick(): number {
    const { now } = this.#hosts;
    // Without suspects, overtime polls the conditions of `eventually`, and a user's code can notice that.
    return this.#leftOver?.length === 0 ? now : Math.ceil(now / CHECK_INTERVAL_MS) * CHECK_INTERVAL_MS;
  }

  /** A run that waits for its clients may wait for a hang, and so ends as soon as that is certain. */
  checkEarly(): void {
    const { now } = this.#hosts;
    if (now % CHECK_INTERVAL_MS !== 0 || this.#scenario.startup?.endsWithClients !== true) return;
    if (now >= this.#getQuietTick() + PATIENCE_MS && this.#isHealed) this.#judge(this.#listSuspects());
  }

  /** Called for each tick from the planned end on. Returns whether something may still finish. */
  needsOvertime(hasOpenCondition: boolean): boolean {
    return this.#awaitsSuspects() || this.#awaitsEventually(hasOpenCondition);
  }

  /** An aimed fault can come at any time, so the planned end may leave no time to recover from it. */
  #awaitsEventually(hasOpenCondition: boolean): boolean {
    const { now, world } = this.#hosts;
    return (
      this.#isExpected &&
      !this.hasFoundHang &&
      now < this.#getQuietTick() + PATIENCE_MS &&
      this.#scenario.acts.some(({ kind }) => kind === 'aim') &&
      (hasOpenCondition ||
        world.hosts.some((host) => isRunning(host) && host.node?.hasOpenEventually === true))
    );
  }

  #awaitsSuspects(): boolean {
    const { now } = this.#hosts;
    const isCheckDue = this.#leftOver === undefined || now % CHECK_INTERVAL_MS === 0;
    this.#leftOver ??= [...this.#listSuspects()];
    while (this.#leftOver.at(-1)?.isPending() === false) this.#leftOver.pop();
    if (this.#leftOver.length === 0) return false;
    if (!isCheckDue || now <= this.#getQuietTick()) return true;
    if (!this.#isHealed) return false;
    this.#judge(this.#leftOver.filter((suspect) => suspect.isPending()));
    return !this.hasFoundHang;
  }

  /** The host's program exits with these promises pending. */
  abandon(host: number): void {
    this.#report(this.#hangs.listPromises(host));
  }

  /** @param hasSeenWork whether there was any connection or promise */
  end(hasSeenWork: boolean): void {
    const { now } = this.#hosts;
    if (this.hasFoundHang || this.#options.stopTick !== undefined) return;
    if (!this.#isHealed) {
      const open = this.#leftOver?.find((suspect) => suspect.isPending());
      if (open === undefined) return;
      const text = `a fault never ends, so it cannot be told whether ${open.what}`;
      return this.#hosts.record(
        open.host,
        open.isPromise || this.#isExpected
          ? { kind: 'untested', cause: 'endless-fault', text }
          : { kind: 'warned', text },
      );
    }
    // A search says itself whether it had anything to try.
    if (this.#isExpected && !hasSeenWork && this.#options.survey === undefined)
      this.#hosts.record(1, { kind: 'untested', text: 'there was no request or promise that could hang' });
    if (this.#isStrict) return this.#report(this.#listEndlessClients());
    for (const request of this.#hangs.listRequests(true).slice(0, MAX_REPORTED))
      if (now - Math.max(request.since, this.#getQuietTick()) >= WARNING_MS)
        this.#hosts.record(request.host, { kind: 'warned', text: request.describe() });
  }

  #listSuspects(): readonly Suspect[] {
    const requests = this.#isStrict ? this.#hangs.listRequests(this.#scenario.acts.length > 0) : [];
    return [...this.#hangs.listPromises(), ...requests];
  }

  /** Returns the clients that the run has given up waiting for. */
  #listEndlessClients(): readonly Suspect[] {
    const { hosts, startup } = this.#scenario;
    const { world, getName, now } = this.#hosts;
    if (startup?.endsWithClients !== true || world.hosting.startup?.hasTimedOut !== true) return [];
    // The checker `clients` then leaves the run undecided.
    if (now < this.#getQuietTick() + PATIENCE_MS) return [];
    return hosts.flatMap(({ number: host, process }): readonly Suspect[] => {
      // A client with a file may be meant to run on beside the others.
      const mustEnd = process?.role === 'client' && (process.command !== undefined || this.#isExpected);
      if (!mustEnd || world.host(host).node?.hasEnded !== false) return [];
      const describe = (): string => `the client ${getName(host)} has not ended at ${now} ms`;
      const what = `the client ${process.service} never ends`;
      return [{ host, since: 0, what, isPromise: false, isPending: () => true, describe }];
    });
  }

  #judge(suspects: readonly Suspect[]): void {
    const quietTick = this.#getQuietTick();
    this.#report(suspects.filter((suspect) => this.#hangs.isHung(suspect, quietTick)));
  }

  #report(suspects: readonly Suspect[]): void {
    if (this.hasFoundHang) return;
    // Of a chain of requests, the last is nearest to the cause.
    const [promises, others] = [
      suspects.filter(({ isPromise }) => isPromise),
      suspects.filter(({ isPromise }) => !isPromise),
    ];
    this.#hung = [...promises, ...others.toSorted((a, b) => b.since - a.since)].slice(0, MAX_REPORTED);
    for (const { host, what, describe } of this.#hung)
      this.#hosts.record(host, { kind: 'hung', what, text: describe() });
  }

  /** Whether no fault is active that could explain a wait. The network's constant losses cannot. */
  get #isHealed(): boolean {
    const { world } = this.#hosts;
    return !hasLastingFault(world) && !world.hosts.some(({ node }) => node?.wasStopped);
  }
}
