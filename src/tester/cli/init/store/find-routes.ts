/**
 * Finds the routes of a store by trying the usual ones. A guess counts only if a value can be written, overwritten
 * and read back (or the store refuses to overwrite), and if no node then contradicts it: a wrong description would report lost writes in every run.
 */

import type { Answer, ClientRequest } from '../../../../scenario/protocol.ts';
import type { HttpApi, HttpRoute } from '../../../plan/http-api.ts';
import { type HttpRequest, toStoreRequest } from '../../../services/node/http/store-routes.ts';
import { readResponse } from '../../../services/responses/interpret.ts';
import type { StoreResponse } from '../../../services/responses/response-kind.ts';
import { describeMissing, describeSuccess, findValuePlace, type Sample } from './describe-responses.ts';
import { listUsualRoutes } from './usual-routes.ts';

export interface Cluster {
  readonly hosts: readonly string[];
  /** Whether more requests would be a waste of time. */
  readonly isExhausted: boolean;
  /** The status is 0 if there is no response. */
  send(host: string, request: HttpRequest): StoreResponse;
  /** Returns a key that no search has used. */
  createKey(): string;
  wait(durationMs: number): void;
}

export type FoundRoutes =
  | { readonly kind: 'found'; readonly http: HttpApi; readonly writesOnce: boolean }
  | {
      readonly kind: 'contradicted';
      readonly http: HttpApi;
      readonly writesOnce: boolean;
      readonly reason: string;
    }
  | { readonly kind: 'none' };

const NO_ROUTE = [404, 405, 501];
/** Some stores acknowledge a write before they apply it, and some replicate it only by gossip. */
const APPLY_MS = 500;
const REPLICATION_MS = 10_000;
const UNWRITTEN_KEY = 'orreryunwritten';
const [FIRST_VALUE, SECOND_VALUE] = ['orreryfirst', 'orrerysecond'];

/** @param onResponse gets the responses to each write whose route exists */
export function findRoutes(
  cluster: Cluster,
  guesses = listUsualRoutes(),
  onResponse?: (put: HttpRoute, response: StoreResponse) => void,
): FoundRoutes {
  let result: FoundRoutes = { kind: 'none' };
  for (const { writes, reads } of guesses)
    for (const put of writes) {
      if (cluster.isExhausted) return result;
      const key = cluster.createKey();
      const responses = sendToAll(cluster, put, { kind: 'put', key, value: FIRST_VALUE });
      if (responses.every(({ status }) => NO_ROUTE.includes(status))) break;
      for (const response of responses) if (response.status > 0) onResponse?.(put, response);
      if (!responses.some(isSuccess)) continue;
      cluster.wait(APPLY_MS);
      const read = findRead(cluster, reads, key);
      const described = read && describeWrite(cluster, put, read, key);
      if (read === undefined || described === undefined) continue;
      const http = { read, put: described.put };
      const { writesOnce } = described;
      const reason = findContradiction(cluster, http, key);
      if (reason === undefined && !writesOnce) return { kind: 'found', http, writesOnce };
      if (reason === undefined && result.kind !== 'found') result = { kind: 'found', http, writesOnce };
      if (reason !== undefined && result.kind === 'none')
        result = { kind: 'contradicted', http, writesOnce, reason };
    }
  return result;
}

/** Returns the deletes of a written key that some host accepts, or for which it asks for credentials. */
export function listServedDeletes(
  cluster: Cluster,
  put: HttpRoute,
  guesses: readonly HttpRoute[],
): readonly HttpRoute[] {
  const key = cluster.createKey();
  sendToAll(cluster, put, { kind: 'put', key, value: FIRST_VALUE });
  cluster.wait(APPLY_MS);
  const isServed = (response: Sample): boolean => isSuccess(response) || [401, 403].includes(response.status);
  return guesses.filter(
    (route) => !cluster.isExhausted && sendToAll(cluster, route, { kind: 'delete', key }).some(isServed),
  );
}

function isSuccess({ status }: StoreResponse): boolean {
  return status >= 200 && status < 300;
}

function send(cluster: Cluster, host: string, route: HttpRoute, operation: ClientRequest): Sample {
  return { ...cluster.send(host, toStoreRequest(route, operation)), key: operation.key };
}

/** One of the hosts is the leader, or owns the key, so no redirect needs to be followed. */
function sendToAll(cluster: Cluster, route: HttpRoute, operation: ClientRequest): readonly Sample[] {
  return cluster.hosts.map((host) => send(cluster, host, route, operation));
}

