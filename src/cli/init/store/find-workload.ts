/** Searches the services, ports and transports of a cluster for the way in which clients write and read. */

import { prepareTestcase } from '../../../runner/open/load.ts';
import type { HttpApi } from '../../../sim/scenario/http-api.ts';
import type { DraftedScenario, RequestGuess } from '../../../systems/compose/entry.ts';
import type { EqualServices } from '../../../systems/compose/equal-services.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { ScenarioClients } from '../../flow/scenario-clients.ts';
import { out } from '../../output.ts';
import { findRoutes } from './find-routes.ts';
import { type ClientPorts, formatStore, type Workload } from './format-store.ts';
import { SimulatedCluster } from './simulated-cluster.ts';
import { tryRequests } from './try-requests.ts';
import { listShownRoutes, listUsualRoutes } from './usual-routes.ts';

export type FoundWorkload = Workload &
  ({ readonly kind: 'found' } | { readonly kind: 'contradicted' | 'guessed'; readonly reason: string });

interface Survey {
  found?: FoundWorkload;
  arePeers: boolean;
  readonly http: ClientPorts[];
  readonly notHttp: ClientPorts[];
  /** Of services without TCP. Only the store's own client can talk to them. */
  readonly udp: ClientPorts[];
}

const MAX_PORTS = 4;
/** Each guess that is not HTTP starts the cluster anew. */
const BUDGET_MS = 180_000;
const HTTP_EXAMPLE = {
  put: { method: 'PUT', path: '/kv/{key}', body: '{value}' },
  read: { path: '/kv/{key}' },
};

/** Returns undefined if the services do not prove to be a cluster. */
export function findWorkload(
  file: string,
  draft: DraftedScenario,
  nodes: EqualServices,
): FoundWorkload | undefined {
  const { shown, guesses } = draft.guessRequests();
  const { found, arePeers, http, notHttp, udp } = surveyHttp(file, draft.text, nodes, listShownRoutes(shown));
  if (found?.kind === 'found') return found;
  const isCluster = nodes.areNumbered && arePeers;
  if (!isCluster && notHttp.length === 0) return undefined;
  const deadline = performance.now() + BUDGET_MS;
  const failed: (FoundWorkload & { readonly isAccepted: boolean; readonly death?: string | undefined })[] =
    [];
  for (const requests of guesses)
    for (const ports of [
      ...notHttp,
      ...('tcp' in requests ? [] : http),
      ...('command' in requests ? udp : []),
    ]) {
      if (performance.now() > deadline) break;
      const served = failed.find((one) => one.isAccepted && 'grpc' in one.requests);
      if (served?.requests === requests && http.includes(ports)) continue;
      if (served?.ports === ports && 'tcp' in requests) continue;
      out.line(`Trying ${describeGuess(requests)} at ${describePorts(ports)}.`);
      const trial = tryRequests(file, formatStore(draft, { ports, requests }), deadline);
      if (trial.kind === 'works') return { ...trial, kind: 'found', ports, requests };
      if (trial.death !== undefined) out.lines([`  ${trial.death}`]);
      failed.push({ ...trial, kind: 'guessed', reason: trial.death ?? trial.reason, ports, requests });
    }
  if (!isCluster) return undefined;
  const [put, read] = [shown.http.writes[0] ?? HTTP_EXAMPLE.put, shown.http.reads[0] ?? HTTP_EXAMPLE.read];
  const [ports = new Map(nodes.names.map((name) => [name, undefined]))] = http;
  const example = {
    kind: 'guessed',
    reason: 'none of the usual routes works',
    ports,
    requests: { http: { put, read } },
  } as const;
  const likeliest = http.length > 0 ? example : (failed.find(({ death }) => death) ?? failed[0] ?? example);
  const arePortsGuessed = http.length + notHttp.length + udp.length !== 1;
  return found ?? failed.find(({ isAccepted }) => isAccepted) ?? { ...likeliest, arePortsGuessed };
}

/** HTTP has hundreds of guesses, so they share one run. */
function surveyHttp(
  file: string,
  text: string,
  nodes: EqualServices,
  shown: ReturnType<typeof listShownRoutes>,
): Survey {
  const { build, seed } = prepareTestcase({
    file,
    text: new ScenarioClients(text).withOnly('sleep 1000000'),
  });
  const cluster = new SimulatedCluster(build(seed));
  const survey: Survey = { arePeers: nodes.knowEachOther, http: [], notHttp: [], udp: [] };
  try {
    survey.arePeers ||= cluster.areConnected(nodes.names);
    const groups = [nodes.names, ...nodes.others.map((name) => [name])];
    for (const group of groups) {
      const tcp = listClientPorts(cluster, group, 'tcp');
      for (const ports of tcp) (cluster.speaksHttp(ports) ? survey.http : survey.notHttp).push(ports);
      if (tcp.length === 0) survey.udp.push(...listClientPorts(cluster, group, 'udp'));
    }
    for (const routes of [shown, listUsualRoutes()].filter(({ length }) => length > 0))
      for (const ports of survey.http) {
        out.line(
          `Trying ${routes === shown ? "the README's" : 'the usual'} routes at ${describePorts(ports)}.`,
        );
        const result = findRoutes(cluster.select(ports), routes);
        if (result.kind === 'none') continue;
        const found = { ...result, ports, requests: { http: leaveToBaseline(result.http) } };
        if (found.kind === 'found' && !found.writesOnce) return { ...survey, found };
        if (survey.found === undefined || (survey.found.kind !== 'found' && found.kind === 'found'))
          survey.found = found;
      }
  } catch (error) {
    // A program has exceeded a limit. The draft starts, so it is still of use.
    if (!(error instanceof CustomProtocolError)) throw error;
    out.lines(error.message.split('\n').map((line) => `  ${line}`));
  } finally {
    if (cluster.death !== undefined) out.lines([`  ${cluster.death}`]);
    cluster.close();
  }
  return survey;
}

/** Returns the first port of each service, then the second of each, and so on. */
function listClientPorts(
  cluster: SimulatedCluster,
  services: readonly string[],
  protocol: 'tcp' | 'udp',
): readonly ClientPorts[] {
  const lists = services.map((name) => [name, cluster.listPorts(name, protocol)] as const);
  const length = Math.min(MAX_PORTS, Math.max(...lists.map(([, ports]) => ports.length)));
  return Array.from(
    { length },
    (_, rank) => new Map(lists.map(([name, ports]) => [name, ports[rank] ?? ports.at(-1)])),
  );
}

function describePorts(ports: ClientPorts): string {
  return [...ports].map(([name, port]) => (port === undefined ? name : `${name}:${port}`)).join(', ');
}

function describeGuess(guess: RequestGuess): string {
  if ('grpc' in guess) return `${guess.grpc.put.method} of ${guess.grpc.proto}`;
  if ('tcp' in guess) return `the line ${JSON.stringify(guess.tcp.put)}`;
  return [guess.command.put, guess.command.shell ?? []].flat().join(' in ');
}

/** A stated pattern counts as a fact, but these were derived from a few responses, and a baseline learns them better. */
function leaveToBaseline({
  put: { ok: _, ...put },
  read: { missing = [], ...read },
  ...others
}: HttpApi): HttpApi {
  const hasErrorStatus = missing.some(({ status }) =>
    status?.some((code) => Number(code) >= 300 && code !== 404),
  );
  return { ...others, read: { ...read, ...(hasErrorStatus && { missing }) }, put };
}
