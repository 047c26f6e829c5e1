import { RELEASED_VERSION } from '../../../cli/build-released.ts';
import type { Target } from '../targets.ts';
import type { TaskCost } from './growth.ts';
import type { LoadFigures } from './loads.ts';
import { FEW_KEYS, OURS } from './plan.ts';
import type { ScaleResults } from './scale.ts';
import type { Start } from './starts.ts';

const GC_MS = 60;
/** A task grows faster than its keys if each key costs more than this many times as much. Larger tables miss the processor's caches. */
const MAX_GROWTH_PER_KEY = 1.5;

export function listScaleTargets(results: ScaleResults): readonly Target[] {
  return [
    ...listRatioTargets(results.loads),
    ...listHealthTargets('in turns', results.loads),
    ...listHealthTargets('lasting', results.lastingLoads),
    ...listStartTargets(results.starts),
    ...listGrowthTargets(results.tasks),
    ...results.largestLoads.map(({ name, failures }) => ({
      what: `${name}: failed`,
      value: failures,
      max: 0,
    })),
    ...results.pollings
      .filter(({ build }) => build === OURS)
      .flatMap(({ name, behind, without }) => [
        { what: `${name}: cpu, of none`, value: behind.cpuMs / without.cpuMs, max: 3 },
        { what: `${name}: requests`, value: behind.requests, max: 1 },
      ]),
  ];
}

function findSizes(
  loads: readonly LoadFigures[],
  name: string,
): Record<'few' | 'many', LoadFigures | undefined> {
  const rows = loads.filter(({ build }) => build === name);
  return {
    few: rows.find(({ keyCount }) => keyCount === FEW_KEYS),
    many: rows.find(({ keyCount }) => keyCount !== FEW_KEYS),
  };
}

function listRatioTargets(loads: readonly LoadFigures[]): readonly Target[] {
  const { few, many } = findSizes(loads, OURS);
  const released = findSizes(loads, RELEASED_VERSION).few;
  if (few === undefined || many === undefined || released === undefined) return [];
  return (['put', 'get'] as const).flatMap((verb) => [
    {
      what: `${many.name}: ${verb} cpu, of ${FEW_KEYS} keys`,
      value: many[verb].cpuMicros / few[verb].cpuMicros,
      max: 1.15,
    },
    {
      what: `${many.name}: ${verb} p99, of ${FEW_KEYS} keys`,
      value: many[verb].p99 / few[verb].p99,
      max: 1.5,
    },
    {
      what: `${few.name}: ${verb} cpu, of ${RELEASED_VERSION}`,
      value: few[verb].cpuMicros / released[verb].cpuMicros,
      max: 1.05,
    },
  ]);
}

function listHealthTargets(label: string, loads: readonly LoadFigures[]): readonly Target[] {
  const { few, many } = findSizes(loads, OURS);
  if (few === undefined || many === undefined) return [];
  const name = `${many.name}, ${label}`;
  return [
    { what: `${name}: failed requests`, value: many.failures, max: 0 },
    { what: `${name}: suspicions`, value: many.suspicions, max: 0 },
    {
      what: `${name}: longest gc, ms`,
      value: many.longestGcMs,
      max: Math.max(GC_MS, Math.floor(2 * few.longestGcMs)),
    },
  ];
}

function listStartTargets(starts: readonly Start[]): readonly Target[] {
  const [ours, released] = [OURS, RELEASED_VERSION].map((name) => starts.find(({ build }) => build === name));
  if (ours === undefined || released === undefined) return [];
  return [
    {
      what: `${ours.name}: memory per key, of ${RELEASED_VERSION}`,
      value: ours.bytesPerKey / released.bytesPerKey,
      max: 0.6,
    },
    {
      what: `${ours.name}: cpu of a start, of ${RELEASED_VERSION}`,
      value: ours.cpuSeconds / released.cpuSeconds,
      max: 0.5,
    },
  ];
}

/** Compares each task with the same one at the size before. */
function listGrowthTargets(tasks: readonly TaskCost[]): readonly Target[] {
  const getCpuPerKey = ({ cpuSeconds, keyCount }: TaskCost) => cpuSeconds / keyCount;
  return tasks.flatMap((row) => {
    const smaller = tasks.findLast(({ task, keyCount }) => task === row.task && keyCount < row.keyCount);
    if (smaller === undefined) return [];
    const value = getCpuPerKey(row) / getCpuPerKey(smaller);
    return [{ what: `${row.name}: cpu per key, of ${smaller.keyCount}`, value, max: MAX_GROWTH_PER_KEY }];
  });
}
