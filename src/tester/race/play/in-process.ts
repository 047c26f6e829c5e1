/**
 * A test that starts the application in its own process, as supertest does, is both client and application. Its
 * requests to itself are the flow, and all else that it sends are statements. Such a client cannot be paused. So
 * the request for which it waits is held for good, and its runner's timeouts are switched off. Whatever the tests
 * do between requests, such as a reset of the database, belongs to the start state of the next one.
 */

import { must } from '../../../base/lib/assert.ts';
import { runsApplication } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { isStandIn } from '../../plan/services.ts';
import { isSafeMethod } from '../../services/explain/traffic/effects.ts';
import type { ServiceHosting } from '../../services/hosting/service-hosting.ts';
import { FILE_PORT } from '../../services/traffic/files.ts';
import type { Connection, LiveExchange, Session } from './session.ts';

/** A flow records its owner's script with a proxy on this port, which is neither an application nor a stub. */
export const RECORDING_PROXY_PORT = 29472;

export function isInProcess({
  client,
  server,
  port,
}: Pick<Connection, 'client' | 'server' | 'port'>): boolean {
  return client === server && port !== FILE_PORT;
}

/**
 * Lists the clients that turn out to run the application: they send requests to themselves, and call a service
 * only while they serve one. Any other client with a server of its own has a mere stub there.
 */
export function listTesters(session: Session): readonly number[] {
  const { hosts } = session.scenario;
  const requests = listRequests(session);
  return hosts.flatMap((host) => {
    if (runsApplication(host)) return [];
    const own = requests.filter(({ connection }) => connection.client === host.number);
    const served = own.filter(({ connection }) => isInProcess(connection));
    const isNested = ({ sent }: { readonly sent: number }): boolean =>
      served.some((outer) => outer.sent <= sent && sent < outer.answered);
    return served.length > 0 && own.every((request) => served.includes(request) || isNested(request))
      ? [host.number]
      : [];
  });
}

/** Returns what a client sends to itself that is neither tried nor compared, each as a sentence. */
export function listUnseenRequests(session: Session): readonly string[] {
  const own = listRequests(session).filter(({ connection }) => isInProcess(connection));
  const storeUsers = new Set(
    session.exchanges.flatMap(({ exchange, connection }) =>
      exchange.writes.length > 0 ? [connection.client] : [],
    ),
  );
  const lines = own.flatMap(({ connection: { client, port }, shape, sent }, index) => {
    if (isSafeMethod(shape)) return [];
    if (!runsApplication(session.scenario.hosts[client - 1]))
      return storeUsers.has(client)
        ? [`${shape} in the client's own process, since the client also calls a service itself`]
        : [];
    const isNested = own
      .slice(0, index)
      .some((outer) => outer.connection.port !== port && outer.shape !== shape && sent < outer.answered);
    return isNested
      ? [`counting the calls of ${shape}, whose stub is in the test's own process; make it a service`]
      : [];
  });
  return [...new Set(lines)];
}

interface TimedRequest {
  readonly connection: Connection;
  readonly shape: string;
  readonly sent: number;
  readonly answered: number;
}

function listRequests({ scenario: { hosts }, exchanges }: Session): readonly TimedRequest[] {
  return exchanges
    .filter(({ exchange }) => exchange.protocol === 'http' && exchange.role === 'command')
    .filter(({ connection }) => !isStandIn(must(hosts[connection.server - 1]?.process, 'process')))
    .filter(({ connection }) => !isInProcess(connection) || connection.port !== RECORDING_PROXY_PORT)
    .map(({ connection, exchange }) => {
      const { sent = 0, answered = Infinity } = connection.findTimes(exchange) ?? {};
      return { connection, shape: exchange.shape, sent, answered };
    });
}

export function withApplicationIn(scenario: Scenario, clients: readonly number[]): Scenario {
  const hosts = scenario.hosts.map((host) =>
    clients.includes(host.number)
      ? { ...host, process: { ...must(host.process, 'process'), hostsApplication: true } }
      : host,
  );
  return { ...scenario, hosts };
}

/** Call this while the request is written: over loopback it would arrive within the same step. */
export function holdInProcess({ world }: Session, { exchange, connection }: LiveExchange): void {
  const { gates } = world.hosting as ServiceHosting;
  gates.close(connection.key, 'server', { offset: exchange.request.start, isEnd: false });
  // The server will give up on the idle connection.
  gates.close(connection.key, 'client', { offset: connection.written.server, isEnd: false });
}
