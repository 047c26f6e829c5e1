/** Gives each step its time, and turns those without a script into entries. Lengths are multiples of the failover time. */

import { findRefusal } from '../../../scenario/check/fault-refusals.ts';
import type { DrawnEntry } from '../../../scenario/faults/draw/fault-generator.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { FaultEntry } from '../../../scenario/faults/entry-types.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../../../scenario/faults/expansion/expansion.ts';
import { RECOVERY_FAILOVERS } from '../../plan/rounds/limits.ts';
import type { Round, Step } from '../../plan/rounds/scripts.ts';
import { BRIEF } from '../generator.ts';
import { drawVictims, needsRest } from '../nemesis.ts';
import type { DrawnAction, RoundContext, SerialActions } from './actions.ts';
import { drawQuickActions, drawSerialActions, placeActions, toActionEntries } from './actions.ts';
import { createLongDelay, drawBusyFault, drawBusySpell } from './busy.ts';
import { drawEntries, ENTRIES_PER_ROUND, numberEntries } from './forms.ts';

interface Timing {
  readonly startTick: number;
  /** How long a host must be away until another has certainly taken over, if the baseline has seen none do so. */
  readonly takeoverTicks: number;
  /** The time between two requests of a client. */
  readonly intervalTicks: number;
}

/** A fault comes at most this long after the clients have sent requests, so that it often meets some in flight. */
const MAX_OFFSET_TICKS = 30;
/** In rounds: the numbers of the busy machine follow those of the first steps and the actions, and precede those of later steps. */
const [BUSY_BLOCK, LATER_BLOCK] = [500, 600];
const toActNumber = (block: number): number =>
  FIRST_SWARM_ACT_NUMBER + block * ENTRIES_PER_ROUND * NUMBERS_PER_ENTRY;

export class Schedule {
  readonly rounds: Round[] = [];
  /** When the last round ends. */
  lastTick: number;
  readonly #context: RoundContext & Timing;
  readonly #faults: FaultEntry[] = [];
  readonly #actions: DrawnAction[] = [];
  readonly #busy: DrawnEntry[] = [];

