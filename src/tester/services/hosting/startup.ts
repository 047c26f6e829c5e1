/**
 * Starts the hosts of a scenario that uses `after`, each when what it waits for is ready.
 *
 * A run has two phases. The set-up lasts until all services are ready and the set-up clients have ended. Then
 * the other clients start, and by default the scenario's ticks count from there.
 */

import { must } from '../../../base/lib/assert.ts';
import { findBothCauses } from '../../../base/lib/error-cause.ts';
import { runScript, type Script } from '../../../base/lib/script.ts';
import { isStandby } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { HostStarter } from '../../../sim/world/hosting.ts';
import type { World } from '../../../sim/world/world.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { HostNames } from '../../plan/addresses.ts';
import { isDatabase, listAwaited, type ProcessPlan } from '../../plan/services.ts';
import type { KernelNode } from './kernel-node.ts';
import type { NoteProgress, ServicesCode } from './services-code.ts';
import { StartupTraffic } from './startup-traffic.ts';

/** The set-up fails once no host has started or become ready for this long. */
const MAX_WAIT_MS = 120_000;
/** A run without `end` stops this long after the last client has started. */
const MAX_CLIENT_MS = 600_000;
/** A service without a port that nobody waits for may be a worker, which never listens. It gets this long. */
const WORKER_START_MS = 1000;
/** In real time. */
const PROGRESS_MS = 20_000;

/** A host until it is ready or, for a client, until it has ended. */
interface PendingHost {
  readonly host: Host<KernelNode>;
  readonly plan: ProcessPlan;
  readonly startTick: number;
  /** The services and clients that it waits for. */
  readonly after: readonly string[];
  /** Whether it is a host of the workload or a standby host, which need not become ready. */
  readonly isExempt: boolean;
  startedAt: number | undefined;
}

export class Startup implements HostStarter {
  readyTick: number | undefined;
  hasFailed = false;
  /** The last step of the set-up, once all hosts are ready. It returns why it has failed. */
  lastStep: Script<string | undefined> | undefined;
  #isInLastStep = false;
  #lastStepFailure: string | undefined;
  #lastHost: Host<KernelNode> | undefined;
  /** Only set if the set-up waits for start-up statements. */
  readonly traffic: StartupTraffic | undefined;
  readonly #world: World<KernelNode>;
  readonly #names: HostNames;
  readonly #isTimedFromReady: boolean;
  readonly #onReady: () => void;
  /** The services that an `after` names. */
  readonly #awaited: ReadonlySet<string>;
  /** The clients that did not succeed. What waits for them never starts. */
  readonly #failed = new Set<string>();
  #pending: readonly PendingHost[];
  #lastProgressTick = 0;
  readonly #noteProgress: NoteProgress;

