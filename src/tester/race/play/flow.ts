/** Records the requests that the clients of a scenario make. */

import { findLastError } from '../../../base/lib/error-cause.ts';
import { maskText } from '../../../base/os/secrets.ts';
import { judge } from '../../../runner/run/judge.ts';
import { nameServiceHosts, runsApplication } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { formatLogLine } from '../../../sim/trace/process-note.ts';
import { surveyFiles } from '../files/data-files.ts';
import { awaitLateStores, listStores, type Store } from '../stores/read-stores.ts';
import { Stores } from '../stores/stores.ts';
import { fetchInSession } from './fetch.ts';
import {
  holdInProcess,
  isInProcess,
  listTesters,
  listUnseenRequests,
  withApplicationIn,
} from './in-process.ts';
import { type LiveExchange, Session } from './session.ts';
import { type FlowStatements, listFlowStatements } from './sketch.ts';

/** Why nothing can be tried. */
export class UntestableError extends Error {}

export interface FlowRequest {
  /** Its position in the flow, from 0. */
  readonly index: number;
  /** Method and path without IDs, such as `POST /carts/?/items`. */
  readonly route: string;
  /** One line for people. */
  readonly summary: string;
  /** Of its response in the flow. */
  readonly status: number | undefined;
  readonly bytes: string;
  readonly response: string;
  readonly client: number;
  readonly server: number;
  readonly port: number;
}

export interface Flow {
  /** It knows which clients run the application in their own process. */
  readonly scenario: Scenario;
  readonly requests: readonly FlowRequest[];
  readonly statements: FlowStatements;
  readonly warnings: readonly string[];
  /** The body at the URL in `race.openapi`. */
  readonly served: string | undefined;
  readonly unseen: readonly string[];
  readonly stores: Stores;
  /** The services that use a store, or call one that does. */
  readonly services: ReadonlySet<string>;
}

/** The copy of a host starts later, since both may create tables when they start. */
const COPY_DELAY_MS = 5000;
const QUOTED_LINES = 8;
const MAX_SHOWN_BODY = 60;
/** Such as a token against CSRF, which would leave no room for the other fields. */
const LONG_TOKEN = /(?<![\w-])(?=[\w-]*\d)([\w-]{6})[\w-]{18,}/g;
/** The first letter of a text in JSON, or in a form. */
const TEXT_FIELD = /(?:"([\w-]+)"\s*:\s*"|(?:^|&)([\w%-]+)=)[A-Za-z]/g;

/** Returns the scenario on a perfect network, without faults. A process that dies does not end its run. */
export function toPlainScenario(scenario: Scenario): Scenario {
  const { network, hosts } = scenario;
  if (!hosts.some(({ process }) => process?.role === 'client'))
    throw new UntestableError(
      'it needs services, and a client that plays a flow of requests, such as clients: { user: { command: sh flow.sh } }; a client with a file needs after',
    );
  const { race: _, ...fields } = scenario;
  return {
    ...fields,
    onError: 'crash',
    startup: { timeFrom: 'ready', endsWithClients: true, awaitsStatements: true },
    network: { ...network, latency: { kind: 'uniform', min: 1, max: 1 }, reads: 'whole' },
    acts: [],
    workload: undefined,
    heal: undefined,
    expectations: [],
  };
}

/** Returns the scenario with a copy of a host, if one is given. */
export function withCopiedHost(scenario: Scenario, copied: number | undefined): Scenario {
  const hosts = scenario.hosts.flatMap((host) =>
    host.number === copied ? [host, { ...host, startTick: host.startTick + COPY_DELAY_MS }] : [host],
  );
  return { ...scenario, hosts: hosts.map((host, index) => ({ ...host, number: index + 1 })) };
}

export function isFlowRequest({ hosts }: Scenario, { exchange, connection }: LiveExchange): boolean {
  const { role, hostsApplication = false } = hosts[connection.client - 1]?.process ?? {};
  const isFromClient = role === 'client' && isInProcess(connection) === hostsApplication;
  return isFromClient && exchange.protocol === 'http' && exchange.role === 'command';
}

/** @throws UntestableError unless all clients have succeeded */
export function requireFlowPassed(session: Session): void {
  const { scenario } = session;
  const failure = judge(scenario, session.rareEvents).rows.find(({ checker }) => checker === 'clients');
  if (failure?.met !== true) {
    const output = failure?.witness?.events.flatMap((event) =>
      event.kind === 'noted' ? (formatLogLine(event.note) ?? []) : [],
    );
    const lines = [
      `the flow fails without any race: ${failure?.seen}`,
      ...(output ?? []).slice(-QUOTED_LINES),
      ...describeDeaths(session),
      ...describeServerError(session),
    ];
    throw new UntestableError(lines.join('\n'));
  }
}

/** Returns what the application has printed, from the event at `start` on. */
export function listOutput(
  { rareEvents, scenario }: Session,
  start: number,
  host?: number,
): readonly string[] {
  return rareEvents
    .slice(start)
    .flatMap((event) =>
      event.kind === 'noted' &&
      event.node === (host ?? event.node) &&
      runsApplication(scenario.hosts[event.node - 1])
        ? (formatLogLine(event.note) ?? [])
        : [],
    );
}

function describeDeaths(session: Session): readonly string[] {
  const { hosts } = session.scenario;
  return session.exits
    .filter(({ host }) => !hosts[host - 1]?.process?.role && session.world.host(host).node?.exitStatus !== 0)
    .map(({ host }) => {
      const error = findLastError(listOutput(session, 0, host));
      return `${nameServiceHosts(hosts)[host - 1]} dies without any race${error ? `: ${maskText(error)}` : '; run the scenario to see why'}`;
    });
}

function describeServerError(session: Session): readonly string[] {
  const last = session.exchanges.findLast((live) => isFlowRequest(session.scenario, live));
  const error = (last?.exchange.result?.status ?? 0) >= 500 && findLastError(listOutput(session, 0));
  return error ? [`the last error of the application: ${maskText(error)}`] : [];
}

/** @throws UntestableError if the flow fails, or makes no request */
export function recordFlow(scenario: Scenario): Flow {
  const session = new Session(scenario);
  let testers: readonly number[];
  try {
    const listDataFiles = surveyFiles(session, (live) => isFlowRequest(scenario, live));
    session.playUntil(() => session.isOver);
    requireFlowPassed(session);
    testers = listTesters(session);
    if (testers.length === 0) return readFlow(session, listDataFiles);
  } finally {
    session.close();
  }
  return recordFlow(withApplicationIn(scenario, testers));
}

function readFlow(session: Session, listDataFiles: ReturnType<typeof surveyFiles>): Flow {
  const { scenario } = session;
  const [death] = describeDeaths(session);
  if (death !== undefined) throw new UntestableError(death);
  const sent = session.exchanges.filter((live) => isFlowRequest(scenario, live));
  const requests = sent.map(toFlowRequest);
  if (requests.length === 0) throw new UntestableError('the clients make no request in plain HTTP/1.1');
  awaitLateStores(session);
  const listed = listStores(session, listDataFiles);
  const stores = requests.some(isInProcess)
    ? readStoresOfTests(session, listed, sent.length)
    : new Stores(session, listed);
  if (stores.readable.length === 0 && stores.unread.length > 0)
    throw new UntestableError(
      `no store can be read: ${stores.unread.map(({ name, reason }) => `${name}: ${reason}`).join('; ')}`,
    );
  const statements = listFlowStatements(session, sent, stores);
  // A test that runs the application may need no other service.
  const isExpected = (cause: string | undefined, host: number): boolean =>
    cause === 'no-peer' && scenario.hosts[host - 1]?.process?.hostsApplication === true;
  const warnings = session.rareEvents.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === 'warned' && !isExpected(event.note.cause, event.node)
      ? [event.note.text]
      : [],
  );
  const { openapi = '' } = scenario.raceSettings ?? {};
  const isAsked = URL.canParse(openapi) && scenario.variation === undefined && !requests.some(isInProcess);
  return {
    scenario,
    requests,
    warnings: [...new Set(warnings)],
    statements,
    stores,
    services: listOwnServices(session, stores),
    unseen: listUnseenRequests(session),
    served: isAsked ? fetchInSession(session, new URL(openapi)).body : undefined,
  };
}

