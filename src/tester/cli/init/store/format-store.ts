/** Turns the draft of a cluster into the test of a replicated store. */

import { Document, isCollection, isMap, isScalar, isSeq, parseDocument, type Scalar, visit } from 'yaml';
import { suggestSample } from '../../../../sim/workloads/workload-plan.ts';
import type { DraftedScenario, Guesses } from '../../../init/entry.ts';
import type { LearnedResponses } from '../../../plan/baseline.ts';
import type { ClientPorts } from '../ports.ts';
import { addMissing, readFields } from '../scenario-text.ts';

export const EXAMPLES = {
  http: {
    put: { method: 'POST', path: '/kv/{key}', body: { value: '{value}' } },
    read: { path: '/kv/{key}' },
  },
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' },
  command: { put: './cli {host}:{port} put {key} {value}', read: './cli {host}:{port} get {key}' },
  grpc: {
    proto: 'kv.proto',
    put: { method: 'Put', body: { key: '{key}', value: '{value}' } },
    read: { method: 'Get', body: { key: '{key}' } },
  },
};

export type Transport = keyof typeof EXAMPLES;
export type Routes = { readonly [Name in 'put' | 'read' | 'delete' | 'shell' | 'proto']?: unknown };
/** The field of one transport, such as `{ tcp: … }`. */
export type Requests = { readonly [Name in Transport]?: Routes };

export interface Workload {
  readonly ports: ClientPorts;
  readonly requests: Requests;
  readonly writesOnce?: boolean;
  readonly learned?: LearnedResponses;
}

/** The scenario of a cluster, whose workload is missing or incomplete. */
export interface StoreDraft {
  readonly text: string;
  /** Whether its owner has written some of it. */
  readonly isEdited: boolean;
  readonly laterSteps?: DraftedScenario['laterSteps'];
  guessRequests(): Guesses;
  withPorts(ports: ClientPorts): string;
}

/** No other command accepts this line, so an unfinished scenario cannot pass. */
export const NO_WORKLOAD = 'workload: TODO\n';

export const ROUNDS = `# Each round is a fault and a recovery. At the end, all keys are read back.
swarm: { rounds: 6 }
# Reads must be linearizable. If the store promises less, name its model, or add:
# expect: { register: unchecked }
`;

export const ROUNDS_IN_MEMORY = ROUNDS.replace(
  /^swarm: .*/m,
  `# The store wrote no file, so it is not held to restarts. Once it saves its data, remove faults.
swarm: { rounds: 6, faults: [pause, partition] }`,
);

export function toStoreDraft(draft: DraftedScenario): StoreDraft {
  const withPorts = (ports: ClientPorts): string => {
    const numbers = [...ports].flatMap(([name, port]) =>
      typeof port === 'number' ? [[name, port] as const] : [],
    );
    const document = parseDocument(draft.withPorts(new Map(numbers)).text);
    document.deleteIn(['clients', draft.client.name]);
    const clients = document.get('clients');
    if (isMap(clients) && clients.items.length === 0) document.delete('clients');
    return document.toString({ lineWidth: 0 });
  };
  return {
    text: withPorts(new Map()),
    isEdited: false,
    laterSteps: draft.laterSteps,
    guessRequests: draft.guessRequests,
    withPorts,
  };
}

/** Writes equal commands once, so that one edit corrects all nodes. */
export function shareCommands(text: string): string {
  const document = parseDocument(text);
  const firsts = new Map<unknown, Scalar>();
  for (const name of Object.keys(readFields(text).services ?? {})) {
    const path = ['services', name, 'command'];
    const command = document.getIn(path, true);
    if (!isScalar(command)) continue;
    const first = firsts.get(command.value);
    if (first === undefined) firsts.set(command.value, command);
    else document.setIn(path, document.createAlias(first, 'command'));
  }
  return document.toString({ lineWidth: 0 });
}

/** Returns the services and the workload. */
export function formatStore(draft: StoreDraft, { ports, requests, writesOnce }: Workload): string {
  const text = draft.withPorts(ports);
  const { services = {}, workload } = readFields(text);
  const once = writesOnce ? '  once: 1 # The store does not overwrite, so each write has a new key.\n' : '';
  const countHosts = (name: string): number => services[name]?.hosts ?? 1;
  const size = suggestSample([...ports.keys()].reduce((sum, name) => sum + countHosts(name), 0));
  const sample = size ? `  sample: ${size} # The final reads fetch most keys at only so many nodes.\n` : '';
  const isImplied = workload !== undefined && ports.size === Object.keys(services).length;
  return addMissing(
    text,
    formatWorkload({ ...(!isImplied && { target: [...ports.keys()] }), ...requests }) + once + sample,
  );
}

export function formatWorkload(workload: object): string {
  const document = new Document({ workload }, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, pair, path) {
      if (!isScalar(pair.key)) return;
      const isAlternatives = ['target', 'ok', 'missing', 'status'].includes(`${pair.key.value}`);
      if (isAlternatives && isSeq(pair.value) && pair.value.items.length === 1)
        [pair.value] = pair.value.items;
      if (isCollection(pair.value)) pair.value.flow = isSeq(pair.value) || path.filter(isMap).length > 2;
      if (isScalar(pair.value) && /[\r\n]/.test(`${pair.value.value}`)) pair.value.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0, singleQuote: true, doubleQuotedAsJSON: true });
}
