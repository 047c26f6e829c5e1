/** Turns the draft of several equal services into the test of a replicated store. */
import { Document, isCollection, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { prepareTestcase } from '../../../runner/open/load.ts';
import type { DraftedScenario } from '../../../systems/compose/entry.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { ScenarioClients } from '../../flow/scenario-clients.ts';
import { type FoundRoutes, findRoutes } from './find-routes.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

export const ADAPTER_FILE = 'orrery-adapter.mjs';
export const ADAPTER_TEXT = `// Orrery calls these functions for each operation, with the node that is to get it.
// They can use fetch, node:net or the store's own client. \`signal\` aborts at the operation's timeout.

/** Returns the value, or null if the key has none. Throws if the node cannot tell. */
export async function read({ host, port, key, signal }) {
  throw new Error('fill in read in ${ADAPTER_FILE}');
}

/** Returns once the store has acknowledged the write, and throws otherwise. */
export async function put({ host, port, key, value, signal }) {
  throw new Error('fill in put in ${ADAPTER_FILE}');
}
`;

const ROUNDS = `# Each round is a fault and a recovery. At the end, all keys are read at all nodes.
swarm: { rounds: 6 }
# If the store promises that no read is stale, add:
# expect: { register: linearizable }
`;

export interface DraftedStore {
  readonly text: string;
  readonly routes: FoundRoutes;
}

/** Returns undefined if the services do not prove to be a cluster. It writes and prints nothing. */
export function draftStore(file: string, { text, equalServices }: DraftedScenario): DraftedStore | undefined {
  if (equalServices === undefined) return undefined;
  const { names, areNumbered, knowEachOther } = equalServices;
  const { build, seed } = prepareTestcase({
    file,
    text: new ScenarioClients(text).withOnly('sleep 1000000'),
  });
  const cluster = new SimulatedCluster(build(seed), names);
  let routes: FoundRoutes = { kind: 'none' };
  let arePeers = knowEachOther;
  try {
    arePeers ||= cluster.isConnected;
    routes = findRoutes(cluster);
  } catch (error) {
    // A program has exceeded a limit. The draft starts, so it is still of use.
    if (!(error instanceof CustomProtocolError)) throw error;
  } finally {
    cluster.close();
  }
  if (routes.kind !== 'found' && !(areNumbered && arePeers)) return undefined;
  const document = parseDocument(text);
  document.delete('clients');
  return { text: document.toString({ lineWidth: 0 }) + formatWorkload(names, routes) + ROUNDS, routes };
}

function formatWorkload(target: readonly string[], routes: FoundRoutes): string {
  const workload = {
    target,
    ...(routes.kind === 'none' ? { adapter: ADAPTER_FILE } : { http: routes.http }),
  };
  const document = new Document({ workload }, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, pair) {
      if (isSeq(pair.value) && pair.value.items.length === 1) [pair.value] = pair.value.items;
      if (isScalar(pair.key) && isCollection(pair.value))
        pair.value.flow = !['workload', 'http'].includes(`${pair.key.value}`);
    },
  });
  return document.toString({ lineWidth: 0, singleQuote: true });
}
