import type { RaceSchedule } from '../plan/race-schedule.ts';
import { subtract, type TableChange } from '../services/traffic/stored-data.ts';
import { type ControlKind, measureNoise, type Noise } from './check/noise.ts';
import { listEffects, type Observation, toResponseTable } from './check/observation.ts';
import type { Player } from './play/player.ts';

/** Returns what moves when a schedule is played as a control, or undefined if that takes another course. */
export function measureSchedule(
  player: Player,
  schedule: RaceSchedule,
  kind: ControlKind,
  isGiven: (text: string) => boolean,
): Noise | undefined {
  const run = player.play(schedule);
  const control = player.control(schedule, kind);
  if (
    control === undefined ||
    run.responses.some((response, actor) => response?.status !== control.responses[actor]?.status)
  )
    return undefined;
  // A poller may have had its turn in only one of the two.
  const [own = [], other = []] = [run, control].map(({ statements }) =>
    statements.flatMap(({ isAwaited, result, tables }) =>
      !isAwaited && (result?.changedCount ?? 0) > 0 ? tables.writes : [],
    ),
  );
  const unsettled = [...subtract(own, other), ...subtract(other, own)];
  const listTables = (one: Observation): readonly TableChange[] => [
    ...listEffects(one).filter(({ name }) => !unsettled.includes(name)),
    ...one.responses.flatMap((response) => (response ? [toResponseTable(response)] : [])),
  ];
  return measureNoise(listTables(run), listTables(control), kind, isGiven);
}
