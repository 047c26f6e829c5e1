/** Searches the services, ports and transports of a cluster for the way in which clients write and read. */

import { must } from '../../../../base/lib/assert.ts';
import { catchError } from '../../../../base/lib/attempt.ts';
import { out } from '../../../../cli/output.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import type { EqualServices } from '../../../init/equal-services.ts';
import { prepareTestcase } from '../../../load.ts';
import type { HttpApi, HttpRoute } from '../../../plan/http-api.ts';
import { ScenarioClients } from '../../flow/scenario-clients.ts';
import type { ClientPorts } from '../ports.ts';
import { findOwnedPort, readFields } from '../scenario-text.ts';
import { findRoutes, listServedDeletes } from './find-routes.ts';
import { EXAMPLES, formatStore, type Requests, type StoreDraft, type Workload } from './format-store.ts';
import { completeRequests, completeRoutes, listDeletes, readStated } from './related-requests.ts';
import { SimulatedCluster } from './simulated-cluster.ts';
import { tryDelete, tryRequests } from './try-requests.ts';
import { listShownRoutes, listUsualRoutes, type RouteGuess } from './usual-routes.ts';

interface FailedWorkload extends Workload {
  readonly kind: 'contradicted' | 'guessed';
  readonly reason: string;
  readonly blamed?: 'nodes' | 'put' | 'read' | 'time';
  readonly evidence?: readonly string[];
  /** Whether the store seems to understand the write. */
  readonly isAccepted?: boolean;
  readonly death?: string | undefined;
  /** Whether nothing has shown that the services are a cluster. */
  readonly isUnproven?: boolean;
}

export type FoundWorkload = (Workload & { readonly kind: 'found' }) | FailedWorkload;

interface Survey {
  found?: FoundWorkload;
  /** The first write that was acknowledged, or else the first whose route exists. */
  nearest?: FailedWorkload;
  areConnected: boolean;
  readonly evidence: string[];
  readonly http: ClientPorts[];
  readonly notHttp: ClientPorts[];
  /** Of services without TCP. Only the store's own client can talk to them. */
  readonly udp: ClientPorts[];
}

const MAX_PORTS = 4;
/** Each guess that is not HTTP starts the cluster anew. */
const BUDGET_MS = 180_000;
const DELETE_BUDGET_MS = 45_000;
const QUOTED_LENGTH = 200;

/** What the draft's workload states is part of every guess. */
export function findWorkload(file: string, draft: StoreDraft, nodes: EqualServices): FoundWorkload {
  const { shown, guesses: usual } = draft.guessRequests();
  const stated = readStated(readFields(draft.text).workload);
  const routes = { "the README's": listShownRoutes(shown), 'the usual': listUsualRoutes() };
  const { found, nearest, areConnected, evidence, http, notHttp, udp } = surveyHttp(
    file,
    draft.text,
    nodes,
    stated ? { matching: completeRoutes(stated, Object.values(routes).flat()) } : routes,
  );
  if (found?.kind === 'found') return found;
  const isUnproven = !(nodes.areNumbered && (nodes.knowEachOther || areConnected));
  const guesses: readonly Requests[] = stated ? completeRequests(stated, usual) : usual;
  const deadline = performance.now() + BUDGET_MS;
  const failed: FailedWorkload[] = [];
  for (const requests of isUnproven && notHttp.length === 0 ? [] : guesses)
    for (const ports of requests.http
      ? [...http, ...notHttp]
      : [...notHttp, ...(requests.tcp && !stated ? [] : http), ...(requests.command ? udp : [])]) {
      if (performance.now() > deadline) break;
      const served = failed.find((one) => one.isAccepted && 'grpc' in one.requests);
      if (served?.requests === requests && http.includes(ports)) continue;
      if (served?.ports === ports && 'tcp' in requests) continue;
      out.line(`Trying ${describeGuess(requests)} at ${describePorts(ports)}.`);
      const trial = tryRequests(file, formatStore(draft, { ports, requests }), deadline);
      if (trial.kind === 'works' && trial.areIsolated && draft.isEdited)
        return {
          ...trial,
          kind: 'contradicted',
          reason: 'no write reaches another node',
          evidence,
          ports,
          requests,
        };
      if (trial.kind === 'works') return { ...trial, kind: 'found', ports, requests };
      if (trial.death !== undefined) out.lines([`  ${trial.death}`]);
      failed.push({ ...trial, kind: 'guessed', reason: trial.death ?? trial.reason, ports, requests });
    }
  const listens = http.length + notHttp.length + udp.length > 0;
  const none: FailedWorkload = {
    kind: 'guessed',
    reason: listens ? 'no route that was tried exists' : 'its nodes do not all listen on a port',
    blamed: listens ? 'put' : 'nodes',
    ports: new Map(nodes.names.map((name) => [name, undefined])),
    requests: {},
  };
  const hasOwnersPorts = (one: Workload | undefined): boolean =>
    one !== undefined && !(draft.isEdited && findOwnedPort(draft.text, one.ports));
  const own = failed.filter(hasOwnersPorts);
  const first = http.length > 0 && !stated ? undefined : (own.find(({ death }) => death) ?? own[0]);
  const best =
    found ?? [own.find(({ isAccepted }) => isAccepted), nearest, first].find(hasOwnersPorts) ?? none;
  // Nothing has shown which port is the one for clients.
  const elsewhere = failed
    .filter((one) => !best.isAccepted && one.requests === best.requests && one.reason !== best.reason)
    .map(({ ports, reason }) => `At ${describePorts(ports)}, ${reason}`);
  return { ...best, evidence: [...elsewhere, ...evidence], isUnproven };
}

