/** Reads and replaces the clients in the text of a scenario. */
import { extname } from 'node:path';
import { type Document, isMap, isScalar, parseDocument } from 'yaml';

export const FLOW_FILE = 'flow.mjs';
export const FLOW_COMMAND = `node ${FLOW_FILE}`;
/** The client that `init` writes. */
const FIRST_COMMAND = /^curl -sS -o \/dev\/null -w '%\{http_code\}' \S+$/;

type Clients = readonly (readonly [string, { readonly setup?: boolean; readonly command?: string }])[];

export class ScenarioClients {
  readonly #document: Document;
  readonly #isJson: boolean;
  /** Without those of the set-up. */
  readonly #clients: Clients;

  /** @param text of a valid scenario */
  constructor(file: string, text: string) {
    this.#document = parseDocument(text, { merge: true });
    this.#isJson = extname(file) === '.json';
    this.#clients = (Object.entries(this.#document.toJS().clients ?? {}) as Clients).filter(
      ([, { setup }]) => !setup,
    );
  }

  findUrl(): string | undefined {
    return this.#clients.flatMap(
      ([, { command = '' }]) => /http:\/\/[\w.-]+(?::\d{1,5})?/.exec(command) ?? [],
    )[0];
  }

  /** Returns a scenario for trying requests, with one client in place of the others. */
  withOnly(command: string): string {
    const { clients = {}, services, network, disk, seed } = this.#document.toJS();
    const setUp = (Object.entries(clients) as Clients).filter(([, { setup }]) => setup);
    return JSON.stringify({
      services,
      network,
      disk,
      seed,
      clients: { ...Object.fromEntries(setUp), [this.#name]: { command } },
    });
  }

  /** Returns the scenario with the flow as its client, unless the owner has written one. */
  withFlow(openapi: string): string | undefined {
    const isOurs = ([, { command = '' }]: Clients[number]): boolean =>
      FIRST_COMMAND.test(command) || command === FLOW_COMMAND;
    if (this.#clients.length > 1 || !this.#clients.every(isOurs)) return undefined;
    const document = this.#document.clone();
    document.setIn(['clients', this.#name, 'command'], FLOW_COMMAND);
    document.setIn(['race', 'openapi'], openapi);
    const clients = document.get('clients');
    const owners = isMap(clients) ? [clients, ...clients.items.map(({ key }) => key).filter(isScalar)] : [];
    for (const owner of owners)
      if (owner.commentBefore?.includes('sh flow.sh. Status 0')) owner.commentBefore = null;
    return this.#isJson ? `${JSON.stringify(document, null, 2)}\n` : document.toString({ lineWidth: 0 });
  }

  get #name(): string {
    return this.#clients[0]?.[0] ?? 'flow';
  }
}