  constructor(
    selected: readonly (readonly Step[])[],
    count: number,
    seed: number,
    context: RoundContext & Timing,
  ) {
    [this.#context, this.lastTick] = [context, context.startTick];
    const { kinds, keepsMajority, actions, failoverTicks } = context.cluster;
    // A stopped host and a fault together could cost the majority, so such actions then get rounds of their own.
    const isCalm = kinds.length === 0 || keepsMajority;
    const serials = drawSerialActions({ count, shortCount: isCalm ? 0 : count - 1, seed }, context);
    for (const [index, steps] of selected.entries())
      for (const [place, step] of steps.entries()) {
        const [from, block] = [this.lastTick, place === 0 ? index : LATER_BLOCK + this.rounds.length];
        const random = context.random.forPart(`rounds/${block}`);
        const round = this.#add(
          this.#place(step, isCalm || place > 0 ? undefined : serials[index], random),
          block,
          random,
        );
        if (place === 0)
          this.#actions.push(...drawQuickActions(seed + index, { ...round, from }, { ...context, random }));
      }
    const maxCalmRounds = kinds.length === 0 && actions.length > 0 ? count : 2 * actions.length;
    for (let index = 0; isCalm && index < Math.min(count, maxCalmRounds); index += 1) {
      const [from, random] = [this.lastTick, context.random.forPart(`actions/${index}`)];
      const at = from + (index === 0 && this.rounds.length > 0 ? RECOVERY_FAILOVERS : 1) * failoverTicks;
      const until = at + (serials[index]?.ticks ?? failoverTicks);
      this.#actions.push(
        ...placeActions(serials[index], at),
        ...drawQuickActions(seed + index, { from, at, until }, { ...context, random }),
      );
      this.#addBusy({ at, until }, random);
      this.lastTick = until;
    }
  }

  get entries(): readonly FaultEntry[] {
    return [
      ...this.#faults,
      ...toActionEntries(this.#actions),
      ...numberEntries(this.#busy, toActNumber(BUSY_BLOCK)),
    ];
  }

  #place(step: Step, serial: SerialActions | undefined, random: SwarmRandom): Round {
    const { startTick, intervalTicks, takeoverTicks, cluster } = this.#context;
    const drawTicks = (name: string, factors: number | readonly number[]): number => {
      const percent = random.integer(`${name}/percent`, { min: 80, max: 120 });
      return Math.ceil((cluster.failoverTicks * random.pick(name, [factors].flat()) * percent) / 100);
    };
    const previous = this.rounds.at(-1);
    const mustRest = serial !== undefined || needsRest(cluster, previous ?? step, step);
    const usualRest = previous ? RECOVERY_FAILOVERS : 1;
    const rest =
      typeof step.rest === 'number' && !previous
        ? Math.max(1, step.rest)
        : (!mustRest && step.rest) || usualRest;
    // A script may begin its fault a little early.
    const minRest =
      previous && mustRest && step.play ? Math.ceil((usualRest + 0.5) * cluster.failoverTicks) : 0;
    const from = previous && step.overlaps && !mustRest ? previous.at : this.lastTick;
    const restedTick = from + Math.max(minRest, drawTicks('rest', rest));
    this.#actions.push(...placeActions(serial, restedTick));
    // The fault comes while that action is at work.
    const earliest = restedTick + (serial ? random.integer('action/lead', { min: 1, max: serial.ticks }) : 0);
    const requestTick = startTick + Math.ceil((earliest - startTick) / intervalTicks) * intervalTicks;
    // A disk stalls while it is idle: a sync that is caught midway would hold up the next writes.
    const at =
      requestTick + (step.kind === 'disk' ? 0 : random.integer('offset', { min: 0, max: MAX_OFFSET_TICKS }));
    const length = Math.max(
      step.failovers
        ? Math.ceil(step.failovers * cluster.failoverTicks)
        : drawTicks('length', step.form ? BRIEF : [0.1, 1, 2, 2]),
      step.minTicks ?? 0,
      // A generator names a host if any may lead.
      step.outlastsFailover && (!previous || typeof step.target === 'number') ? takeoverTicks : 0,
      // Some writes must meet the disk or the clock.
      ['disk', 'full', 'eio', 'skew'].includes(step.kind) ? (step.play ? 2 : 4) * intervalTicks : 0,
    );
    return { ...step, at, until: at + length };
  }

  #add(placed: Round, block: number, random: SwarmRandom): Round {
    const { cluster, file, isRow } = this.#context;
    const { kind, target, at, bursts, play } = placed;
    // After a long delay another host may lead, and would be a second victim.
    const mayDelay =
      cluster.busy &&
      !isRow &&
      !placed.failovers &&
      target !== 'leader' &&
      (kind === 'pause' || kind === 'partition');
    const delayTicks = mayDelay && random.dice('busy/long').below(3) === 0 ? 2 * cluster.failoverTicks : 0;
    const round = { ...placed, until: placed.until + delayTicks };
    const fault = {
      ...round,
      ...drawVictims(target, cluster, random),
      at: at + delayTicks,
      number: toActNumber(block),
    };
    const delays = delayTicks > 0 ? [createLongDelay(round, delayTicks, fault.hosts)] : [];
    const entries = numberEntries(
      play ? [] : [...delays, ...drawEntries(fault, cluster, random)],
      fault.number,
    );
    if (entries.every((entry) => findRefusal(file, entry) === undefined)) this.#faults.push(...entries);
    if (bursts && cluster.busy) {
      const period =
        kind === 'busy' ? round : { at: this.lastTick + (cluster.failoverTicks >> 1), until: at };
      this.#busy.push(...drawBusySpell(period, bursts, cluster.busy, random));
    }
    // A long delay must not be ended by the short ones.
    else if (!placed.overlaps && !placed.isSlow)
      this.#addBusy(delayTicks > 0 ? { at: at - 1, until: at - 1 } : round, random);
    this.rounds.push(round);
    this.lastTick = Math.max(this.lastTick, round.until);
    return round;
  }

  #addBusy(round: Pick<Round, 'at' | 'until'>, random: SwarmRandom): void {
    const { cluster, isRow } = this.#context;
    // Hosts that the last round has restarted get time to start.
    const from = this.lastTick + Math.ceil((round.at - this.lastTick) / 3);
    if (cluster.busy && !isRow && from < round.until)
      this.#busy.push(...drawBusyFault(from, round, cluster.busy, random));
  }
}
