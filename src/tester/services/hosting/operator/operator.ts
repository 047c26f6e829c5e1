import { Dice, openStream } from '../../../../base/lib/random.ts';
import { mapTogether, runScript, type Script, sleep } from '../../../../base/lib/script.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../../scenario/expectation.ts';
import type { Members } from '../../../../scenario/members.ts';
import { isStandby, runsApplication, type StateGoal } from '../../../../scenario/processes.ts';
import { isUnchecked } from '../../../../scenario/promises.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { CommonNote, Membership } from '../../../../sim/trace/kinds.ts';
import type { Recorder } from '../../../../sim/trace/recorder.ts';
import { getRequestInterval } from '../../../../sim/workloads/workload-plan.ts';
import type { Host } from '../../../../sim/world/host.ts';
import type { World } from '../../../../sim/world/world.ts';
import { countMinMembers, findAction, isSerialAction, JOIN, LEAVE } from '../../../plan/actions.ts';
import type { HostNames } from '../../../plan/addresses.ts';
import type { ActionPlan } from '../../../plan/services.ts';
import type { KernelNode } from '../kernel-node.ts';
import type { HostService, WorkloadRequests } from '../workload-requests.ts';
import { compareStates } from './compare-states.ts';
import { type Failure, Procedure, poll, type Workplace } from './procedure.ts';

type ActionNote = Extract<CommonNote, { kind: 'action' }>;

interface Job {
  readonly host: number;
  readonly name: string;
  readonly plan: ActionPlan;
  readonly steps: Procedure;
}

/** A stopped server stays down for so many requests of each client. A simulated restart alone is too fast to miss a write. */
const MISSED_REQUESTS = [0, 1, 4];
const MAX_DOWNTIME_TICKS = 10_000;

/** Starts quick actions at once, and those that stop or start servers one after the other. */
export class Operator {
  readonly #scenario: Scenario;
  readonly #names: HostNames;
  readonly #recorder: Recorder;
  readonly #maskText: (text: string) => string;
  readonly #place: Workplace;
  readonly #members: Members;
  /** The first is under way. */
  readonly #serialJobs: Job[] = [];
  #quickCount = 0;
  /** By host. */
  readonly #stopCounts = new Map<number, number>();
  /** The job that has destroyed the data of its host, without a command that has shown it to be copied again. */
  #destructiveJob: Job | undefined;
  /** The actions that have left the data of a host as it was. */
  readonly #harmlessNames = new Set<string>();
  /** Why no further server is stopped. */
  #haltReason: string | undefined;

  constructor(
    scenario: Scenario,
    names: HostNames,
    world: World<KernelNode>,
    requests: WorkloadRequests,
    recorder: Recorder,
    maskText: (text: string) => string,
  ) {
    const { hosts, recoveryTicks = DEFAULT_RECOVERY_TICKS } = scenario;
    const heldHosts = new Set(hosts.flatMap(({ number }) => (isStandby(hosts, number) ? [number] : [])));
    this.#scenario = scenario;
    this.#names = names;
    this.#recorder = recorder;
    this.#maskText = maskText;
    this.#members = requests.members;
    this.#place = { world, requests, heldHosts, maxWaitTicks: recoveryTicks };
  }

  get isBusy(): boolean {
    return this.#quickCount + this.#serialJobs.length > 0;
  }

  isHeld(host: number): boolean {
    return this.#place.heldHosts.has(host);
  }

