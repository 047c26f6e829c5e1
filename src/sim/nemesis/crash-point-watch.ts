/** Lists the crash points that the hosts pass, and what has been tried at each. */

import type { CrashForm, CrashPoint } from '../scenario/rounds/scripts.ts';
import type { Context } from './context.ts';
import type { Nemesis } from './nemesis.ts';

/** A row begins no further run once it has tried so many points. */
export const MAX_CRASH_POINTS = 40;
/** For a program whose names of files defeat the masking. */
const MAX_LISTED_POINTS = 1000;

export function listCrashForms(kind: string): readonly CrashForm[] {
  return kind === 'kill' ? ['kill'] : ['all', 'some'];
}

export function isTried({ tried }: CrashPoint): boolean {
  return tried.includes('kill') || (tried.includes('all') && tried.includes('some'));
}

/** The name of a point begins with its call. */
export function isPlainWrite({ name }: CrashPoint): boolean {
  return /^(?:write|sync) /.test(name);
}

/** Joins what several runs have seen. */
export function mergeCrashPoints(points: readonly CrashPoint[]): readonly CrashPoint[] {
  const merged = new Map<string, CrashPoint>();
  for (const point of points) {
    const known = merged.get(point.name) ?? point;
    merged.set(point.name, {
      ...known,
      passes: Math.max(known.passes, point.passes),
      isOfRecovery: known.isOfRecovery && point.isOfRecovery,
      tried: [...new Set([...known.tried, ...point.tried])],
      hasStoppedAll: known.hasStoppedAll || point.hasStoppedAll,
    });
  }
  return [...merged.values()];
}

export class CrashPointWatch {
  readonly points: Map<string, CrashPoint>;
  /** For each point of this run: when it was first passed, and how often by each host. */
  readonly passes = new Map<string, { readonly firstTick: number; readonly counts: Map<number, number> }>();
  /** Writes to these have no call, and so no point. */
  readonly mappedFiles = new Set<string>();
  /** Whether this run goes on with the points of an earlier one. */
  readonly isContinued: boolean;
  /** The point of the latest crash. */
  lastHit: string | undefined;
  readonly #lastTicks = new Map<CrashPoint, number>();
  readonly #context: Context;
  readonly #nemesis: Nemesis;

  constructor(context: Context, nemesis: Nemesis, known: readonly CrashPoint[] = []) {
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

  /** Returns the points of the crashes that have led to this one, back to one under load. Any crash leads to a plain start. */
  listTriggers({ trigger = '', isOfRecovery }: CrashPoint): readonly CrashPoint[] {
    const earlier = this.points.get(trigger);
    if (earlier) return [earlier, ...(earlier.isOfRecovery ? this.listTriggers(earlier) : [])];
    return isOfRecovery ? [...this.points.values()].sort((a, b) => b.passes - a.passes).slice(0, 1) : [];
  }

  listPassedSince(tick: number): readonly CrashPoint[] {
    return [...this.#lastTicks].flatMap(([point, lastTick]) => (lastTick >= tick ? point : []));
  }

  addPass(host: number, name: string): void {
    if (!this.hasBegun || !this.#context.limits.groups.some(({ hosts }) => hosts.includes(host))) return;
    if (this.points.size >= MAX_LISTED_POINTS && !this.points.has(name)) return;
    const point = this.points.get(name) ?? {
      name,
      passes: 0,
      isOfRecovery: true,
      trigger: this.lastHit,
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
    point.isOfRecovery &&= this.#isRecovering(host);
    this.points.set(name, point);
    this.passes.set(name, passes);
    this.#lastTicks.set(point, this.#context.tick);
  }
}
