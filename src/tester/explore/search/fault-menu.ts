/** Which faults are tried at a point, the most promising first. */
import type { AimedFault, Effect, Position } from '../../../sim/acts/aimed-fault.ts';
import { mergeTimeouts, type Target } from './targets.ts';

/** What the run without faults has shown. */
export interface Terrain {
  /** By host number. */
  readonly timeouts: readonly (readonly number[])[];
  /** The hosts that may be killed. A client would take its results with it. */
  readonly killable: readonly number[];
  /** The tick by which long faults must be over, if the run has a fixed end. */
  readonly healTick: number | undefined;
  /** Who has set a `heal` at that tick, which also rules out short faults from then on. */
  readonly healedBy: 'scenario' | 'swarm' | undefined;
}

/** Long enough for others to overtake, and for a restart to be noticed. */
const SHORT_MS = 40;
/** An outage that outlasts a row of retries. */
const LONG_MS = 65_000;
/** How many faults of the menu a repeat of a point gets. */
const FAULTS_OF_REPEAT = 2;

export function isAfterHeal({ tick }: Target, { healTick = Infinity, healedBy }: Terrain): boolean {
  return healedBy !== undefined && tick >= healTick;
}

export function listFaults(target: Target, terrain: Terrain): readonly AimedFault[] {
  const { aim, tick, isRepeat } = target;
  const { killable, healTick = Infinity } = terrain;
  if (isAfterHeal(target, terrain)) return [];
  const { client = 0, server = 0 } = aim;
  const room = Math.max(SHORT_MS, healTick - tick);
  const timeouts = mergeTimeouts([client, server].flatMap((host) => terrain.timeouts[host] ?? []));
  // A timer may have been set a little after the point.
  const over = timeouts.map((ms) => Math.ceil(1.1 * ms) + SHORT_MS).filter((ms) => ms <= room);
  const long = Math.max(Math.min(LONG_MS, room), ...over);
  const once = (effect: Effect, position: Position = 'instead'): readonly AimedFault[] => [
    { aim, effect, position },
  ];
  const lasting = (effect: Effect, lengths: readonly number[], position: Position = 'instead') =>
    lengths.map((forTicks): AimedFault => ({ aim, effect, position, forTicks }));
  const onHost = (effect: Effect, host: number, lengths: readonly number[], position?: Position) =>
    effect === 'pause' || killable.includes(host)
      ? lasting(effect, lengths, position).map((fault) => (host === server ? fault : { ...fault, host }))
      : [];
  const menus = {
    reply: () => [
      once('reset'),
      once('close', 'inside'),
      onHost('kill', server, [long]),
      once('close', 'after'),
      lasting('hold', [SHORT_MS, ...over]),
      once('close'),
      onHost('kill', client, [SHORT_MS]),
      lasting('reset', [long, ...over]),
      once('reset', 'inside'),
      onHost('kill', server, [SHORT_MS]),
      onHost('pause', client, over, 'after'),
      lasting('drop', [long]),
    ],
    request: () => [
      once('reset'),
      once('reset', 'before'),
      lasting('hold', [SHORT_MS, ...over]),
      onHost('term', server, [Math.min(long, LONG_MS)], 'after'),
      once('close', 'inside'),
      onHost('crash', server, [SHORT_MS], 'after'),
    ],
    connect: () => [once('reset'), lasting('reset', [long]), lasting('hold', over)],
    lookup: () => [once('fail'), lasting('fail', [long])],
    sync: () => [
      onHost('crash', server, [SHORT_MS], 'after'),
      onHost('crash', server, [SHORT_MS]),
      onHost('kill', server, [SHORT_MS]),
    ],
    rename: () => [onHost('crash', server, [SHORT_MS]), onHost('kill', server, [SHORT_MS])],
  };
  const distinct = new Map(
    menus[aim.kind]()
      .flat()
      .map((fault) => [JSON.stringify(fault), fault]),
  );
  return [...distinct.values()].slice(0, isRepeat ? FAULTS_OF_REPEAT : undefined);
}

/** Orders the faults of all targets so that a short search gets both many points and many kinds of faults. */
export function interleave<T>(lists: readonly (readonly T[])[]): readonly T[] {
  return lists
    .flatMap((list, listIndex) => list.map((item, index) => ({ item, order: (listIndex + 1) * (index + 1) })))
    .sort((a, b) => a.order - b.order)
    .map(({ item }) => item);
}
