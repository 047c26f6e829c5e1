import type { SwarmKind } from '../swarm/kinds.ts';

/** A number names one host. */
export type RoundTarget = 'one' | 'minority' | 'majority' | 'all' | 'leader' | number;

export interface Round {
  /** `distance` is no fault: one host is as far from its peers as the swarm allows, and all other links are as short. */
  readonly kind: SwarmKind | 'distance' | 'busy';
  readonly target: RoundTarget;
  /** Whether it takes its simplest and harshest form: a clean cut, or the loss of all unsynced data. */
  readonly isPlain: boolean;
  /** For `crash`: the host does not come back. */
  readonly isForever?: boolean;
  /** For `pause` and `partition`: it begins with a stall or a hold of its victims, for so long. */
  readonly delayTicks?: number;
  /** Such a round has no entries. `runner/search/grade/traps.ts` plays it while the run goes on. A `sequel` follows the previous one at once. */
  readonly trap?: 'hit' | 'sequel' | 'chase' | 'stagger' | 'ambush' | 'brim';
  /** For `lost`: the host's peers are cut off one after the other, and only the first is back when it starts again. */
  readonly isAlone?: boolean;
  readonly at: number;
  readonly until: number;
  /** The act number of its first entry. */
  readonly number: number;
}

/** A round whose kind and victims the seed does not choose. */
export interface PlannedRound extends Pick<Round, 'kind' | 'target' | 'isForever' | 'trap' | 'isAlone'> {
  /** Its length in failover times, which also makes it plain. By default, the seed chooses its length and its form. */
  readonly failovers?: number;
  /** The failover times before it, unless a majority must stay healthy. By default, the cluster gets time to recover. */
  readonly rest?: number;
  /** Makes the machine busy, with so many bursts: during a round of the kind `busy`, or before any other. */
  readonly bursts?: number;
}
