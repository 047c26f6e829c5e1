/**
 * Carries out the acts `crash-at`, and reports crash points to the observer. An act sets no timer and records nothing
 * until a host reaches its point, so a run is the same without the acts that never fire.
 */

import type { Scenario } from '../../../../scenario/scenario.ts';
import type { CrashAtAct } from '../../../../sim/acts/act.ts';
import { TEARABLE_WRITE } from '../../../../sim/trace/crash-form.ts';
import type { ProcessPlan } from '../../../plan/services.ts';
import type { FileStep, ProcessPoints } from '../../kernel/crash-points.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { KernelProcess } from '../../kernel/process.ts';
import { noteMissedFault } from '../missed-fault.ts';
import type { MonitoredHosts } from './hosts.ts';
import { PointNames } from './point-names.ts';

const MAX_LISTED_POINTS = 30;
/** How long a crash waits for the blocking syncs that come before its point. */
const MAX_SYNC_MS = 1000;

interface PendingCrash {
  readonly act: CrashAtAct;
  readonly hosts: readonly number[];
  readonly halted: Set<number>;
  phase: 'armed' | 'halting' | 'down' | 'returning';
  /** When the phase ends. */
  dueTick: number;
  points: readonly string[];
}

export class CrashPoints {
  /** When the hosts of the latest crash restart. */
  lastEndTick = 0;
  readonly #hosts: MonitoredHosts;
  readonly #names: PointNames;
  readonly #pending = new Set<PendingCrash>();
  /** The acts that a user has written and that have not fired, with the points that their hosts have passed instead. */
  readonly #unreached = new Map<CrashAtAct, Set<string>>();

