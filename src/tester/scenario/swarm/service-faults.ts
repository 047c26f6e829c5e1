/** The faults of a swarm of services: few in a run, so that each matters, and of any length. */

import { SWARM_HEAL_TICK } from '../../../scenario/expand/schedule.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import { DEFAULT_SWARM_KINDS, SERVICE_KINDS, type SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { StartupPlan } from '../../../scenario/processes.ts';
import type { PlannedFault } from '../../../scenario/swarm.ts';

/** These would take a client's results with them, or need its disk. */
export const SPARES_CLIENTS: readonly SwarmKind[] = [
  'crash',
  'kill',
  'term',
  'clock',
  'disk',
  'rot',
  'lost',
  'swapped',
  'older',
  'copied',
  'full',
  'eio',
  'skew',
];
/** How much more often than others a kind is drawn. */
const WEIGHTS: Readonly<Partial<Record<SwarmKind, number>>> = {
  connection: 10,
  crash: 5,
  kill: 4,
  term: 2,
  isolate: 2,
  disk: 2,
};
const MIN_TICKS = 10;
/** A flapping partition has acts for each of its rounds. */
const MAX_FLAPPING_TICKS = 600;
const WARM_UP_DIVISOR = 8;
const MAX_HALVINGS = 7;

export interface FaultLimits {
  readonly kinds: readonly SwarmKind[];
  readonly most: number;
  readonly healTick: number;
  readonly startup: StartupPlan | undefined;
}

export function planServiceFaults(limits: FaultLimits, random: SwarmRandom): readonly PlannedFault[] {
  const isDefault = limits.kinds.join() === DEFAULT_SWARM_KINDS.join();
  const kinds = [...limits.kinds, ...(isDefault ? SERVICE_KINDS : [])];
  const pool = kinds.flatMap((kind) => Array.from({ length: WEIGHTS[kind] ?? 1 }, () => kind));
  const length = pool.length === 0 ? 0 : random.integer('faults/count', { min: 1, max: limits.most });
  return Array.from({ length }, (_, index) => {
    const part = random.forPart(`faults/${index}`);
    const kind = part.pick('kind', pool);
    return { kind, ...drawPeriod(kind, limits, part) };
  });
}

function drawPeriod(
  kind: SwarmKind,
  { healTick, startup }: FaultLimits,
  random: SwarmRandom,
): Omit<PlannedFault, 'kind'> {
  const earliest =
    startup?.timeFrom === 'ready' ? 0 : Math.floor(Math.min(healTick, SWARM_HEAL_TICK) / WARM_UP_DIVISOR);
  const room = Math.max(1, healTick - earliest);
  const ticks = drawLength(kind === 'flapping' ? Math.min(room, MAX_FLAPPING_TICKS) : room, random);
  // Nobody knows how long the clients will take, so each order of magnitude gets its share of faults.
  const span = startup?.endsWithClients
    ? Math.min(room - ticks, SWARM_HEAL_TICK) >> random.integer('scale', { min: 0, max: MAX_HALVINGS })
    : room - ticks;
  const at = Math.min(healTick - 1, earliest + drawBelow(span + 1, 'at', random));
  return { at, until: Math.min(healTick, at + ticks) };
}

/** Each doubling is equally likely, but one in four faults is drawn evenly, and so is long. */
function drawLength(maxTicks: number, random: SwarmRandom): number {
  if (random.dice('even').below(4) === 0) return 1 + drawBelow(maxTicks, 'for', random);
  const floors = [MIN_TICKS];
  for (let floor = 2 * MIN_TICKS; floor < maxTicks; floor *= 2) floors.push(floor);
  const floor = random.pick('floor', floors);
  return Math.min(maxTicks, floor + drawBelow(floor, 'for', random));
}

/** The most that `Dice.below` takes. Above it, results are spaced out. */
const MAX_BOUND = 0x20_0000;

function drawBelow(bound: number, name: string, random: SwarmRandom): number {
  const step = Math.ceil(bound / MAX_BOUND);
  return step * random.dice(name).below(Math.floor(bound / step));
}
