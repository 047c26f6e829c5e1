/** Selects the generators of a run: that of one row, or a mixture of those that the scenario allows. */

import { must } from '../../../base/lib/assert.ts';
import { MAX_SEED } from '../../../base/lib/random.ts';
import { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { RowRun, Step } from '../../plan/rounds/scripts.ts';
import { type CatalogueEntry, findReplicas, listCatalogue } from '../catalogue.ts';
import { type FaultGenerator, LONG, type Plan } from '../generator.ts';
import { atEachCrashPoint } from '../generators/crash-points.ts';
import { anyFault } from '../generators/random.ts';
import { planRareWork } from '../generators/rare-work.ts';
import { allows, isDestructive } from '../nemesis.ts';

/** What loses writes most often. Each run begins with two of these, and three seeds in a row put each first. */
const LIKELIEST: readonly Step[] = [
  { kind: 'disk', target: 'all', form: 'plain' },
  { kind: 'crash', target: 'all', form: 'plain', loses: 'all' },
  { kind: 'partition', target: 'leader', form: 'plain', failovers: LONG, outlastsFailover: true },
];
const LIKELIEST_PER_RUN = 2;
/** Any 20 consecutive seeds hold so many turns of other faults, and three seeds in a row with the likeliest. */
const MAX_TURNS = 15;

/** Returns why an entry cannot apply to this store. A promise holds even for a store that has written no file so far. */
export function findObstacle(
  { needs = [] }: CatalogueEntry,
  plan: Plan,
  isPromised: boolean,
): string | undefined {
  const { hosts, replicas } = findReplicas(plan);
  const obstacles = {
    peers: plan.limits.servers.length === 1 && 'there is only one host',
    busy: !plan.limits.busy && 'the scenario has busy: false',
    files:
      plan.baseline.writesFiles === false &&
      (!isPromised || needs.includes('busy')) &&
      'no file was written in the baseline',
    replicas:
      (hosts.length === 1 && 'there is only one host') ||
      (replicas.length < 2 && 'the baseline has not shown that several hosts store a key') ||
      (replicas.length === hosts.length && 'every host has a copy'),
  };
  return needs.map((need) => obstacles[need]).find((text) => text !== false);
}

/** The row of an action has no generator. */
export function selectRow({ name, isShort, ...run }: RowRun, plan: Plan): readonly (readonly Step[])[] {
  if (run.rare) return [[planRareWork(run.rare, { ...plan, ...run })]];
  const generator = run.crashPoints
    ? atEachCrashPoint(plan.limits.kinds.includes('kill') ? 'kill' : 'crash')
    : listCatalogue(plan.limits.kinds).find((entry) => entry.name === name)?.generator;
  const steps = generator?.({ ...plan, ...run }) ?? [];
  return steps.filter(({ play }) => !isShort || play !== 'crash-points').map((step) => [step]);
}

/** Returns the steps of each round. Generators are dealt like cards, so that consecutive seeds soon have had them all. */
export function mixRounds(
  count: number,
  seed: number,
  plan: Plan,
  listed: readonly SwarmKind[],
): readonly (readonly Step[])[] {
  const { limits } = plan;
  const likeliest = LIKELIEST.map(
    (step): Step => (allows(limits, step) ? step : { ...step, target: 'leader' }),
  ).filter((step) => allows(limits, step));
  const firstCount = Math.min(LIKELIEST_PER_RUN, likeliest.length);
  // Only services can be observed.
  const deck = limits.runsServices && limits.kinds.length > 0 ? listAllowed(plan) : [];
  const others = listed.filter((kind) => !likeliest.some((step) => step.kind === kind));
  const due = count <= LIKELIEST_PER_RUN && listed.length > 1 ? listDueKinds(others, seed) : [];
  let { kinds } = limits;
  const drawSteps = (index: number): readonly Step[] => {
    const random = plan.random.forPart(`rounds/${index}`);
    if (due.length > 0 && index === Math.min(firstCount, count - 1))
      return due.flatMap((kind) => anyFault({ ...plan, random, limits: { ...limits, kinds: [kind] } }));
    if (index < firstCount)
      return [must(likeliest[((seed % likeliest.length) + index) % likeliest.length], 'a round')];
    const own = { ...plan, random, attempt: random.integer('attempt', { min: 0, max: 1 << 16 }) };
    const left = { ...limits, kinds };
    const generator = deal(deck, Math.abs(seed - 1) * (count - firstCount) + index - firstCount);
    const steps = generator === anyFault ? [] : generator(own);
    // A run must have a fault, and not each generator is sure to have one.
    const isIdle = steps.every(
      ({ kind, form }) => index === 0 && (kind === 'busy' || kind === 'distance' || form === 'lost-reply'),
    );
    if (isIdle || !steps.every((step) => allows(left, step))) return anyFault({ ...own, limits: left });
    const varied = { loses: undefined, outlastsFailover: false, isMixed: true };
    return steps.map((step, place) => ({ ...step, ...varied, ...(place === 0 && { rest: [1, 2] }) }));
  };
  return Array.from({ length: count }, (_, index) => {
    const steps = kinds.length > 0 ? drawSteps(index) : [];
    // A run of services has only one round that damages disks.
    if (limits.runsServices && steps.some(isDestructive))
      kinds = kinds.filter((kind) => !isDestructive({ kind }));
    return steps;
  });
}

/** A cycle of seeds begins with the usual rounds. Its other seeds each get one of these kinds, or two of a very long list. */
function listDueKinds(kinds: readonly SwarmKind[], seed: number): readonly SwarmKind[] {
  const turnCount = Math.min(kinds.length, MAX_TURNS);
  const cycle = LIKELIEST.length + turnCount;
  return kinds.filter((_, index) => LIKELIEST.length + (index % turnCount) === ((seed || cycle) - 1) % cycle);
}

/** Returns the cards of each entry. */
function listAllowed(plan: Plan): readonly (readonly FaultGenerator[])[] {
  const isAllowed = (generator: FaultGenerator): boolean =>
    generator(plan).length > 0 && generator(plan).every((step) => allows(plan.limits, step));
  return listCatalogue(plan.limits.kinds)
    .filter((entry) => findObstacle(entry, plan, true) === undefined)
    .map(({ generator, mixed = [generator] }) => mixed.filter(isAllowed));
}

/** Each entry gets its first card before any gets its second one. */
function deal(deck: readonly (readonly FaultGenerator[])[], position: number): FaultGenerator {
  const size = Math.max(1, deck.flat().length);
  const random = new SwarmRandom(Math.floor(position / size) % MAX_SEED);
  const cards = deck.flatMap((own, index) => [...random.shuffle(`cards/${index}`, own).entries()]);
  return random.shuffle('deck', cards).toSorted(([a], [b]) => a - b)[position % size]?.[1] ?? anyFault;
}
