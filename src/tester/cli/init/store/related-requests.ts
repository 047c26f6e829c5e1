/** Derives guesses of a store's other requests from those that are known. Mostly they differ only in a verb. */

import type { HttpApi, HttpRoute } from '../../../plan/http-api.ts';
import { EXAMPLES, type Requests, type Routes, type Transport } from './format-store.ts';
import { listGuesses, READ_VERBS, type RouteGuess, WRITE_VERBS } from './usual-routes.ts';

export interface Stated {
  readonly transport: Transport;
  readonly routes: Routes;
}

const DELETE_VERBS = ['delete', 'del', 'remove'];
/** A placeholder, or a word, which may be a part of a name such as `GetValue`. */
const WORD = /\{\w+\}|[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;
/** The value of a write, with its name in JSON, a query or a flag. */
const VALUE = /, ?"\w+": ?"\{value\}"|(?:&\w+| -[\w-]+)?\W?["']?\{value\}["']?/;

export function readStated(workload: object | undefined): Stated | undefined {
  const transport = (Object.keys(EXAMPLES) as Transport[]).find((name) => name in Object(workload));
  return transport && { transport, routes: Object(workload)[transport] };
}

/** Returns the stated routes, with each guess of a missing write or read. */
export function completeRequests(
  { transport, routes }: Stated,
  guesses: readonly Requests[],
): readonly Requests[] {
  if (routes.put && routes.read && (transport !== 'grpc' || routes.proto)) return [{ [transport]: routes }];
  if (transport === 'http') return [];
  const known = guesses.flatMap((guess) => guess[transport] ?? (routes.shell ? guess.tcp : undefined) ?? []);
  const derived = routes.put ? deriveReads(routes.put).map((read) => ({ proto: known[0]?.proto, read })) : [];
  const fitting = known.filter(({ shell }) => shell === undefined || routes.shell !== undefined);
  return unique(
    [...derived, ...fitting].map((guess: Routes) => ({
      [transport]: { proto: guess.proto, put: guess.put, read: guess.read, ...routes },
    })),
  );
}

/** Like `completeRequests`, for the search that shares one run. */
export function completeRoutes(
  { transport, routes }: Stated,
  guesses: readonly RouteGuess[],
): readonly RouteGuess[] {
  const { put, read, headers } = routes as Partial<HttpApi>;
  if (transport !== 'http' || (put && read)) return [];
  const fill = (route: Partial<HttpRoute>, method = 'GET'): HttpRoute => ({
    method,
    path: '/',
    ...route,
    ...(headers && { headers: { ...headers, ...route.headers } }),
  });
  const stem = (put ?? read)?.path.replace(/\/?(\{key\}|\?).*/, '') ?? '';
  const all = [...listGuesses(['PUT', 'POST'], stem, [stem]), ...guesses];
  if (put === undefined)
    return all.map(({ writes, reads }) => ({
      writes: writes.map((one) => fill(one)),
      reads: (read ? [read] : reads).map((one) => fill(one)),
    }));
  const derived = deriveReads(fill(put, 'PUT')) as readonly HttpRoute[];
  const paths = [put.path.replace(VALUE, ''), ...derived.map(({ path }) => path)].flatMap((path) =>
    path.includes('{key}') ? path : [`${path}/{key}`, `${path}?key={key}`],
  );
  const reads = [
    ...paths.map((path) => ({ path, ...(put.headers && { headers: put.headers }) })),
    ...all.flatMap((guess) => guess.reads),
    // These come last, since the store may take them for writes.
    ...derived,
  ];
  return [{ writes: [fill(put, 'PUT')], reads: unique(reads.map((one) => fill(one))) }];
}

/** Returns the guesses of the delete that belongs to a read. The read's verb is its first word that the write lacks. */
export function listDeletes({ transport, routes: { put, read } }: Stated): readonly unknown[] {
  const verb = listWords(read).find((word) => !listWords(put).includes(word));
  const renamed = verb === undefined ? [] : DELETE_VERBS.map((other) => replaceVerb(read, verb, other));
  if (transport !== 'http') return renamed;
  const { method = 'PUT' } = Object(put);
  // Without a new verb, the request would write an empty value.
  const likeWrite = deriveReads(put, DELETE_VERBS).filter((route) =>
    listWords(route).some((word) => DELETE_VERBS.includes(word.toLowerCase())),
  );
  return unique([
    { ...Object(toRequest(read)), method: 'DELETE' },
    ...(verb === undefined ? [] : [...likeWrite, ...renamed]).flatMap((route) =>
      ['DELETE', 'POST', method].map((one) => ({ ...Object(route), method: one })),
    ),
  ]);
}

/** Removes the value of a write, and replaces its verb: a usual one, or else the last word before the key. */
function deriveReads(put: unknown, verbs: readonly string[] = READ_VERBS): readonly unknown[] {
  const words = listWords(put);
  const verb =
    words.findLast((word) => WRITE_VERBS.includes(word.toLowerCase())) ??
    words.slice(0, words.indexOf('{key}')).findLast((word) => !/^(\{|key$)/.test(word));
  const request = rewriteRequest(put, (text) => (text === '{value}' ? undefined : text.replace(VALUE, '')));
  return verbs.map((other) => replaceVerb(request, verb ?? '', other));
}

function replaceVerb(route: unknown, verb: string, other: string): unknown {
  const capitals = verb === verb.toUpperCase() ? other.length : Number(/^[A-Z]/.test(verb));
  const cased = other.slice(0, capitals).toUpperCase() + other.slice(capitals);
  return rewriteRequest(route, (text) => text.replace(WORD, (word) => (word === verb ? cased : word)));
}

function listWords(route: unknown): readonly string[] {
  const words: string[] = [];
  rewriteRequest(route, (text) => void words.push(...(text.match(WORD) ?? [])));
  return words;
}

/** Leaves out what describes responses. */
function toRequest(route: unknown): unknown {
  const { send, method, path, headers, body } = Object(route);
  return typeof route === 'string' ? route : (send ?? { method, path, headers, body });
}

/** Changes the texts of a request, except the method of HTTP. */
function rewriteRequest(route: unknown, change: (text: string) => string | undefined): unknown {
  return JSON.parse(JSON.stringify(toRequest(route)), function (this: object, name, value: unknown) {
    return typeof value !== 'string' || (name === 'method' && 'path' in this) ? value : change(value);
  });
}

/** Also drops undefined fields. */
function unique<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Set(items.map((item) => JSON.stringify(item)))].map((text) => JSON.parse(text));
}
