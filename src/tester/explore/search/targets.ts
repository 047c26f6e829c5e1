/** Reduces the points of a run to those that differ, and finds the timeouts of its programs. */
import { MASK } from '../../../base/os/masker.ts';
import { maskText } from '../../../base/os/secrets.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { type Aim, type FaultPoint, matchesAim, type Survey } from '../../../sim/acts/aimed-fault.ts';

/** A point, with an aim that hits it. */
export interface Target {
  /** The same for points that are alike, in any run. */
  readonly likeness: string;
  readonly aim: Aim;
  readonly tick: number;
  readonly isRoutine: boolean;
  /** Whether it stands for the later points of its likeness. */
  readonly isRepeat: boolean;
}

/** An aim keeps this much of a name. */
const MAX_NAME_LENGTH = 60;
/** What these do depends on what came before. */
const DEPENDS_ON_CONTEXT = /^(?:commit|exec|rollback)\b/i;
const MIN_TIMEOUT_MS = 50;
const MAX_TIMEOUT_MS = 125_000;
/** Of delays that are closer than this factor, the longest stands for all. */
const TIMEOUT_STEP = 1.5;
/** A command only shows how long it sleeps until its next timer, so its timeouts are guessed. */
const USUAL_TIMEOUTS_MS = [1000, 5000, 30_000];

/** Returns the first and the last point of each likeness among those from `fromIndex` up to `toIndex`. */
export function listTargets(
  { hosts }: Scenario,
  points: readonly FaultPoint[],
  fromIndex = 0,
  toIndex = points.length,
): readonly Target[] {
  const getService = (host = 0): string => hosts[host - 1]?.process?.service ?? '';
  const indexesByLikeness = new Map<string, { readonly first: number; last: number }>();
  const lastRequests = new Map<number | undefined, string>();
  for (const [index, { kind, name, client, server, variant, isRoutine }] of points
    .slice(0, toIndex)
    .entries()) {
    const needsContext = kind === 'sync' || kind === 'rename' || DEPENDS_ON_CONTEXT.test(name);
    if (kind === 'request' && !needsContext && !isRoutine) lastRequests.set(server, name);
    if (index < fromIndex) continue;
    const context = needsContext ? lastRequests.get(server) : '';
    const likeness = JSON.stringify([kind, getService(client), getService(server), name, variant, context]);
    indexesByLikeness.getOrInsert(likeness, { first: index, last: index }).last = index;
  }
  return [...indexesByLikeness].flatMap(([likeness, { first, last }]) =>
    [...new Set([first, last])].flatMap((index) => {
      const point = points[index];
      if (point === undefined) return [];
      const { kind, client, server, tick, isRoutine = false } = point;
      const name = cutBeforeSecret(point.name).slice(0, MAX_NAME_LENGTH).trimEnd();
      const filter = {
        kind,
        ...(name !== '' && name !== 'bytes' && { name }),
        ...(client && { client }),
        ...(server && { server }),
      };
      const nth = points.slice(0, index + 1).filter((other) => matchesAim(filter, other)).length;
      return [{ likeness, aim: { ...filter, nth }, tick, isRoutine, isRepeat: index !== first }];
    }),
  );
}

/** An aim is saved in a scenario, and matches by the start of a name. */
function cutBeforeSecret(name: string): string {
  const masked = maskText(name);
  return masked === name ? name : masked.slice(0, masked.indexOf(MASK));
}

/** Returns the timeouts of each host in ascending order, by host number. Ready-made servers have none that matter. */
export function listTimeouts({ hosts }: Scenario, { delaysByHost }: Survey): readonly (readonly number[])[] {
  const timeouts = hosts.map(({ number, process }) => {
    if (process?.use !== undefined && process.use !== 'workload') return [];
    const delays = [...(delaysByHost.get(number) ?? [])];
    return mergeTimeouts(
      process?.command === undefined ? delays : [...USUAL_TIMEOUTS_MS, Math.max(0, ...delays)],
    );
  });
  return [[], ...timeouts];
}

export function mergeTimeouts(delays: readonly number[]): readonly number[] {
  const kept: number[] = [];
  for (const delay of delays.toSorted((a, b) => b - a))
    if (
      delay >= MIN_TIMEOUT_MS &&
      delay <= MAX_TIMEOUT_MS &&
      delay * TIMEOUT_STEP < (kept.at(-1) ?? Infinity)
    )
      kept.push(delay);
  return kept.reverse();
}
