/** Selects and words the steps of a story of services: what the lanes in focus did, and what happened to them. */
import { cut, toLine } from '../../sim/traffic/values.ts';
import type { Lane, Moment, RunTraffic, TimedExchange } from './run-traffic.ts';

export interface StoryRow {
  readonly at: Moment;
  /** The index among the lanes in focus. Absent for a fault, a printed line and the failure. */
  readonly column?: number;
  readonly text: string;
  /** The source line, a wait for a lock, a number of repeats. */
  readonly remarks: readonly string[];
  /** `strong` for the clash, for stops and for the failure; `slight` for background. */
  readonly weight: 'slight' | 'plain' | 'strong';
}

/** Rows of one column that follow each other with the same `likeness` are folded. */
type Draft = StoryRow & { readonly likeness?: string };

const MAX_STATEMENT_LENGTH = 120;
const MAX_RESULT_LENGTH = 70;
const MAX_LOG_LENGTH = 160;
const MIN_FOLDED = 3;
const MAX_FAULTS = 10;
const MAX_LOG_LINES = 12;
const MAX_LOG_LINES_BESIDE_CLASH = 4;
/** The notes of the simulator among the lines that a program prints. */
const RUNTIME_NOTE = /^(?:waits \(|exits with code \d+$)/;

/** Returns all steps of a failed run, in order. */
export function listStoryRows(traffic: RunTraffic): readonly StoryRow[] {
  const { focus, failure } = traffic;
  if (failure === undefined) return [];
  const lanes = focus?.lanes.flatMap((id) => traffic.lanes[id] ?? []) ?? [];
  const isInFocus = ({ order }: Moment): boolean =>
    order >= (focus?.from.order ?? 0) && order <= failure.at.order;
  const remarks = failure.source === undefined ? [] : [failure.source];
  const drafts: readonly Draft[] = [
    ...lanes.flatMap((lane, column) =>
      draftLane(traffic, lane, isInFocus).map((draft) => ({ ...draft, column })),
    ),
    ...draftSurroundings(traffic, lanes, isInFocus),
    {
      at: failure.at,
      text: `fails${failure.host ? ` on ${failure.host}` : ''}: ${toLine(failure.text.split('\n')[0] ?? '')}`,
      remarks,
      weight: 'strong',
    },
  ];
  return fold(drafts.toSorted((a, b) => a.at.order - b.at.order));
}

function draftLane(traffic: RunTraffic, lane: Lane, isInFocus: (at: Moment) => boolean): readonly Draft[] {
  const isInClash = ({ id }: TimedExchange): boolean => traffic.clash?.exchanges.includes(id) === true;
  const request = traffic.exchanges[lane.request ?? -1];
  // A request is shown to its end, but a lane without one may go on for the whole run.
  const all = lane.exchanges
    .flatMap((id) => traffic.exchanges[id] ?? [])
    .filter(({ sent }) => request || isInFocus(sent));
  const shown = all.filter(
    ({ role, result }) => (role !== 'setup' && role !== 'prepare') || result?.error !== undefined,
  );
  return [
    ...(request === undefined ? [] : draftRequest(request, isInClash(request) ? 'strong' : 'plain')),
    ...shown.map((exchange) => draftExchange(exchange, isInClash(exchange) ? 'strong' : 'plain')),
    ...draftConnectionChanges(traffic, request === undefined ? shown : [request, ...shown], lane).filter(
      ({ at }) => isInFocus(at),
    ),
  ];
}

function draftRequest(
  { sent, arrived, answered, returned, body, result }: TimedExchange,
  weight: Draft['weight'],
): readonly Draft[] {
  if (arrived === undefined)
    return [{ at: sent, text: 'request is sent, and never arrives', remarks: [], weight }];
  const withBody = (text: string, content = ''): string =>
    `${text} ${cut(toLine(content), MAX_RESULT_LENGTH)}`.trim();
  const arrival = {
    at: arrived,
    text: withBody('request', body),
    remarks: answered ? [] : ['never answered'],
    weight,
  };
  if (answered === undefined || result === undefined) return [arrival];
  const remarks = returned === undefined ? ['never received'] : [];
  return [
    arrival,
    { at: answered, text: withBody(`response ${result.summary}`, result.body), remarks, weight },
  ];
}

function draftExchange(exchange: TimedExchange, weight: Draft['weight']): Draft {
  const { role, sent, arrived, answered, returned, result, expects, source, lockWaitMs, protocol } = exchange;
  const isRoutine =
    result?.error === undefined &&
    protocol !== 'http' &&
    /^(?:OK|1 \w+ changed)$/.test(result?.summary ?? '');
  const outcome = result === undefined || isRoutine ? '' : ` → ${cut(result.summary, MAX_RESULT_LENGTH)}`;
  const fate =
    !arrived && role !== 'push'
      ? 'never arrived'
      : !answered
        ? 'no reply'
        : !returned && 'reply never received';
  const remarks = [
    source,
    lockWaitMs !== undefined && `waited ${lockWaitMs} ms for a lock`,
    (expects === 'reply' || protocol === 'unknown' || answered !== undefined) && fate,
  ].filter((remark) => typeof remark === 'string');
  const target =
    protocol === 'http' || protocol === 'unknown'
      ? `${role === 'push' ? 'from' : 'to'} ${exchange.server}: `
      : '';
  return {
    // The server's order is the one that counts. A commit wakes others before it is answered.
    at: (role === 'commit' || role === 'rollback' ? arrived : answered) ?? arrived ?? sent,
    text: `${target}${abbreviate(exchange)}${outcome}`,
    remarks,
    weight: role === 'begin' ? 'slight' : weight,
    likeness: JSON.stringify([
      exchange.shape,
      result?.error,
      result?.changedCount,
      result?.rowCount,
      remarks,
    ]),
  };
}

/** Makes the statement of an ORM fit: drops its quotes, and the columns that it returns. */
export function abbreviate({ summary, protocol }: Pick<TimedExchange, 'summary' | 'protocol'>): string {
  if (summary.length <= MAX_STATEMENT_LENGTH / 2 || (protocol !== 'postgres' && protocol !== 'mysql'))
    return cut(summary, MAX_STATEMENT_LENGTH);
  const plain = summary.replaceAll(/('[^']*')|["`](\w+)["`]/g, '$1$2');
  return cut(plain.replace(/ (RETURNING) [^']{30,}$/i, ' $1 …'), MAX_STATEMENT_LENGTH);
}

/** Drafts the opening of a database's connection, and each end of a connection that cuts an exchange off. */
function draftConnectionChanges(
  { connections }: RunTraffic,
  exchanges: readonly TimedExchange[],
  lane: Lane,
): readonly Draft[] {
  return [...new Set(exchanges.map(({ connection }) => connection))].flatMap((id) => {
    const connection = connections[id];
    if (connection === undefined) return [];
    const { client, server, protocol, changes } = connection;
    const cutOff = exchanges.find(
      ({ connection, expects, returned }) =>
        connection === id && expects !== 'nothing' && returned === undefined,
    );
    const ends = changes.filter(
      ({ kind, at }) =>
        kind !== 'connect' && kind !== 'accept' && cutOff !== undefined && at.order > cutOff.sent.order,
    );
    const opens = changes.filter(
      ({ kind, at }) => kind === 'connect' && protocol !== 'http' && at.order > lane.from.order,
    );
    return [...opens, ...ends.slice(0, 2)].map(({ at, kind, host, code }): Draft => {
      if (kind === 'connect') return { at, text: `connects to ${server}`, remarks: [], weight: 'slight' };
      const action = kind === 'error' ? `gets ${code} on` : `${kind}s`;
      return {
        at,
        text: `${host} ${action} the connection to ${host === client ? server : client}`,
        remarks: [],
        weight: 'plain',
      };
    });
  });
}

/** Drafts the faults up to the failure, and the failed connection attempts and printed lines in focus. */
function draftSurroundings(
  traffic: RunTraffic,
  lanes: readonly Lane[],
  isInFocus: (at: Moment) => boolean,
): readonly Draft[] {
  const { failure, clash, exchanges } = traffic;
  const hosts = new Set([
    failure?.host,
    ...lanes.flatMap(({ host, request }) => [host, exchanges[request ?? -1]?.client]),
  ]);
  const isInvolved = (host: string): boolean => lanes.length === 0 || hosts.has(host);
  const draft = (at: Moment, text: string, weight: Draft['weight']): Draft => ({
    at,
    text,
    remarks: [],
    weight,
    likeness: text,
  });
  const faults = traffic.faults
    .filter(({ at }) => at.order < (failure?.at.order ?? 0))
    // Clients and steps of the set-up end in every run.
    .filter(
      ({ text, host, at }) =>
        !text.endsWith(' exits with code 0') || (isInFocus(at) && lanes.some((lane) => lane.host === host)),
    )
    .filter(({ id }, index, { length }) => index >= length - MAX_FAULTS || clash?.faults.includes(id))
    .map(({ at, text, kind }) => draft(at, text, kind === 'stop' ? 'strong' : 'plain'));
  const refusals = traffic.connections.flatMap(({ client, server, port, changes }) => {
    const error = changes.every(({ kind }) => kind !== 'accept')
      ? changes.find(({ kind }) => kind === 'error')
      : undefined;
    return error && isInvolved(client) && isInFocus(error.at)
      ? [draft(error.at, `${client} cannot connect to ${server}:${port}: ${error.code}`, 'plain')]
      : [];
  });
  const lines = traffic.logs
    .filter(({ at, host }) => isInvolved(host) && isInFocus(at))
    // Where a program waits shows a race in its memory.
    .filter(
      ({ host, text }) =>
        !text.startsWith('waits (') ||
        (clash === undefined &&
          (host === failure?.host || lanes.some((lane) => lane.host === host && lane.request !== undefined))),
    )
    .map(({ at, host, text }) =>
      draft(
        at,
        `${host} ${RUNTIME_NOTE.test(text) ? '' : 'prints: '}${cut(toLine(text), MAX_LOG_LENGTH)}`,
        'slight',
      ),
    );
  const maxLines = clash === undefined ? MAX_LOG_LINES : MAX_LOG_LINES_BESIDE_CLASH;
  return [...faults, ...fold(refusals).slice(-MAX_FAULTS), ...fold(lines).slice(-maxLines)];
}

function fold(drafts: readonly Draft[]): readonly Draft[] {
  const groups: Draft[][] = [];
  const latestByColumn = new Map<number | undefined, Draft[]>();
  const getLikeness = (draft: Draft | undefined) =>
    draft?.weight === 'strong' ? undefined : draft?.likeness;
  for (const draft of drafts) {
    const group = latestByColumn.get(draft.column);
    if (getLikeness(draft) !== undefined && getLikeness(draft) === getLikeness(group?.[0]))
      group?.push(draft);
    else {
      groups.push([draft]);
      latestByColumn.set(draft.column, groups.at(-1) ?? []);
    }
  }
  const folded = groups.flatMap((group): readonly Draft[] => {
    const [first] = group;
    if (first === undefined || group.length < MIN_FOLDED) return group;
    const { likeness: _, ...row } = first;
    return [
      {
        ...row,
        remarks: [...row.remarks, `and ${group.length - 1} more times until ${group.at(-1)?.at.tick} ms`],
      },
    ];
  });
  return folded.sort((a, b) => a.at.order - b.at.order);
}
