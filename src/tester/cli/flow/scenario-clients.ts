/** Reads and replaces the clients in the text of a scenario. */

import { type Document, isMap, isScalar, stringify, visit } from 'yaml';
import { toPlainValue } from '../../../scenario/yaml/convert-yaml-tree.ts';
import { cleanYaml, parseYaml } from '../../../scenario/yaml/parse-yaml.ts';
import { createsRoleTrigger } from '../../race/flow/sqlite.ts';
import { setField } from './set-field.ts';

export const FLOW_FILE = 'flow.mjs';
export const FLOW_COMMAND = `node ${FLOW_FILE}`;
/** The client that `init` writes. */
const FIRST_COMMAND = /^curl -sS -o \/dev\/null -w '%\{http_code\}' \S+$/;
const FIRST_COMMENT = /^ *# Put your own requests here.*\r?\n/m;

type Clients = readonly (readonly [
  string,
  { readonly setup?: boolean; readonly command?: string; readonly env?: unknown; readonly envFile?: unknown },
])[];

export class ScenarioClients {
  readonly #document: Document;
  readonly #text: string;
  /** Without those of the set-up. */
  readonly #clients: Clients;
  readonly #given: string | undefined;

  /**
   * @param text of a valid scenario
   * @param given the path of the owner's script, whose client the flow takes over
   */
  constructor(text: string, given?: string) {
    this.#given = given;
    this.#document = parseYaml(text, { merge: true }).document;
    visit(this.#document, {
      Scalar(_, node) {
        node.value = toPlainValue(node.value, node.source);
      },
    });
    this.#text = cleanYaml(text);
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
    for (const service of Object.values<{ ready?: { readonly command?: unknown } }>(services))
      if (createsRoleTrigger(`${service.ready?.command}`)) delete service.ready;
    const [, { env, envFile } = {}] =
      (this.#given && (this.#clients.find(([, one]) => this.#runsGiven(one.command)) ?? this.#clients[0])) ||
      [];
    return JSON.stringify({
      services,
      network,
      disk,
      seed,
      clients: { ...Object.fromEntries(setUp), [this.#name]: { command, env, envFile } },
    });
  }

  /** Returns the scenario with the flow as its client, unless the owner has written one. All other text stays as it is. */
  withFlow(openapi: string, envFile?: readonly string[]): string | undefined {
    const isOurs = ([, { command = '' }]: Clients[number]): boolean =>
      FIRST_COMMAND.test(command) || command === FLOW_COMMAND || this.#runsGiven(command);
    if (this.#clients.length > 1 || !this.#clients.every(isOurs)) return undefined;
    const document = this.#document;
    const canAppend =
      isMap(document.contents) &&
      !document.contents.flow &&
      /^services:/m.test(this.#text) &&
      !/^\.\.\./m.test(this.#text);
    const append = (text: string, key: string, value: object): string | undefined =>
      canAppend && !document.has(key)
        ? `${text}${text.endsWith('\n') ? '' : '\n'}${stringify({ [key]: value })}`
        : undefined;
    const command = document.getIn(['clients', this.#name, 'command'], true);
    const text =
      isScalar(command) && command.range
        ? this.#text.slice(0, command.range[0]).replace(FIRST_COMMENT, '') +
          (canAppend ? FLOW_COMMAND : `"${FLOW_COMMAND}"`) +
          this.#formatEnvFile(envFile) +
          this.#text.slice(command.range[1])
        : append(this.#text, 'clients', { [this.#name]: { command: FLOW_COMMAND, envFile } });
    if (openapi === '') return text;
    return (
      text && (append(text, 'race', { openapi }) ?? setField(text, ['race'], 'openapi', openapi) ?? text)
    );
  }

  #runsGiven(command = ''): boolean {
    return command.replace(/^(?:\S+ (?:-\w+ )*)?(?:\.\/)?/, '') === this.#given;
  }

  /** Returns the field as it follows the client's command, unless the client has one. */
  #formatEnvFile(files: readonly string[] | undefined): string {
    const client = this.#document.getIn(['clients', this.#name]);
    if (files === undefined || !isMap(client) || client.has('envFile')) return '';
    const [start = 0] = client.range ?? [];
    const indent = ' '.repeat(start - this.#text.lastIndexOf('\n', start) - 1);
    return `${client.flow ? ', "envFile"' : `\n${indent}envFile`}: ${JSON.stringify(files)}`;
  }

  get #name(): string {
    const findFree = (name: string): string =>
      ['services', 'clients'].some((key) => this.#document.hasIn([key, name]))
        ? findFree(`my-${name}`)
        : name;
    return this.#clients[0]?.[0] ?? findFree('flow');
  }
}
