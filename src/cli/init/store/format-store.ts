/** Turns the draft of a cluster into the test of a replicated store. */

import { Document, isCollection, isMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { suggestSample } from '../../../sim/scenario/workload.ts';
import type { DraftedScenario } from '../../../systems/compose/entry.ts';

/** The services that get the operations, with their ports if these are known. */
export type ClientPorts = ReadonlyMap<string, number | undefined>;

export interface Workload {
  readonly ports: ClientPorts;
  /** The field of a transport, such as `{ tcp: … }`. */
  readonly requests: object;
  readonly writesOnce?: boolean;
  readonly arePortsGuessed?: boolean;
}

export const ROUNDS = `# Each round is a fault and a recovery. At the end, all keys are read back.
swarm: { rounds: 6 }
# If the store promises that no read is stale, add:
# expect: { register: linearizable }
`;

export const ROUNDS_IN_MEMORY = ROUNDS.replace(
  /^swarm: .*/m,
  `# The store wrote no file, so it is not held to restarts. Once it saves its data, remove faults.
swarm: { rounds: 6, faults: [pause, partition] }`,
);

/** Returns the services and the workload. */
export function formatStore(
  draft: DraftedScenario,
  { ports, requests, writesOnce, arePortsGuessed }: Workload,
): string {
  const document = parseDocument(draft.withPorts(ports).text);
  document.deleteIn(['clients', draft.client.name]);
  const clients = document.get('clients');
  if (isMap(clients) && clients.items.length === 0) document.delete('clients');
  for (const name of arePortsGuessed ? ports.keys() : []) {
    const port = document.getIn(['services', name, 'port'], true);
    if (isScalar(port)) port.comment = ' TODO: the port for clients';
  }
  const once = writesOnce ? '  once: 1 # The store does not overwrite, so each write has a new key.\n' : '';
  const countHosts = (name: string): number => Number(document.getIn(['services', name, 'hosts']) ?? 1);
  const size = suggestSample([...ports.keys()].reduce((sum, name) => sum + countHosts(name), 0));
  const sample = size ? `  sample: ${size} # The final reads fetch most keys at only so many nodes.\n` : '';
  return (
    document.toString({ lineWidth: 0 }) +
    formatWorkload({ target: [...ports.keys()], ...requests }) +
    once +
    sample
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

/** Marks the requests of a scenario as lines to fill in. */
export function markRequests(text: string): string {
  return text
    .replace(/^ {4}shell: .*/m, '$& # TODO: how the client is started')
    .replace(/^ {4}put: .*/m, '$& # TODO: how a client writes')
    .replace(/^ {4}read: .*/m, '$& # TODO: how a client reads');
}
