/** The faults of rounds, as plain data. `tester/nemesis` has the scripts that they name. */

import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { CrashForm, PointCall } from '../../../sim/trace/crash-form.ts';

export interface Scripts {
  readonly rounds: readonly Round[];
  /** Who sends the requests: additional clients, idle clients of the load, or nobody. */
  readonly senders: 'extra' | 'idle' | 'none';
  readonly row?: RowRun | undefined;
  /** Faults at rare moments, in place of any rounds. */
  readonly aimed?: { readonly tactics: Tactics; readonly from: number; readonly until: number };
}

/** A run of the generator with this name, for a row of `grade`. With `crashPoints`, it only goes on with those. */
export interface RowRun {
  readonly name: string;
  readonly attempt: number;
  /** Leaves out the crash points. */
  readonly isShort?: boolean;
  readonly crashPoints?: readonly CrashPoint[] | undefined;
  /** Whether the scenario ever asks a server to shut down. */
  readonly hasShutdowns?: boolean;
  /** Whether the scenario promises to survive kills. */
  readonly hasKills?: boolean;
  /** Takes the place of the row's generator. `crashPoints` are then the points of this work. */
  readonly rare?: RareWork;
}

/** Work that no load brings about. Without an action, the hosts idle until their timers fire. */
export interface RareWork {
  /** A partition or a pause has no crash points, and only keeps a peer away during the action. */
  readonly kind: 'kill' | 'crash' | 'partition' | 'pause';
  readonly action?: { readonly name: string; readonly host: number } | undefined;
  /** How long the work takes to come, or to end. */
  readonly ticks: number;
}

export interface Fault {
  /** `distance` is no fault: one host is as far from its peers as the swarm allows, and all other links are as short. */
  readonly kind: SwarmKind | 'distance' | 'busy';
  /**
   * By default, the seed draws one. `plain` is the simplest, such as a clean cut. After `forever` the host stays down.
   * With `alone`, a host loses its disk while its peers are cut off. A link that is held delivers its packets late.
   * A stalled disk that is `transient` returns without a power failure.
   */
  readonly form?:
    | 'plain'
    | 'forever'
    | 'alone'
    | 'lost-reply'
    | 'hold-in'
    | 'hold-out'
    | 'transient'
    | undefined;
  /** How much of the unsynced data a power failure loses. By default, the seed decides. */
  readonly loses?: 'all' | 'contents' | 'some' | undefined;
  /** The other ends of the links that a partition affects. By default, all other servers. */
  readonly peers?: readonly number[] | undefined;
}

/** A number names one host. During a run, `one` is the host whose last fault is longest ago. `all-but-leader` needs a script. */
export type Target = 'one' | 'minority' | 'majority' | 'all-but-leader' | 'all' | 'leader' | number;

export interface Step extends Fault {
  readonly target: Target;
  /** Set if it harms more hosts than its target, so that no majority may stay healthy. */
  readonly isWide?: true;
  /** Its length in failover times. By default, the seed draws it. */
  readonly failovers?: number | undefined;
  readonly minTicks?: number;
  /** Whether it lasts 30 s in a store whose baseline has shown no failover. */
  readonly outlastsFailover?: boolean;
  /** Set for a step of a row that mixed rounds have drawn. */
  readonly isMixed?: boolean;
  /** The failover times before it, or several to draw from. By default, the cluster gets time to recover. */
  readonly rest?: number | readonly number[];
  /** Its rest then counts from the beginning of the previous step, and not from its end. */
  readonly overlaps?: true;
  /** Makes the machine busy, with so many bursts: during a step of the kind `busy`, or before any other. */
  readonly bursts?: number;
  /** The load of the whole run is then light. */
  readonly isSlow?: true;
  /** This script injects the fault during the run, and must have ended it by `round.until`. It begins when the previous script has ended. */
  readonly play?:
    | 'outage'
    | 'sudden-outage'
    | 'after-deletion'
    | 'in-turn'
    | 'new-leaders'
    | 'short-write'
    | 'crash-points'
    | 'rare-work';
  /** Sends requests around a fault that has no such script. */
  readonly requests?: 'fill-logs' | 'write-at-replicas';
}

export interface Round extends Step {
  readonly at: number;
  readonly until: number;
}

export interface CrashPoint extends PointCall {
  /** How often one host has passed it in one run, at most. */
  passes: number;
  /** Whether only hosts that were recovering from a fault have passed it. */
  isOfRecovery: boolean;
  /** Whether a shutdown has shown it, and no host has passed it under load. */
  isOfShutdown: boolean;
  /** The crash whose recovery has first passed it. */
  readonly trigger?: { readonly name: string; readonly form: CrashForm } | undefined;
  /** This includes the forms that were skipped, because they would leave the same disk as another. */
  tried: readonly CrashForm[];
  /** This includes the crashes that were repeated. */
  crashCount: number;
  /** Whether all hosts that pass it have once been stopped there together. */
  hasStoppedAll: boolean;
  /** Only for a point of rare work: how long after the start of the action or of the server it has come. */
  waitTicks?: number;
  /** How often that work has not led to it. */
  missCount?: number;
}

export type FaultEffect = 'crash' | 'kill' | 'pause' | 'isolate' | 'cut' | 'hold-out' | 'hold-in';

/** How one run behaves. Each run has only a few habits, so that it repeats them (Groce et al., Swarm Testing, 2012). */
export interface Tactics {
  /** The labels or situations of the moments that it answers. Without any, it answers all. */
  readonly aims: readonly string[];
  readonly effects: readonly FaultEffect[];
  /** What briefly hits the other hosts at the same time. */
  readonly sideEffect: FaultEffect;
  /** In percent: how often it answers such a moment, ends each earlier fault then, and hits each other host. */
  readonly answerPercent: number;
  readonly endPercent: number;
  readonly sidePercent: number;
  /** In percent of the failover time: how long it waits for a moment, before it starts a fault without one. */
  readonly waitPercent: number;
  /** In percent: how often a host gets a read at a rare moment, and how often a write. */
  readonly reads: number;
  readonly writes: number;
  /** Whether it also starts bursts, stalls and holds at rare moments, if the scenario allows them. */
  readonly isBusy?: boolean;
}
