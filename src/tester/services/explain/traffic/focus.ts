import type { FailureMark, Lane, Moment, RunTraffic, TrafficFocus } from './run-traffic.ts';

/** Without a clash, at most this many lanes are shown. */
const MAX_LANES = 4;
/** A lane without a request may last for the whole run. Only this many of its last exchanges count. */
const MAX_EXCHANGES = 8;

/** Chooses the lanes and the time that matter to a failure. Returns undefined if no traffic precedes it. */
export function findFocus(traffic: RunTraffic, failure: FailureMark): TrafficFocus | undefined {
  const { clash, exchanges } = traffic;
  const lanes = clash?.lanes.flatMap((id) => traffic.lanes[id] ?? []) ?? chooseLanes(traffic, failure);
  const findStart = (lane: Lane): Moment => {
    if (lane.request !== undefined) return lane.from;
    const own = lane.exchanges
      .flatMap((id) => exchanges[id] ?? [])
      .filter(({ sent }) => sent.order < failure.at.order);
    const first = own.find(({ id }) => clash?.exchanges.includes(id)) ?? own.at(-MAX_EXCHANGES) ?? own[0];
    const begin = first?.transaction && own.find(({ transaction }) => transaction === first.transaction);
    return (begin || first)?.sent ?? lane.from;
  };
  const [from] = lanes.map(findStart).sort((a, b) => a.order - b.order);
  return from && { lanes: lanes.map(({ id }) => id), from, to: failure.at };
}

/** Takes the latest lane in which the failing host had a part, other requests to its server, and the latest others. */
function chooseLanes({ lanes, exchanges }: RunTraffic, { at, host }: FailureMark): readonly Lane[] {
  const getRequest = (lane: Lane) => exchanges[lane.request ?? -1];
  const begun = lanes
    .filter((lane) => (getRequest(lane)?.arrived ?? lane.from).order < at.order)
    .sort((a, b) => Math.min(a.to.order, at.order) - Math.min(b.to.order, at.order));
  const hasRequests = begun.some(({ request }) => request !== undefined);
  const own = begun.filter(
    (lane) => host === undefined || lane.host === host || getRequest(lane)?.client === host,
  );
  const last = own.at(-1) ?? begun.at(-1);
  if (last === undefined) return [];
  const [firstRequest] = begun.filter(({ request }) => request !== undefined).sort((a, b) => a.id - b.id);
  const isStartUp = (lane: Lane) => hasRequests && lane.to.order < (firstRequest?.from.order ?? 0);
  const others = begun.filter((lane) => lane !== last && !isStartUp(lane));
  const concurrent = others.filter((lane) => lane.to.order > last.from.order);
  const isPeer = (lane: Lane) => lane.host === last.host && lane.request !== undefined;
  const measureLikeness = (lane: Lane): number =>
    (['shape', 'text', 'body', 'headers'] as const).filter(
      (field) => JSON.stringify(getRequest(lane)?.[field]) === JSON.stringify(getRequest(last)?.[field]),
    ).length;
  // If its host served nothing beside it, earlier requests have made the state that it found.
  const peers = concurrent.some(isPeer)
    ? concurrent.filter(isPeer)
    : others
        .filter(isPeer)
        .sort((a, b) => measureLikeness(a) - measureLikeness(b))
        .slice(-1);
  const rest = (concurrent.length > 0 ? concurrent : others).filter((lane) => !peers.includes(lane));
  return [...rest, ...peers, last].slice(-MAX_LANES).sort((a, b) => a.id - b.id);
}
