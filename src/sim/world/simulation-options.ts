import type { Act } from '../acts/act.ts';
import type { Survey } from '../acts/aimed-fault.ts';

/** How a tool runs a scenario. None of this is part of the scenario, or saved with it. */
export interface SimulationOptions {
  /** Cuts the run short at this tick, counted from its very start, as the ticks of a trace are. */
  readonly stopTick?: number;
  /**
   * Saves the commands for later runs when these ticks begin, counted like `stopTick`. A point that is saved already
   * costs nothing. Only a scenario with a set-up that all seeds share is saved, and only after that set-up.
   */
  readonly snapshotTicks?: ReadonlySet<number>;
  /** Gets the places for aimed faults that the run passes. */
  readonly survey?: Survey;
  /**
   * Asked in each tick before the heal, counted as the scenario counts, for acts to run after the planned ones. A scenario that has
   * them in its plan runs in the same way.
   */
  readonly improvise?: (tick: number, leaders?: LeaderFinder) => readonly Act[];
  /** Whether the tool drives the run, and itself decides on delays and hangs. */
  readonly isDriven?: true;
  /** For a run whose trace and digest nobody reads. Its course is the same. */
  readonly omitsPacketText?: boolean;
  readonly masks?: SecretMasks;
}

export interface LeaderFinder {
  findLeader(deposed?: number): number | undefined;
}

/** For the labels of the rare moments at which faults are aimed, since those are printed and saved. */
export interface SecretMasks {
  maskText(text: string): string;
  maskStart(text: string, length: number): string;
}
