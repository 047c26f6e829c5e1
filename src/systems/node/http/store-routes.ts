/** Turns a key-value operation into an HTTP request, and the response into its result, by the route that describes both. */
import { isList, type Json, tryParseJson } from '../../../base/lib/json.ts';
import type { HttpApi, HttpRoute, ResponsePattern } from '../../../sim/scenario/http-api.ts';
import type { Answer, ClientRequest } from '../../../sim/scenario/protocol.ts';

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  /** The names are in lower case. `host` may name a port other than the service's default. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

export interface StoreResponse {
  readonly status: number;
  readonly body: string;
}

/** The store has only queued the request (RFC 9110, section 15.3.3). */
const ACCEPTED = 202;
const NOT_FOUND = 404;
const CONFLICT = 409;

const listStatuses = (first: number): readonly number[] =>
  Array.from({ length: 100 }, (_, index) => first + index);
const SUCCESSES = listStatuses(200).filter((status) => status !== ACCEPTED);

const PLAIN_ROUTE = {
  path: '/{key}',
  ok: [{ status: listStatuses(200) }],
  missing: [{ status: [NOT_FOUND] }],
  refused: [{ status: listStatuses(400).filter((status) => status !== NOT_FOUND) }],
};
const PLAIN_WRITE: HttpRoute = { ...PLAIN_ROUTE, method: 'PUT', body: '{value}' };
/** The interface of a store whose scenario describes none. */
const PLAIN_API: HttpApi = {
  read: { ...PLAIN_ROUTE, method: 'GET' },
  put: PLAIN_WRITE,
  create: PLAIN_WRITE,
  update: PLAIN_WRITE,
  delete: { ...PLAIN_ROUTE, method: 'DELETE' },
};

export function findRoute({ kind }: ClientRequest, api: HttpApi = PLAIN_API): HttpRoute | undefined {
  const route = kind === 'cas' ? undefined : api[kind];
  return route && { ...route, headers: { ...api.headers, ...route.headers } };
}

export function toStoreRequest(route: HttpRoute, operation: ClientRequest): HttpRequest {
  const { method, path, body = '' } = route;
  const headers: Record<string, string> = {};
  if (body !== '') headers['content-type'] = typeof body === 'string' ? 'text/plain' : 'application/json';
  for (const [name, text] of Object.entries(route.headers ?? {}))
    headers[name.toLowerCase()] = fill(text, operation);
  const text =
    typeof body === 'string'
      ? fill(body, operation, chooseEncoding(headers['content-type'] ?? ''))
      : fill(JSON.stringify(body), operation, escapeJson);
  return { method, path: fill(path, operation, encodeURIComponent), headers, body: Buffer.from(text) };
}

type Encode = (text: string) => string;
const escapeJson: Encode = (text) => JSON.stringify(text).slice(1, -1);
const escapeRegExp: Encode = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

function chooseEncoding(contentType: string): Encode {
  if (/[/+]json\b/i.test(contentType)) return escapeJson;
  return /x-www-form-urlencoded/i.test(contentType) ? encodeURIComponent : String;
}

function getWrittenValue(operation: ClientRequest): string | null {
  return 'value' in operation ? operation.value : null;
}

function fill(template: string, operation: ClientRequest, encode: Encode = String): string {
  return template.replace(/\{key\}|\{value\}/g, (name) =>
    encode(name === '{key}' ? operation.key : (getWrittenValue(operation) ?? '')),
  );
}

/** Returns undefined for a response that the route does not describe. */
export function toStoreAnswer(
  route: HttpRoute,
  operation: ClientRequest,
  { status, body }: StoreResponse,
): Answer | undefined {
  // A failed parse costs a stack trace, so only a route that looks at fields pays for one.
  const readJson = (): Json | undefined => tryParseJson(body) as Json | undefined;
  const hasField = ([path, wanted]: readonly [string, Json]): boolean => {
    const found = findField(readJson(), path, operation);
    return typeof wanted === 'string' && typeof found === 'string'
      ? toRegExp(wanted, operation).test(found)
      : found === wanted;
  };
  /** `statuses` count for a pattern that names none. */
  const matches = (patterns: readonly ResponsePattern[] | undefined, statuses: readonly number[]): boolean =>
    (patterns ?? []).some(
      (pattern) =>
        (pattern.status ?? statuses).includes(status) &&
        (pattern.body === undefined || toRegExp(pattern.body.trim(), operation).test(body.trim())) &&
        Object.entries(pattern.json ?? {}).every(hasField) &&
        (pattern.lacks === undefined ||
          (readJson() !== undefined && findField(readJson(), pattern.lacks, operation) === undefined)),
    );
  if (matches(route.refused, [status])) return { kind: 'failed', reason: 'unavailable' };
  // A server error may say `found: false` too, and proves nothing about the key.
  if (matches(route.missing, [...SUCCESSES, NOT_FOUND])) return { kind: 'failed', reason: 'not-found' };
  if (matches(route.exists, [...SUCCESSES, CONFLICT])) return { kind: 'failed', reason: 'exists' };
  if (!matches(route.ok ?? [{}], SUCCESSES)) return undefined;
  if (operation.kind !== 'read') return { kind: 'ok', value: getWrittenValue(operation) };
  if (route.value === undefined) return { kind: 'ok', value: body };
  const value = route.value.includes('{value}')
    ? toRegExp(route.value.trim(), operation).exec(body.trim())?.[1]
    : findField(readJson(), route.value, operation);
  return typeof value === 'string' || typeof value === 'number'
    ? { kind: 'ok', value: `${value}` }
    : undefined;
}

/** In the response to a read, `{value}` captures any text. */
function toRegExp(template: string, operation: ClientRequest): RegExp {
  const parts = template.split(/(\*|\{value\})/).map((part) => {
    if (part === '*') return '.*?';
    return part === '{value}' && operation.kind === 'read' ? '(.*?)' : escapeRegExp(fill(part, operation));
  });
  return new RegExp(`^${parts.join('')}$`, 's');
}

/** Follows a path such as `items.0.value` or `items[0].value`. The path `.` leads to the whole of `json`. */
function findField(json: Json | undefined, path: string, operation: ClientRequest): Json | undefined {
  let found = json;
  for (const part of path.match(/[^.[\]]+/g) ?? []) {
    const name = fill(part, operation);
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name)) return undefined;
    found = isList(found) ? found[Number(name)] : found[name];
  }
  return found;
}
