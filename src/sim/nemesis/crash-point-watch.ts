/** Lists the crash points that the hosts pass, and what has been tried at each. */

import { must } from '../../base/lib/assert.ts';
import type { CrashPoint, Scripts } from '../scenario/rounds/scripts.ts';
import type { CrashForm } from '../trace/crash-form.ts';
import type { Context } from './context.ts';
import type { Nemesis } from './nemesis.ts';
import { getFile, isTearable } from './tried-points.ts';

/** For a program whose names of files defeat the masking. */
const MAX_LISTED_POINTS = 1000;

export class CrashPointWatch {
  readonly points: Map<string, CrashPoint>;
  /** For each point of this run: when it was first passed, and how often by each host. */
  readonly passes = new Map<string, { readonly firstTick: number; readonly counts: Map<number, number> }>();
  /** Writes to these have no call, and so no point. */
  readonly mappedFiles = new Set<string>();
  /** Whether this run goes on with the points of an earlier one. */
  readonly isContinued: boolean;
  /** For each host, the forms of its latest power failure that would have left different disks. */
  readonly distinctForms = new Map<number, readonly CrashForm[]>();
  /** The latest crash at a point under load, and those that have interrupted its recovery. */
  hits: readonly NonNullable<CrashPoint['trigger']>[] = [];
  /** Set between the kill and the power failure of a delayed crash. The points of that start belong to the row of kills. */
  isDelaying = false;
  /** Set while the search needs no further writes, as when a host catches up. */
  holdsWrites = false;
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

  get lastHitPoint(): CrashPoint {
    return must(this.points.get(this.hits.at(-1)?.name ?? ''), 'the point of the latest crash');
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

  listPassedSince(tick: number): readonly CrashPoint[] {
    return [...this.#lastTicks].flatMap(([point, lastTick]) => (lastTick >= tick ? point : []));
  }

  addPass(host: number, name: string): void {
    if (!this.hasBegun || !this.#context.limits.groups.some(({ hosts }) => hosts.includes(host))) return;
    if ((this.isDelaying || this.points.size >= MAX_LISTED_POINTS) && !this.points.has(name)) return;
    if (!this.#cutsPower && isTearable({ name })) return;
    const isStopping = this.stopping.includes(host);
    const point = this.points.get(name) ?? {
      name,
      passes: 0,
      isOfRecovery: !isStopping,
      isOfShutdown: isStopping,
      crashCount: 0,
      // What one crash has left in a file may outlast the next.
      trigger: this.hits.findLast((hit) => getFile(hit) === getFile({ name })) ?? this.hits.at(-1),
      tried: [],
      hasStoppedAll: false,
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
    this.#lastTicks.set(point, this.#context.tick);
  }
}
