import { must } from '../../../base/lib/assert.ts';
import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import { fetchInSession, formatRequest } from '../../../runner/search/race/play/fetch.ts';
import { toPlainScenario } from '../../../runner/search/race/play/flow.ts';
import { Session } from '../../../runner/search/race/play/session.ts';
import type { StoreResponse } from '../../../sim/clients/responses/response-kind.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { nameServiceHosts } from '../../../sim/scenario/services.ts';
import type { HttpRequest } from '../../../systems/node/http/store-routes.ts';
import type { Cluster } from './find-routes.ts';

/** The nodes listen before they have a leader. */
const ELECTION_MS = 15_000;
/** A server that does not speak HTTP, or that accepts everything, could keep the search busy for long. */
const MAX_UNANSWERED_PER_HOST = 8;
const MAX_REQUESTS_PER_HOST = 1500;

/** The hosts of some services in a running simulation. Requests come from the scenario's client, which must idle. */
export class SimulatedCluster implements Cluster {
  readonly hosts: readonly string[];
  readonly #scenario: Scenario;
  readonly #nodes = new Map<string, { readonly number: number; readonly url: URL }>();
  #session: Session | undefined;
  #requestCount = 0;
  #unansweredCount = 0;

  constructor(scenario: Scenario, services: readonly string[]) {
    this.#scenario = toPlainScenario(scenario);
    const names = nameServiceHosts(scenario.hosts);
    for (const { number, process } of scenario.hosts)
      if (process !== undefined && services.includes(process.service))
        this.#nodes.set(names[number - 1] ?? '', {
          number,
          url: new URL(`http://${process.service}:${process.port}`),
        });
    this.hosts = [...this.#nodes.keys()];
  }

  get isExhausted(): boolean {
    const { length } = this.hosts;
    return (
      this.#unansweredCount > MAX_UNANSWERED_PER_HOST * length ||
      this.#requestCount > MAX_REQUESTS_PER_HOST * length
    );
  }

  /** Whether one of the hosts has opened a connection to another. */
  get isConnected(): boolean {
    const numbers = [...this.#nodes.values()].map(({ number }) => number);
    return [...this.#open().connections.values()].some(
      ({ client, server }) => client !== server && numbers.includes(client) && numbers.includes(server),
    );
  }

  send(host: string, { method, path, headers, body }: HttpRequest): StoreResponse {
    const { number, url } = must(this.#nodes.get(host), host);
    const session = this.#open();
    const bytes = formatRequest(`${method} ${path}`, url.host, Object.entries(headers), body);
    const reply = fetchInSession(session, url, bytes, number);
    this.#requestCount += 1;
    if (reply.status === 0) this.#unansweredCount += 1;
    // A node may die of a body that it does not expect.
    if (session.isOver || session.exits.some((exit) => exit.host === number)) this.#leave();
    return reply;
  }

  wait(durationMs: number): void {
    this.#open().play(durationMs);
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
