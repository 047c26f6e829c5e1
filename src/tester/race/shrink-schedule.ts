/** Makes the schedule of a finding smaller, one change at a time, for as long as it has the same cause. */
import type { RaceSchedule } from '../plan/race-schedule.ts';
import { hasFairSteps } from './fair-schedule.ts';
import type { RaceFinding } from './finding.ts';

interface Failing {
  readonly finding: RaceFinding;
  readonly schedule: RaceSchedule;
}

export interface ShrunkSchedule extends Failing {
  /** The number of schedules that were tried. */
  readonly runs: number;
  readonly isMinimal: boolean;
}

export async function shrinkSchedule(
  original: Failing,
  judge: (schedule: RaceSchedule) => Promise<RaceFinding | undefined>,
  shouldStop: (runs: number) => boolean,
): Promise<ShrunkSchedule> {
  let best = original;
  let candidates = listSmaller(best.schedule);
  let runs = 0;
  for (let schedule = candidates.shift(); schedule !== undefined; schedule = candidates.shift()) {
    if (shouldStop(runs)) return { ...best, runs, isMinimal: false };
    runs += 1;
    const finding = await judge(schedule);
    if (finding === undefined || !hasSameCause(finding, original.finding)) continue;
    best = { finding, schedule };
    candidates = listSmaller(schedule);
  }
  return { ...best, runs, isMinimal: true };
}

/** A request that lacks the earlier ones may fail in another way under the same key, as by an uncaught error. */
function hasSameCause(a: RaceFinding, b: RaceFinding): boolean {
  const hasWrongData = ({ differences }: RaceFinding): boolean => differences.length > 0;
  const isAnswered = ({ outcomes }: RaceFinding): boolean =>
    outcomes.slice(1).every(({ statuses }) => !statuses.includes(null));
  return a.key === b.key && hasWrongData(a) === hasWrongData(b) && isAnswered(a) === isAnswered(b);
}

/** Other start states come last, since each costs a snapshot and its own serial runs. */
function listSmaller(schedule: RaceSchedule): RaceSchedule[] {
  const { from, actors, steps } = schedule;
  const { copiedHost, ...onOneHost } = from;
  const { repeats = 0, ...unrepeated } = from;
  const last = actors.length - 1;
  const changes: readonly Partial<RaceSchedule>[] = [
    ...(last > 0
      ? [
          {
            actors: actors.slice(0, last),
            steps: steps.filter((step) => !('start' in step && step.start === last)),
          },
        ]
      : []),
    ...actors.flatMap(({ field, ...actor }, index) =>
      field === undefined ? [] : [{ actors: actors.with(index, actor) }],
    ),
    ...(copiedHost === undefined ? [] : [{ from: onOneHost }]),
    ...actors.flatMap(({ elsewhere, ...actor }, index) =>
      elsewhere ? [{ actors: actors.with(index, actor) }] : [],
    ),
    // Without its wait, a hold would leave the order of the statements to chance.
    ...steps.flatMap((step, index) => ('wait' in step ? [] : [{ steps: steps.toSpliced(index, 1) }])),
    ...Array.from({ length: from.before }, (_, before) => ({ from: { ...unrepeated, before } })),
    ...Array.from({ length: repeats }, (_, count) => ({
      from: count === 0 ? unrepeated : { ...from, repeats: count },
    })),
  ];
  return changes.map((change) => ({ ...schedule, ...change })).filter(hasFairSteps);
}