  constructor(
    scenario: Scenario,
    world: World<KernelNode>,
    names: HostNames,
    code: ServicesCode,
    onReady: () => void,
  ) {
    this.#noteProgress = code.createProgressNotes(PROGRESS_MS);
    this.#world = world;
    this.#names = names;
    this.#isTimedFromReady = scenario.startup?.timeFrom === 'ready';
    this.#onReady = onReady;
    this.traffic = scenario.startup?.awaitsStatements ? new StartupTraffic() : undefined;
    const plans = new Map(
      names.plans.flatMap(({ process }) => (process ? [[process.service, process]] : [])),
    );
    this.#awaited = new Set([...plans.values()].flatMap(({ after = [] }) => after));
    this.#pending = scenario.hosts.map(({ number, startTick }) => {
      const plan = must(names.plans[number - 1]?.process, 'process of host', number);
      return {
        host: world.host(number),
        plan,
        startTick,
        after: getAfter(plan, plans),
        isExempt: plan.use === 'workload' || isStandby(names.plans, number),
        startedAt: undefined,
      };
    });
  }

  get haveClientsEnded(): boolean {
    if (this.readyTick === undefined) return false;
    return this.#pending.length === 0 || this.#failed.size > 0 || this.hasTimedOut;
  }

  get hasTimedOut(): boolean {
    const isLate = this.readyTick !== undefined && this.#world.now - this.#lastProgressTick > MAX_CLIENT_MS;
    return isLate && !this.#isClientDueLater();
  }

  #isClientDueLater(): boolean {
    const isWaiting = this.#pending.some(({ startedAt }) => startedAt === undefined);
    return isWaiting && this.#pending.some((pending) => this.#world.now <= this.#getStartTick(pending));
  }

  startHosts(): void {
    if (this.readyTick === undefined || this.#isAnyHostDue()) this.#updateHosts();
  }

  findDueTick(): number {
    const { now } = this.#world;
    if (this.readyTick === undefined || this.#isAnyHostDue()) return now;
    const timeoutTick = this.#lastProgressTick + MAX_CLIENT_MS + 1;
    let dueTick = timeoutTick > now ? timeoutTick : Infinity;
    for (const pending of this.#pending) {
      const startTick = this.#getStartTick(pending);
      if (startTick >= now) dueTick = Math.min(dueTick, startTick);
    }
    return dueTick;
  }

  /** It is asked in each tick while a client runs, so it creates no closure or list. */
  #isAnyHostDue(): boolean {
    for (const pending of this.#pending)
      if (pending.startedAt === undefined ? this.#mayStart(pending) : this.#isFinished(pending)) return true;
    return false;
  }

  #updateHosts(): void {
    const { now } = this.#world;
    const finished = this.#pending.filter((pending) => this.#isFinished(pending));
    if (finished.length > 0) {
      this.#pending = this.#pending.filter((pending) => !finished.includes(pending));
      for (const pending of finished) this.#finish(pending);
    }
    this.#lastHost = finished.at(-1)?.host ?? this.#lastHost;
    if (this.readyTick === undefined) this.#updateSetUp(this.#lastHost);
    for (const pending of this.#pending) {
      if (pending.startedAt !== undefined || !this.#mayStart(pending)) continue;
      pending.startedAt = now;
      this.#lastProgressTick = now;
      // A fault may have restarted it before its turn.
      if (pending.host.state === 'waiting') this.#world.start(pending.host);
    }
  }

  /** @throws CustomProtocolError if the run has ended during the set-up, and so has tested nothing */
  requireReady(): void {
    if (this.readyTick === undefined && !this.hasFailed) throw this.#createWaitError('at the end of the run');
  }

  #isFinished({ host, plan, isExempt, startedAt }: PendingHost): boolean {
    const { node } = host;
    if (startedAt === undefined || node === undefined) return false;
    if (isExempt) return true;
    if (plan.role !== undefined) return node.hasEnded || host.state === 'crashed';
    const mayBeWorker =
      plan.port === undefined && plan.ready === undefined && !this.#awaited.has(plan.service);
    const isReady = node.isReady || (mayBeWorker && this.#world.now - startedAt >= WORKER_START_MS);
    if (!isReady || node.hasEnded || isDatabase(plan)) return isReady;
    return this.traffic?.hasSettled(host.number, this.#world.now) ?? true;
  }

  #finish({ host, plan, isExempt }: PendingHost): void {
    this.#lastProgressTick = this.#world.now;
    if (isExempt) return;
    if (plan.role === undefined) this.#world.callNode(host, (node) => node.record({ kind: 'ready' }));
    else if (host.node?.exitStatus !== 0) this.#failed.add(plan.service);
  }

  #updateSetUp(lastHost: Host<KernelNode> | undefined): void {
    const { now } = this.#world;
    const setUp = this.#pending.filter(({ plan }) => plan.role !== 'client');
    this.hasFailed = this.#failed.size > 0;
    if (this.hasFailed) return;
    if (setUp.length > 0)
      this.#noteProgress(
        () =>
          `the start waits for ${[...new Set(setUp.map(({ plan }) => plan.service))].join(', ')}; ${now} ms are simulated`,
      );
    if (setUp.length === 0) {
      if (this.lastStep !== undefined) runScript(this.#runLastStep(this.lastStep));
      if (this.#isInLastStep) return;
      const text = this.#lastStepFailure;
      if (text !== undefined && lastHost)
        this.#world.callNode(lastHost, (node) => node.record({ kind: 'untested', text }));
      this.readyTick = now;
      if (lastHost !== undefined)
        this.#world.callNode(lastHost, (node) => node.record({ kind: 'set-up-ended' }));
      this.#onReady();
    } else if (
      setUp.every(({ startTick }) => now - Math.max(startTick, this.#lastProgressTick) > MAX_WAIT_MS)
    )
      throw this.#createWaitError(`after ${MAX_WAIT_MS / 1000} s of simulated time`);
  }

  *#runLastStep(step: Script<string | undefined>): Script<void> {
    this.lastStep = undefined;
    this.#isInLastStep = true;
    this.#lastStepFailure = yield* step;
    this.#isInLastStep = false;
  }

  #getStartTick({ plan, startTick }: PendingHost): number {
    if (plan.role !== 'client') return startTick;
    const { readyTick = Infinity } = this;
    return this.#isTimedFromReady ? readyTick + startTick : Math.max(readyTick, startTick);
  }

  #mayStart(pending: PendingHost): boolean {
    return this.#world.now >= this.#getStartTick(pending) && this.#listBlockers(pending).length === 0;
  }

  #listBlockers({ after }: PendingHost): readonly string[] {
    return after.filter(
      (name) => this.#failed.has(name) || this.#pending.some(({ plan }) => plan.service === name),
    );
  }

  #createWaitError(when: string): CustomProtocolError {
    const waits = this.#pending.flatMap((pending) => {
      const blockers = pending.startedAt === undefined ? this.#listBlockers(pending) : [];
      return blockers.length === 0 ? [] : [`${pending.plan.service} waits for ${blockers.join(' and ')}`];
    });
    const started = this.#pending.filter(({ startedAt }) => startedAt !== undefined);
    const causes = started.map(
      ({ host }) => `${this.#names.getName(host.number)} ${host.node?.describeWait().text}`,
    );
    const summary = [`not ready ${when}`, ...new Set(waits)].join('; ');
    const errors = findBothCauses((find) =>
      started.flatMap(({ host, plan }) => [
        `${plan.service} is not ready`,
        ...(host.node?.describeWait(find).errors ?? []),
      ]),
    );
    const refusals = started.flatMap(({ host }) => host.node?.refusals ?? []);
    return new NotReadyError([summary, ...causes].join('\n'), { ...errors, refusals });
  }
}

/** The run has ended while a service was still not ready. */
export class NotReadyError extends CustomProtocolError {}

/** By default a set-up client waits for all services that do not wait for it. */
function getAfter(plan: ProcessPlan, plans: ReadonlyMap<string, ProcessPlan>): readonly string[] {
  if (plan.after !== undefined || plan.role !== 'setup') return plan.after ?? [];
  const waitsForSetUp = (service: string): boolean =>
    [...listAwaited(service, plans)].some((name) => plans.get(name)?.role === 'setup');
  return [...plans.values()].flatMap(({ service, role }) =>
    role === undefined && !waitsForSetUp(service) ? [service] : [],
  );
}
