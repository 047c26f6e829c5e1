import { must } from '../../../../base/lib/assert.ts';
import { dropSnapshots } from '../../../../runner/run/snapshots.ts';
import { nameServiceHosts } from '../../../../scenario/processes.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { formatLogLine } from '../../../../sim/trace/process-note.ts';
import { isRunning } from '../../../../sim/world/host.ts';
import { fetchInSession, formatRequest } from '../../../race/play/fetch.ts';
import { toPlainScenario } from '../../../race/play/flow.ts';
import { Session } from '../../../race/play/session.ts';
import type { HttpRequest } from '../../../services/node/http/store-routes.ts';
import type { StoreResponse } from '../../../services/responses/response-kind.ts';
import { type ClientPorts, listCommonPorts, type Port, resolvePort } from '../ports.ts';
import { describeDeath } from './describe-death.ts';
import type { Cluster } from './find-routes.ts';

/** The nodes listen before they have a leader. */
export const ELECTION_MS = 15_000;
/** A server that does not speak HTTP, or that accepts everything, could keep the search busy for long. */
const MAX_UNANSWERED_PER_HOST = 8;
const MAX_REQUESTS_PER_HOST = 1500;
const QUOTED_LINES = 5;

/** A cluster in a running simulation. Requests come from the scenario's client, which must idle. */
export class SimulatedCluster {
  /** The first request of which a server has died, with its error. */
  death: string | undefined;
  readonly #scenario: Scenario;
  #session: Session | undefined;
  #keyCount = 0;

  constructor(scenario: Scenario) {
    this.#scenario = toPlainScenario(scenario);
  }

  /** Whether a host of these services has opened a connection to another. */
  areConnected(services: readonly string[]): boolean {
    const numbers = services.flatMap((service) => this.#listHosts(service));
    return [...this.#open().connections.values()].some(
      ({ client, server }) => client !== server && numbers.includes(client) && numbers.includes(server),
    );
  }

  /** Returns the ports of a service, its stated one first. */
  listPorts(service: string, protocol: 'tcp' | 'udp', stated: Port | undefined): readonly Port[] {
    const hosts = this.#listHosts(service).map((host) => this.#listHostPorts(host, protocol));
    return listCommonPorts(hosts, stated);
  }

  /** Quotes the last output of a service. */
  quoteOutput(service: string): readonly string[] {
    const hosts = this.#listHosts(service);
    const lines = this.#open().rareEvents.flatMap((event) =>
      event.kind === 'noted' && hosts.includes(event.node)
        ? (formatLogLine(event.note)?.trimEnd().split('\n') ?? [])
        : [],
    );
    const last = [...new Set(lines)].slice(-QUOTED_LINES).map((line) => `  ${line}`);
    return last.length === 0 ? [] : [`The last output of ${service}, before any request:`, ...last];
  }

  #listHostPorts(host: number, protocol: 'tcp' | 'udp'): readonly number[] {
    const { world } = this.#open();
    const ports = [this.#scenario.hosts[host - 1]?.process?.port ?? []].flat();
    if (isRunning(world.host(host)))
      world.callNode(world.host(host), (node, now) =>
        node.useKernel(
          now,
          ({ tcp, udp }) =>
            void ports.push(
              ...[...(protocol === 'tcp' ? tcp.listenedPorts : udp.serverPorts)].sort((a, b) => a - b),
            ),
        ),
      );
    return ports;
  }

  speaksHttp(ports: ClientPorts): boolean {
    const {
      hosts: [host = ''],
      send,
    } = this.select(ports);
    // A server may leave a path that it does not know without a response.
    return ['/', '/kv/orrery'].some(
      (path) => send(host, { method: 'GET', path, headers: {}, body: Buffer.of() }).status > 0,
    );
  }

  /** Returns the hosts of some services, as seen at these ports. */
  select(ports: ClientPorts): Cluster {
    const names = nameServiceHosts(this.#scenario.hosts);
    const nodes = new Map(
      [...ports].flatMap(([service, port = 80]) =>
        this.#listHosts(service).map(
          (number, index) =>
            [
              names[number - 1] ?? '',
              { number, url: new URL(`http://${service}:${resolvePort(port, index)}`) },
            ] as const,
        ),
      ),
    );
    let [requestCount, unansweredCount] = [0, 0];
    return {
      hosts: [...nodes.keys()],
      get isExhausted() {
        return (
          unansweredCount > MAX_UNANSWERED_PER_HOST * nodes.size ||
          requestCount > MAX_REQUESTS_PER_HOST * nodes.size
        );
      },
      send: (host, request) => {
        const { number, url } = must(nodes.get(host), host);
        const response = this.#send(number, url, request);
        requestCount += 1;
        if (response.status === 0) unansweredCount += 1;
        return response;
      },
      createKey: () => `orrery${++this.#keyCount}key`,
      wait: (durationMs) => this.#open().play(durationMs),
    };
  }

  #listHosts(service: string): readonly number[] {
    return this.#scenario.hosts
      .filter(({ process }) => process?.service === service)
      .map(({ number }) => number);
  }

  #send(host: number, url: URL, { method, path, headers, body }: HttpRequest): StoreResponse {
    const session = this.#open();
    const bytes = formatRequest(`${method} ${path}`, url.host, Object.entries(headers), body);
    const reply = fetchInSession(session, url, bytes, host);
    // A node may die of a body that it does not expect.
    if (session.isOver || session.exits.some((exit) => exit.host === host)) {
      const death = describeDeath(this.#scenario, session.rareEvents);
      if (death !== undefined) this.death ??= `After ${method} ${path}, ${death}`;
      this.#leave();
    }
    return reply.firstLine.startsWith('HTTP/') ? reply : { status: 0, body: '' };
  }

  close(): void {
    this.#leave();
    dropSnapshots(this.#scenario);
  }

  #open(): Session {
    if (this.#session !== undefined) return this.#session;
    const session = new Session(this.#scenario, 'brief');
    this.#session = session;
    session.playUntil(() => session.world.hosting.startup?.readyTick !== undefined || session.isOver);
    session.play(ELECTION_MS);
    return session;
  }

  #leave(): void {
    this.#session?.close();
    this.#session = undefined;
  }
}
