/** Lists the crash points that the hosts pass, and what has been tried at each. */

import type { PointCall, PowerLoss } from '../../sim/trace/crash-form.ts';
import type { CrashPoint, Scripts } from '../plan/rounds/scripts.ts';
import type { Context } from './context.ts';
import type { Nemesis } from './nemesis.ts';
import { createCrashPoint, isTearable, isWrite } from './tried-points.ts';

/** For a program whose names of files defeat the masking. */
const MAX_LISTED_POINTS = 1000;

export class CrashPointWatch {
  readonly points: Map<string, CrashPoint>;
  /** For each point of this run: when it was first passed, and how often by each host. */
  readonly passes = new Map<string, { readonly firstTick: number; readonly counts: Map<number, number> }>();
  /** The host that has last passed each point. */
  readonly lastHosts = new Map<string, number>();
  /** Writes to these have no call, and so no point. */
  readonly mappedFiles = new Set<string>();
  /** The names of the points that an action has reached only the first time. */
  readonly unrepeated: string[] = [];
  /** Whether this run goes on with the points of an earlier one. */
  readonly isContinued: boolean;
  /** What the disk of each host has reported of the latest crash at a point. */
  readonly losses = new Map<number, PowerLoss>();
  /** The files that have been written since that crash, and not synced again, each after its host. */
  readonly unsynced = new Set<string>();
  /** The latest crash at a point under load, and those that have interrupted its recovery. */
  hits: readonly NonNullable<CrashPoint['trigger']>[] = [];
  /** The write of a delayed crash, from the kill to the power failure. The points of that start belong to the row of kills. */
  delayed: CrashPoint | undefined;
  /** The hosts that are shutting down. */
  stopping: readonly number[] = [];
  /** Whether a shutdown has come to its end or to an awaited point, and was not just cut short. */
  hasShutDown = false;
  readonly #lastTicks = new Map<CrashPoint, number>();
  readonly #context: Context;
  readonly #nemesis: Nemesis;
  readonly #cutsPower: boolean;

  constructor(context: Context, nemesis: Nemesis, { row, rounds }: Scripts) {
    const known = row?.crashPoints ?? [];
    this.#cutsPower = rounds.some(({ play, kind }) => play === 'crash-points' && kind === 'crash');
    [this.#context, this.#nemesis, this.isContinued] = [context, nemesis, known.length > 0];
    this.points = new Map(known.map((point) => [point.name, { ...point }]));
  }

  /** Until the first write, a cluster may still be forming, and has nothing to lose. A workload of calls shows no write. */
  get hasBegun(): boolean {
    const { lastWrite, tick, scenario, limits, writeCount } = this.#context;
    return (
      lastWrite !== undefined ||
      (writeCount === 0 && tick > (scenario.workload?.startTick ?? 0) + limits.failoverTicks)
    );
  }

  get isRecovering(): boolean {
    return this.#nemesis.listMembers().some((host) => this.#isRecovering(host));
  }

  /** Whether a host is not yet up, or no write has been acknowledged since its start. */
  #isRecovering(host: number): boolean {
    const context = this.#context;
    const { tick = -Infinity, since = 0 } = context.starts.get(host) ?? {};
    const hasWritten = context.lastWrite
      ? context.hasWritten(since)
      : context.tick > tick + context.limits.failoverTicks;
    return !hasWritten || !this.#nemesis.isUp(host);
  }

  /** A file that is never synced may be a log of messages. If it holds data, a single power failure shows that. */
  hasUnsyncedData(host: number): boolean {
    return [...this.points.values()].some(
      ({ call, file }) => call === 'sync' && this.unsynced.has(`${host} ${file}`),
    );
  }

  listRarePoints(): readonly CrashPoint[] {
    return [...this.points.values()].filter(({ waitTicks }) => waitTicks !== undefined);
  }

  dropRarePoint(point: CrashPoint): void {
    delete point.waitTicks;
    this.unrepeated.push(point.name);
  }

  listPassedSince(tick: number): readonly CrashPoint[] {
    return [...this.#lastTicks].flatMap(([point, lastTick]) => (lastTick >= tick ? point : []));
  }

  addPass(host: number, passed: PointCall): void {
    const { name, call, file } = passed;
    if (!this.hasBegun || !this.#context.limits.groups.some(({ hosts }) => hosts.includes(host))) return;
    if (isWrite(passed)) this.unsynced.add(`${host} ${file}`);
    if (call === 'sync') this.unsynced.delete(`${host} ${file}`);
    if ((this.delayed || this.points.size >= MAX_LISTED_POINTS) && !this.points.has(name)) return;
    if (!this.#cutsPower && isTearable(passed)) return;
    const isStopping = this.stopping.includes(host);
    const point = this.points.get(name) ?? {
      ...createCrashPoint(passed),
      isOfRecovery: !isStopping,
      isOfShutdown: isStopping,
      // What one crash has left in a file may outlast the next.
      trigger: this.hits.findLast((hit) => this.points.get(hit.name)?.file === file) ?? this.hits.at(-1),
    };
    const passes = this.passes.get(name) ?? {
      firstTick: this.#context.tick,
      counts: new Map<number, number>(),
    };
    const count = (passes.counts.get(host) ?? 0) + 1;
    passes.counts.set(host, count);
    point.passes = Math.max(point.passes, count);
    if (!isStopping && !this.#isRecovering(host)) [point.isOfRecovery, point.isOfShutdown] = [false, false];
    this.points.set(name, point);
    this.passes.set(name, passes);
    this.lastHosts.set(name, host);
    this.#lastTicks.set(point, this.#context.tick);
  }
}