/** Adds the first guess of a delete after which a value is gone. */
export function withDelete(file: string, draft: StoreDraft, workload: Workload): Workload {
  const { workload: fields } = readFields(formatStore(draft, workload));
  const stated = must(readStated(fields) ?? readStated(workload.requests), 'the requests');
  if (stated.routes.delete || fields?.['deletes'] === false) return workload;
  out.line('Trying to delete a key.');
  let guesses = listDeletes(stated);
  // Each trial starts the cluster anew, so one run first rules out most routes.
  if (stated.transport === 'http' && guesses.length > 1) {
    const cluster = openCluster(file, draft.text);
    const put = { method: 'PUT', ...Object(stated.routes.put) };
    catchError(CustomProtocolError, () => {
      guesses = listServedDeletes(cluster.select(workload.ports), put, guesses as readonly HttpRoute[]);
    });
    cluster.close();
  }
  const deadline = performance.now() + DELETE_BUDGET_MS;
  for (const route of guesses) {
    if (performance.now() > deadline) break;
    const next = { ...workload, requests: { [stated.transport]: { ...stated.routes, delete: route } } };
    if (tryDelete(file, formatStore(draft, next), deadline, workload.learned)) return next;
  }
  return workload;
}

function openCluster(file: string, text: string): SimulatedCluster {
  const { build, seed } = prepareTestcase({
    file,
    text: new ScenarioClients(text).withOnly('sleep 1000000'),
  });
  return new SimulatedCluster(build(seed));
}

/** HTTP has hundreds of guesses, so they share one run. */
function surveyHttp(
  file: string,
  text: string,
  nodes: EqualServices,
  guesses: Readonly<Record<string, readonly RouteGuess[]>>,
): Survey {
  const cluster = openCluster(file, text);
  const survey: Survey = { areConnected: false, evidence: [], http: [], notHttp: [], udp: [] };
  try {
    survey.areConnected = cluster.areConnected(nodes.names);
    const areApart = !cluster.areConnected(Object.keys(readFields(text).services ?? {}));
    if (areApart) survey.evidence.push('No node has connected to another over TCP during the start.');
    survey.evidence.push(...cluster.quoteOutput(nodes.names[0] ?? ''));
    const groups = [nodes.names, ...nodes.others.map((name) => [name])];
    for (const group of groups) {
      const tcp = listClientPorts(cluster, text, group, 'tcp');
      for (const ports of tcp) (cluster.speaksHttp(ports) ? survey.http : survey.notHttp).push(ports);
      if (tcp.length === 0) survey.udp.push(...listClientPorts(cluster, text, group, 'udp'));
    }
    for (const [origin, routes] of Object.entries(guesses))
      for (const ports of routes.length > 0 ? survey.http : []) {
        out.line(`Trying ${origin} routes at ${describePorts(ports)}.`);
        const result = findRoutes(cluster.select(ports), routes, (put, { status, body }) => {
          const isAccepted = status < 300;
          if (survey.nearest && (survey.nearest.isAccepted || !isAccepted)) return;
          const reason = `${put.method} ${put.path} gets ${status} ${JSON.stringify(body.trim().slice(0, QUOTED_LENGTH))}${isAccepted ? ', but no read returns the value' : ''}`;
          const refuser = status > 501 && areApart ? 'nodes' : 'put';
          const requests = { http: { ...EXAMPLES.http, put } };
          survey.nearest = {
            kind: 'guessed',
            reason,
            isAccepted,
            blamed: isAccepted ? 'read' : refuser,
            ports,
            requests,
          };
        });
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
    survey.evidence.push(error.message);
  } finally {
    if (cluster.death !== undefined) out.lines([`  ${cluster.death}`]);
    survey.evidence.push(...[cluster.death ?? []].flat());
    cluster.close();
  }
  return survey;
}

/** Returns the first port of each service, then the second of each, and so on. */
function listClientPorts(
  cluster: SimulatedCluster,
  text: string,
  services: readonly string[],
  protocol: 'tcp' | 'udp',
): readonly ClientPorts[] {
  const lists = services.map(
    (name) => [name, cluster.listPorts(name, protocol, readFields(text).services?.[name]?.port)] as const,
  );
  const length = Math.min(MAX_PORTS, Math.max(...lists.map(([, ports]) => ports.length)));
  return Array.from(
    { length },
    (_, rank) => new Map(lists.map(([name, ports]) => [name, ports[rank] ?? ports.at(-1)])),
  );
}

function describePorts(ports: ClientPorts): string {
  return [...ports].map(([name, port]) => (port === undefined ? name : `${name}:${port}`)).join(', ');
}

function describeGuess({ grpc, tcp, command, http }: Requests): string {
  if (grpc) return `${Object(grpc.put).method} of ${grpc.proto}`;
  if (tcp) return `the line ${JSON.stringify(tcp.put)}`;
  if (command) return [Object(command.put).send ?? command.put, command.shell ?? []].flat().join(' in ');
  return Object(http?.put).path;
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