  /** Whether a server that has ended by itself stays down. Many exit once they are removed. */
  acceptsExit(host: number): boolean {
    const [job] = this.#serialJobs;
    if (job?.name === LEAVE && job.host === host && this.#members.get(host) === 'unknown')
      this.#place.heldHosts.add(host);
    return this.isHeld(host);
  }

  start(host: number, name: string): void {
    const plan = findAction(this.#names.plans[host - 1], name);
    if (plan === undefined) return this.#record({ host, name }, 'skipped', 'its service has no such action');
    const job = { host, name, plan, steps: new Procedure(this.#place, host, plan) };
    if (!isSerialAction(name, plan)) runScript(this.#doQuickJob(job));
    else if (this.#serialJobs.push(job) === 1) runScript(this.#doSerialJobs());
  }

  /** Records what the members hold, if a service has a `state`. */
  *recordStates(members: Members, goal: StateGoal): Script<void> {
    const states = yield* compareStates(this.#place, this.#names.plans, members, goal, this.#maskText);
    for (const [host, note] of states) this.#recordNote(host, note);
  }

  *#doQuickJob(job: Job): Script<void> {
    if (this.isHeld(job.host)) return this.#record(job, 'skipped', 'its server is stopped');
    this.#quickCount += 1;
    this.#record(job, 'began');
    this.#recordEnd(job, yield* job.steps.work());
    this.#quickCount -= 1;
  }

  *#doSerialJobs(): Script<void> {
    for (let [job] = this.#serialJobs; job !== undefined; [job] = this.#serialJobs) {
      const objection = this.#findObjection(job) ?? (yield* this.#awaitService(job));
      if (objection !== undefined) this.#record(job, 'skipped', objection);
      else if (job.name === JOIN) yield* this.#join(job);
      else if (job.name === LEAVE) yield* this.#leave(job);
      else yield* this.#restart(job);
      this.#serialJobs.shift();
    }
  }

  #findObjection({ host, name, plan }: Job): Failure {
    const members = this.#members;
    if (name === JOIN)
      return members.get(host) === 'standby' ? this.#haltReason : 'it is no standby host any more';
    if (members.get(host) !== 'member') return 'it is no member';
    if (plan.careful === false) return undefined;
    const { hosts } = this.#scenario;
    const states = hosts.filter((peer) => findAction(peer, name)).map(({ number }) => members.get(number));
    const isSmallest = states.filter((state) => state === 'member').length <= countMinMembers(hosts);
    // The rest of such a cluster may be unable to agree on a replacement.
    if (isSmallest && (name === LEAVE || (states.includes('left') && !this.#harmlessNames.has(name))))
      return 'too few members would remain';
    const earlier = this.#destructiveJob;
    if (earlier === undefined || earlier.host === host || this.#harmlessNames.has(name))
      return this.#haltReason;
    return `the data of ${this.#names.getName(earlier.host)} is gone after the action ${earlier.name}, which has no ready command`;
  }

  *#restart(job: Job): Script<void> {
    const { host, name, plan, steps } = job;
    const listFiles = (): readonly string[] => this.#place.world.host(host).node?.listOwnFiles() ?? [];
    this.#record(job, 'began');
    yield* steps.stop();
    const files = listFiles();
    const stoppedFailure = yield* steps.insist(() => steps.workStopped());
    const kept = new Set(listFiles());
    const isHarmless = files.length > 0 && files.every((file) => kept.has(file));
    if (!isHarmless && plan.ready === undefined) this.#destructiveJob = job;
    // A command that found nothing to delete on one host may empty the next.
    if (!isHarmless) this.#harmlessNames.delete(name);
    else if (stoppedFailure === undefined && this.#destructiveJob?.name !== name)
      this.#harmlessNames.add(name);
    yield* sleep(this.#place.requests, this.#drawDowntime(host));
    yield* steps.start();
    const failure = stoppedFailure ?? (yield* steps.insist(() => steps.work()));
    const lateFailure = (yield* this.#awaitService(job)) ?? (yield* steps.awaitReady());
    if (lateFailure !== undefined) this.#halt(job);
    // A command that broke off may have left the host half replaced, and then the store is not to blame.
    const { world } = this.#place;
    const isInDoubt =
      lateFailure && (stoppedFailure || (failure && world.host(host).node?.isSteady(world.now)));
    this.#recordEnd(job, failure ?? lateFailure, isInDoubt ? 'unknown' : undefined);
  }

  /** It does not depend on the time or on other hosts, so that it survives shrinking. */
  #drawDowntime(host: number): number {
    const { seed, workload } = this.#scenario;
    const count = this.#stopCounts.get(host) ?? 0;
    this.#stopCounts.set(host, count + 1);
    const missed = new Dice(openStream(seed, 'operator/downtime'), host, count).pick(MISSED_REQUESTS);
    return 1 + Math.min(MAX_DOWNTIME_TICKS, workload ? missed * getRequestInterval(workload) : 0);
  }

  *#join(job: Job): Script<void> {
    const { steps } = job;
    this.#record(job, 'began', undefined, 'unknown');
    let failure = yield* steps.insist(() => steps.workStopped());
    if (failure === undefined) yield* steps.start();
    failure ??= yield* steps.insist(() => steps.work());
    const lateFailure = failure ?? (yield* steps.awaitReady());
    if (lateFailure !== undefined) this.#halt(job);
    this.#recordEnd(job, lateFailure, failure === undefined ? 'member' : 'unknown');
  }

  *#leave(job: Job): Script<void> {
    const { plan, steps } = job;
    this.#record(job, 'began', undefined, 'unknown');
    let failure = (yield* steps.insist(() => steps.work())) ?? (yield* steps.awaitReady());
    if (failure === undefined) yield* steps.stop();
    failure ??= yield* steps.insist(() => steps.workStopped());
    if (plan.ready === undefined) this.#destructiveJob = job;
    if (failure !== undefined) {
      this.#halt(job);
      yield* steps.start();
    }
    this.#recordEnd(job, failure, failure === undefined ? 'left' : 'unknown');
  }

  #halt({ host, name }: Job): void {
    this.#haltReason ??= `${name} has failed on ${this.#names.getName(host)}`;
  }

  /** The final reads have a time for recovery of their own, so they may miss an outage that this has seen. */
  *#awaitService({ host, plan }: Job): Script<Failure> {
    if (plan.careful === false) return undefined;
    const failure = yield* poll(this.#place, () => this.#checkService());
    if (failure !== undefined && !isUnchecked(this.#scenario, 'recovery')) {
      const text = `the operator gave up after ${this.#place.maxWaitTicks} ms without a fault, since ${failure}; raise recovery if the cluster may take longer`;
      this.#recordNote(host, { kind: 'untested', text });
    }
    this.#haltReason ??= failure;
    return failure;
  }

  /** Demands what the checker `recovery` does, for one key. */
  *#checkService(): Script<Failure> {
    const { world, requests } = this.#place;
    const isDown = ({ number, node }: Host<KernelNode>): boolean =>
      runsApplication(this.#scenario.hosts[number - 1]) &&
      this.#members.get(number) === 'member' &&
      node?.isSteady(world.now) === false;
    const down = world.hosts.find(isDown);
    if (down !== undefined) return `${this.#names.getName(down.number)} does not run`;
    const targets = this.#members.listTargets();
    const states = yield* mapTogether(targets, targets.length, (host) => requests.checkHost(host));
    yield* sleep(requests, 1);
    const norm = this.#scenario.baseline?.norm;
    const { answering = targets.length, reading = 1 } = norm ? this.#members.scale(norm) : {};
    const count = (state: HostService): number => states.filter((one) => one === state).length;
    if (count('serves') >= reading && count('serves') + count('refuses') >= answering) return undefined;
    return `only ${count('serves')} of ${targets.length} hosts serve reads`;
  }

  #recordEnd(job: Job, failure: Failure, member?: Membership): void {
    const remark = job.steps.hasChangedFiles === false ? 'its stopped command changed no file' : undefined;
    this.#record(job, failure === undefined ? 'succeeded' : 'failed', failure ?? remark, member);
    if (remark && failure === undefined)
      this.#recordNote(job.host, {
        kind: 'warned',
        text: `the stopped command of the action ${job.name} changed no file`,
      });
    if (member !== 'unknown') return;
    const text = `${this.#names.getName(job.host)} may be no member after its action ${job.name} has failed, and is not judged`;
    this.#recordNote(job.host, {
      kind: job.name === JOIN || job.name === LEAVE ? 'warned' : 'untested',
      text,
    });
  }

  #recordNote(host: number, note: CommonNote): void {
    const { world } = this.#place;
    const event = { kind: 'noted', tick: world.now, node: world.host(host).nodeId, note } as const;
    this.#members.add(event);
    this.#recorder.recordRare(event);
  }

  #record(
    { host, name }: Pick<Job, 'host' | 'name'>,
    phase: ActionNote['phase'],
    reason?: string,
    member?: Membership,
  ): void {
    this.#recordNote(host, {
      kind: 'action',
      name,
      phase,
      ...(reason && { reason }),
      ...(member && { membership: member }),
    });
  }
}