/** Tests often drop their tables in the end, so these are read before the last request. */
function readStoresOfTests(whole: Session, stores: readonly Store[], requestCount: number): Stores {
  using session = new Session(whole.scenario, 'brief');
  const seen = new Set<LiveExchange>();
  session.onExchange = (live) => {
    if (isFlowRequest(session.scenario, live) && !seen.has(live) && seen.add(live).size === requestCount)
      holdInProcess(session, live);
  };
  // A host's snapshots serve one run at a time.
  whole.close();
  session.playUntil(() => seen.size >= requestCount || session.isOver);
  return new Stores(session, stores);
}

function listOwnServices({ scenario, connections }: Session, { readable }: Stores): ReadonlySet<string> {
  const getService = (host: number): string => scenario.hosts[host - 1]?.process?.service ?? '';
  const services = new Set(
    readable.flatMap(({ host, kind }) => (kind === 'files' ? [] : [getService(host)])),
  );
  const links = [...connections.values()].map(
    ({ client, server }) => [getService(client), getService(server)] as const,
  );
  // As a provider does that sends webhooks.
  const callsBack = (client: string): boolean =>
    links.some(([from, to]) => to === client && services.has(from));
  const stores = new Set(services);
  for (const service of services)
    for (const [client, server] of links)
      if (server === service && (stores.has(server) || !callsBack(client))) services.add(client);
  return services;
}

function toFlowRequest({ exchange, connection }: LiveExchange, index: number): FlowRequest {
  const { client, server, port, sent } = connection;
  const body = maskText(exchange.body ?? '')
    .replace(/\s+/g, ' ')
    .replace(LONG_TOKEN, '$1…');
  const start = body.slice(0, MAX_SHOWN_BODY);
  // After the open quote of a password, the rest of a title would be masked too.
  const shownBody = start === body ? body : `${start}…${start.split('"').length % 2 === 0 ? '"' : ''}`;
  const target = maskText(exchange.summary).replace(/\?.*/, (query) => query.replace(LONG_TOKEN, '$1…'));
  const bytes = sent.slice(exchange.request.start, exchange.request.end);
  return {
    index,
    route: exchange.shape,
    summary: `${target} ${shownBody}`.trim(),
    status: exchange.result?.status,
    bytes,
    response: connection.received.slice(exchange.reply?.start ?? 0, exchange.reply?.end ?? 0),
    client,
    server,
    port,
  };
}

/** Returns copies of a request that each have another first letter in one text field, by the field's name. */
export function listVariants(request: FlowRequest): ReadonlyMap<string, FlowRequest> {
  const { bytes } = request;
  const bodyStart = bytes.indexOf('\r\n\r\n') + 4;
  const variants = [...bytes.slice(bodyStart).matchAll(TEXT_FIELD)].map((match) => {
    const at = bodyStart + match.index + match[0].length - 1;
    const letter = bytes[at]?.toLowerCase() === 'x' ? 'y' : 'x';
    return [
      match[1] ?? match[2] ?? '',
      { ...request, bytes: bytes.slice(0, at) + letter + bytes.slice(at + 1) },
    ] as const;
  });
  return new Map(variants);
}