function readAtAll(cluster: Cluster, read: HttpRoute, key: string): readonly (Answer | undefined)[] {
  const operation = { kind: 'read', key } as const;
  return sendToAll(cluster, read, operation).map(
    (response) => readResponse(read, operation, response).answer,
  );
}

function hasValue(answer: Answer | undefined, value: string): boolean {
  return answer?.kind === 'ok' && answer.value === value;
}

/** Finds the route that returns the first value of `key`. */
function findRead(cluster: Cluster, reads: readonly HttpRoute[], key: string): HttpRoute | undefined {
  for (const read of reads)
    for (const host of cluster.hosts) {
      const found = send(cluster, host, read, { kind: 'read', key });
      const value = isSuccess(found) ? findValuePlace(found, FIRST_VALUE) : undefined;
      if (value === undefined) continue;
      const missing = [host, ...cluster.hosts]
        .map((other) => send(cluster, other, read, { kind: 'read', key: UNWRITTEN_KEY }))
        .find((response) => isSuccess(response) || response.status >= 400);
      // If every key has the value, the store has taken another part of the path for the key.
      if (missing === undefined || findValuePlace(missing, FIRST_VALUE) === value) continue;
      // A router and its nodes may report a missing key differently.
      const others = missing.status !== 404 && usesNotFound(cluster, read, key) ? [{ status: [404] }] : [];
      return { ...read, value, missing: [describeMissing(missing, found, value), ...others] };
    }
  return undefined;
}

/** Whether a host that serves `key` responds with 404 for a key that is missing. */
function usesNotFound(cluster: Cluster, read: HttpRoute, key: string): boolean {
  return cluster.hosts.some(
    (host) =>
      isSuccess(send(cluster, host, read, { kind: 'read', key })) &&
      send(cluster, host, read, { kind: 'read', key: UNWRITTEN_KEY }).status === 404,
  );
}

/** Finds a host at which `put` overwrites a value or refuses to, and returns the route with the response of that host as `ok`. */
function describeWrite(
  cluster: Cluster,
  put: HttpRoute,
  read: HttpRoute,
  keyPrefix: string,
): { readonly put: HttpRoute; readonly writesOnce: boolean } | undefined {
  let writesOnce = false;
  // With one key for all hosts, one of them owns it.
  const key = `${keyPrefix}twice`;
  for (const host of cluster.hosts) {
    const first = send(cluster, host, put, { kind: 'put', key, value: FIRST_VALUE });
    cluster.wait(APPLY_MS);
    const second = send(cluster, host, put, { kind: 'put', key, value: SECOND_VALUE });
    cluster.wait(APPLY_MS);
    const answers = readAtAll(cluster, read, key);
    writesOnce ||=
      isSuccess(first) && second.status >= 400 && answers.some((answer) => hasValue(answer, FIRST_VALUE));
    if (!isSuccess(second) || !answers.some((answer) => hasValue(answer, SECOND_VALUE))) continue;
    const ok = describeSuccess(first, second);
    return { put: { ...put, ...(ok && { ok: [ok] }) }, writesOnce: false };
  }
  return writesOnce ? { put, writesOnce } : undefined;
}

/** Writes a key at each host. If the write is acknowledged, each host must return its value or an error. */
function findContradiction(cluster: Cluster, { put, read }: HttpApi, keyPrefix: string): string | undefined {
  const writes = cluster.hosts.flatMap((host, index) =>
    [`${keyPrefix}${index}`, keyPrefix].flatMap((key) => {
      const operation = { kind: 'put', key, value: FIRST_VALUE } as const;
      return readResponse(put, operation, send(cluster, host, put, operation)).answer?.kind === 'ok'
        ? [{ host, key }]
        : [];
    }),
  );
  if (writes.length === 0) return 'no host acknowledges a write; if status 202 is a promise, add it to ok';
  cluster.wait(REPLICATION_MS);
  for (const { host, key } of writes) {
    const index = readAtAll(cluster, read, key).findIndex(
      (answer) => answer !== undefined && !hasValue(answer, FIRST_VALUE),
    );
    if (index !== -1)
      return `${cluster.hosts[index]} does not return a value that ${host} acknowledged ${REPLICATION_MS / 1000} s before`;
  }
  return undefined;
}