  constructor(
    { hosts: plans, acts, roundLimits }: Scenario,
    hosts: MonitoredHosts,
    maskSecrets: (text: string) => string,
  ) {
    this.#hosts = hosts;
    this.#names = new PointNames(
      listReplicaNames(plans.flatMap(({ process }) => process ?? [])),
      maskSecrets,
    );
    for (const act of acts) if (act.kind === 'crash-at' && !roundLimits) this.#unreached.set(act, new Set());
  }

  arm(act: CrashAtAct, hosts: readonly number[]): void {
    for (const crash of this.#pending)
      if (crash.phase === 'armed' && crash.hosts.some((host) => hosts.includes(host)))
        this.#pending.delete(crash);
    const dueTick = this.#hosts.now + act.until - act.at;
    this.#pending.add({ act, hosts, halted: new Set(), phase: 'armed', dueTick, points: act.points });
  }

  watch(kernel: Kernel, process: KernelProcess): ProcessPoints {
    const { host, observer } = kernel;
    const { startup } = this.#hosts.world.hosting;
    kernel.disk.startTick = kernel.now;
    const syncedPaths = new Set<string>();
    let lastChange: FileStep | undefined;
    let halt: (() => void) | undefined;
    return {
      isArmed: () => this.#find(host) !== undefined,
      pass: (step) => {
        const { call, path, folder } = step;
        if (call === 'map') observer?.onMappedWrite?.(host, this.#names.formatPath(path, folder));
        if (call === 'map' || process.hasEnded) return false;
        const previous = lastChange;
        if (call === 'sync') syncedPaths.add(path);
        else if (call !== 'print') lastChange = step;
        const crash = this.#find(host);
        if (!(crash || observer?.onCrashPoint) || (startup && startup.readyTick === undefined)) return false;
        const points = [this.#names.describe(step, previous)];
        // Records with a time of day look like messages, but a program seldom syncs those.
        if (step.isTearable && (call === 'write' || syncedPaths.has(path))) {
          const file = this.#names.formatPath(path, folder);
          points.push({ name: TEARABLE_WRITE + file, call: 'write', file, part: 'blocks' });
        }
        for (const point of points) observer?.onCrashPoint?.(host, point);
        if (!crash) return false;
        for (const { name } of points) this.#unreached.get(crash.act)?.add(name);
        const names = [...points.map(({ name }) => name), this.#names.format(step, previous, 'general')];
        const name = names.find((one) => crash.points.includes(one));
        if (name === undefined) return false;
        if (observer?.breakpoint?.host === host) observer.breakpoint.onHalt?.(kernel.now, step.readStack?.());
        halt = () => this.#halt(crash, host, process, step, name);
        return true;
      },
      haltIfDue: () => {
        halt?.();
        halt = undefined;
        return process.isHalted;
      },
    };
  }

  get dueTick(): number {
    return Math.min(
      ...[...this.#pending].map(({ phase, dueTick }) => (phase === 'armed' ? Infinity : dueTick)),
    );
  }

  playDue(): void {
    const { now, world, controls } = this.#hosts;
    for (const crash of this.#pending) {
      if (crash.phase === 'halting' && crash.dueTick <= now) this.#bringDown(crash);
      if (crash.dueTick > now) continue;
      const { act, phase, halted, hosts } = crash;
      const { lagTicks = 0 } = act;
      const isStaggered = phase === 'down' && lagTicks > 0 && halted.size < hosts.length;
      if (isStaggered) [crash.phase, crash.dueTick] = ['returning', now + lagTicks];
      else this.#pending.delete(crash);
      if (phase === 'armed') continue;
      const due = hosts.filter((host) => (halted.has(host) ? phase === 'down' : !isStaggered));
      // Another act may have restarted a host already.
      for (const host of due.map((number) => world.host(number)))
        if (host.state === 'crashed' || !host.node?.isUp) controls.restart(host, { kind: 'kept' });
    }
  }

  /** The caller restarts the hosts. */
  heal(): void {
    for (const crash of this.#pending) if (crash.phase === 'halting') this.#bringDown(crash);
    this.#pending.clear();
    this.lastEndTick = Math.min(this.lastEndTick, this.#hosts.now);
  }

  reportUnreached(scenario: Scenario): void {
    const { recorder, world } = this.#hosts;
    const quote = (point: string): string => `\`${point}\``;
    for (const [{ effect, at, points }, passed] of this.#unreached) {
      const listed = [...passed].slice(0, MAX_LISTED_POINTS).map(quote).join(', ');
      const rest = passed.size > MAX_LISTED_POINTS ? ` and ${passed.size - MAX_LISTED_POINTS} more` : '';
      const advice = listed
        ? `its hosts reached ${listed}${rest}`
        : 'its hosts changed no file while it waited';
      const text = `the ${effect} from ${at} ms on never happened, since no host reached ${points.map(quote).join(' or ')}; ${advice}`;
      recorder.notify({
        kind: 'noted',
        tick: world.now,
        node: world.host(1).nodeId,
        note: noteMissedFault(scenario, text),
      });
    }
  }

  /** A crash that is under way comes before one that was armed later. */
  #find(host: number): PendingCrash | undefined {
    for (const crash of this.#pending) {
      const isWaiting = crash.phase === 'armed' ? this.#hosts.now < crash.dueTick : crash.phase === 'halting';
      if (isWaiting && crash.hosts.includes(host)) return crash;
    }
    return undefined;
  }

  #halt(crash: PendingCrash, host: number, process: KernelProcess, step: FileStep, point: string): void {
    const { world, recorder } = this.#hosts;
    const { act, halted, hosts } = crash;
    if (crash.phase === 'armed') crash.dueTick = world.now + act.waitTicks + MAX_SYNC_MS;
    crash.phase = 'halting';
    crash.points = [point];
    this.#unreached.delete(act);
    this.lastEndTick = Math.max(this.lastEndTick, crash.dueTick + act.downTicks + (act.lagTicks ?? 0));
    process.isHalted = true;
    recorder.recordRare({
      kind: 'crash-point-reached',
      tick: world.now,
      node: world.host(host).nodeId,
      point,
      actTick: act.at,
      effect: act.effect,
      call: step.call,
      file: this.#names.formatPath(step.path, step.folder),
      ...(step.target && { target: this.#names.formatPath(step.target, step.folder) }),
    });
    // A simulated Node runs ahead of its blocking syncs, and is only at the point once those have returned.
    process.inTurn(() => {
      const waitTicks = halted.add(host).size === hosts.length ? 0 : act.waitTicks;
      if (crash.phase === 'halting') crash.dueTick = Math.min(crash.dueTick, world.now + waitTicks);
    });
  }

  #bringDown(crash: PendingCrash): void {
    const { now, world, controls } = this.#hosts;
    const { effect, unsynced, downTicks } = crash.act;
    crash.phase = 'down';
    crash.dueTick = now + downTicks;
    for (const host of crash.hosts)
      if (effect === 'kill') controls.kill(world.host(host));
      else controls.crash(world.host(host), unsynced);
  }
}

function listReplicaNames(plans: readonly ProcessPlan[]): readonly string[] {
  const getProgram = ({ file, command }: ProcessPlan): string | undefined => file ?? command?.split(' ')[0];
  const programs = [...new Map(plans.map((plan) => [plan.service, getProgram(plan)]))];
  return programs
    .filter(([name, own]) => own && programs.some(([other, program]) => other !== name && program === own))
    .map(([name]) => name);
}
