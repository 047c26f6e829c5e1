/** Faults that wait for a message or a sync instead of a tick. `tester/services/hosting/monitor` applies them. */

export const POINT_KINDS = ['request', 'reply', 'connect', 'lookup', 'sync', 'rename'] as const;
export type PointKind = (typeof POINT_KINDS)[number];

/** Something that a program does, and that a fault can be aimed at. */
export interface FaultPoint {
  readonly kind: PointKind;
  /** Counted as the scenario counts. */
  readonly tick: number;
  /** The shape of a request, also for its reply; or the name that is looked up. Otherwise empty. */
  readonly name: string;
  /** The host that has opened the connection, or that looks the name up. */
  readonly client?: number;
  /** The host that is connected to, or whose disk it is. */
  readonly server?: number;
  /** Tells points of one name apart, such as the messages of an unknown protocol. */
  readonly variant?: string;
  /** Whether it belongs to a handshake or a health check. */
  readonly isRoutine?: boolean;
}

/** Selects the `nth` of the points that match. An absent field matches all. */
export interface Aim extends Pick<FaultPoint, 'kind' | 'client' | 'server'> {
  /** What the point's name begins with, in any case. */
  readonly name?: string;
  readonly nth: number;
}

export const CONNECTION_EFFECTS = ['reset', 'close', 'drop', 'hold'] as const;
export const PROCESS_EFFECTS = ['kill', 'term', 'pause', 'crash'] as const;
export type ProcessEffect = (typeof PROCESS_EFFECTS)[number];
export type Effect = (typeof CONNECTION_EFFECTS)[number] | ProcessEffect | 'fail';

/** Where in a message the effect comes. With `before` even its write fails. */
export const POSITIONS = ['before', 'instead', 'inside', 'after'] as const;
export type Position = (typeof POSITIONS)[number];

export interface AimedFault {
  readonly aim: Aim;
  readonly effect: Effect;
  readonly position: Position;
  /** Whose process is hit. By default the point's server. */
  readonly host?: number;
  readonly forTicks?: number;
  /** Whether a run may pass although no point has matched. */
  readonly isOptional?: true;
}

export const MAX_SURVEY_POINTS = 20_000;

/** What one run has shown of the places for faults. */
export interface Survey {
  readonly points: FaultPoint[];
  /** The delays of the timers that the programs of each host have set. */
  readonly delaysByHost: Map<number, Set<number>>;
  /** For each aimed fault that has taken effect, how many points came before. */
  readonly hits: Map<AimedFault, number>;
}

export function isProcessEffect(effect: Effect): effect is ProcessEffect {
  return PROCESS_EFFECTS.some((candidate) => candidate === effect);
}

export function matchesAim(
  { kind, client, server, name = '' }: Omit<Aim, 'nth'>,
  point: FaultPoint,
): boolean {
  return (
    kind === point.kind &&
    (client === undefined || client === point.client) &&
    (server === undefined || server === point.server) &&
    point.name.slice(0, name.length).toLowerCase() === name.toLowerCase()
  );
}

/** Maps the hosts that a fault names. Returns undefined if `change` does so for one of them. */
export function changeAimedHosts(
  fault: AimedFault,
  change: (host: number) => number | undefined,
): AimedFault | undefined {
  const named = [fault.aim.client, fault.aim.server, fault.host];
  const changed = named.map((host) => host && change(host));
  if (changed.some((host, index) => host === undefined && named[index] !== undefined)) return undefined;
  const [client, server, host] = changed;
  return {
    ...fault,
    aim: { ...fault.aim, ...(client && { client }), ...(server && { server }) },
    ...(host && { host }),
  };
}
