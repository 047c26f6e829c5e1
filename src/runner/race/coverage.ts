/** What a search has covered, and what it knows of the application when its trials begin. */
import { listMasked, mergeNoise } from '../../check/races/noise.ts';
import type { KnownRequest } from './operations.ts';
import type { Survey } from './play/survey.ts';
import type { RaceDropReason } from './strategies/strategy.ts';
import type { Knowledge, TrialResult } from './trial.ts';

export interface RaceCoverage {
  /** Requests are one operation if they have the same name, and statements of the same shapes. */
  readonly operations: readonly { readonly name: string; readonly isWriter: boolean }[];
  readonly trials: { readonly planned: number; readonly done: number };
  /** Of the trials that are done. The rest of those planned would have waited for the same lock as an earlier one. */
  readonly schedules: { readonly planned: number; readonly run: number };
  /** How many trials were not made, for each reason. */
  readonly dropped: Readonly<Partial<Record<RaceDropReason, number>>>;
  /** The tables and routes of outside services that requests write to. All other data is compared too. */
  readonly compared: readonly string[];
  /** The places of generated values. */
  readonly masked: readonly string[];
  readonly ignored: readonly { readonly name: string; readonly reason: 'restless' | 'log' | 'accepted' }[];
}

export const NO_COVERAGE: RaceCoverage = {
  operations: [],
  trials: { planned: 0, done: 0 },
  schedules: { planned: 0, run: 0 },
  dropped: {},
  compared: [],
  masked: [],
  ignored: [],
};

/** @param accepted the lines of the file of accepted keys */
export function learn(
  survey: Survey,
  requests: readonly KnownRequest[],
  accepted: ReadonlySet<string>,
): { readonly knowledge: Knowledge; readonly coverage: RaceCoverage } {
  const collect = (list: (request: KnownRequest) => readonly string[]): readonly string[] => [
    ...new Set(requests.flatMap(list)),
  ];
  const mayReadAll = requests.some(({ hasHiddenReads }) => hasHiddenReads);
  const readTables = collect(({ tables, logs }) => [
    ...tables.reads,
    ...(mayReadAll ? [...tables.writes, ...logs] : []),
  ]);
  const ignored: RaceCoverage['ignored'] = [
    ...survey.restless.map((name) => ({ name, reason: 'restless' }) as const),
    ...collect(({ logs }) => logs).flatMap((name) =>
      readTables.includes(name) ? [] : [{ name, reason: 'log' } as const],
    ),
    ...[...accepted]
      .flatMap((line) => /^ignore\s+(.+)/.exec(line)?.[1] ?? [])
      .map((name) => ({ name, reason: 'accepted' }) as const),
  ];
  // What only some operations append to may be their real effect too, such as payments that are captured or declined.
  const writers = requests.filter(({ isWriter }) => isWriter);
  const isGeneral = (log: string): boolean =>
    new Set(writers.map(({ name }) => name)).size > 2 &&
    writers.every(({ tables }) => tables.writes.includes(log));
  const knowledge = {
    noise: mergeNoise(requests.map(({ noise }) => noise)),
    ignored: ignored.flatMap(({ name, reason }) => (reason !== 'log' || isGeneral(name) ? [name] : [])),
    logs: ignored.flatMap(({ name, reason }) => (reason === 'log' ? [name] : [])),
    readTables,
    names: survey.requests.map(
      ({ route }, position) => requests.find(({ index }) => index === position)?.name ?? route,
    ),
  };
  const operations = new Map(
    requests.map(({ operation, name, isWriter }) => [operation, { name, isWriter }]),
  );
  const compared = collect(({ tables }) => tables.writes).filter((name) => !knowledge.ignored.includes(name));
  return {
    knowledge,
    coverage: {
      ...NO_COVERAGE,
      operations: [...operations.values()],
      compared,
      masked: listMasked(knowledge.noise),
      ignored,
    },
  };
}

export function addPlanned(
  coverage: RaceCoverage,
  count: number,
  reasons: readonly RaceDropReason[] = [],
): RaceCoverage {
  const dropped = { ...coverage.dropped };
  for (const reason of reasons) dropped[reason] = (dropped[reason] ?? 0) + 1;
  return { ...coverage, dropped, trials: { ...coverage.trials, planned: coverage.trials.planned + count } };
}

export function addTrial(
  coverage: RaceCoverage,
  { scheduleCount, needlessCount = 0, droppedFor, masked, logs, isTried }: TrialResult,
): RaceCoverage {
  const newLogs = logs.filter((log) => coverage.ignored.every(({ name }) => name !== log));
  // One that has turned out to be pointless is no longer planned.
  const { trials, schedules, ...rest } = addPlanned(coverage, isTried ? 0 : -1, droppedFor && [droppedFor]);
  return {
    ...rest,
    trials: { ...trials, done: trials.done + Number(isTried) },
    schedules: {
      planned: schedules.planned + scheduleCount + needlessCount,
      run: schedules.run + scheduleCount,
    },
    masked: [...new Set([...coverage.masked, ...masked])],
    ignored: [...coverage.ignored, ...newLogs.map((name) => ({ name, reason: 'log' }) as const)],
  };
}
