/** The requests by which key-value stores usually write and read, the likeliest first. */

import type { ShownRequests } from '../../../init/cluster/shown-requests.ts';
import type { HttpRoute } from '../../../plan/http-api.ts';

export interface RouteGuess {
  /** These differ only in their query and body, so a 404 for one holds for all. */
  readonly writes: readonly HttpRoute[];
  readonly reads: readonly HttpRoute[];
}

const PREFIXES = ['', '/api', '/v1', '/api/v1', '/kv'];
const NOUNS = 'kv keys key store data kvs kvstore key-value-store cache db value values'.split(' ');
export const WRITE_VERBS = ['put', 'set', 'write'];
export const READ_VERBS = ['get', 'read'];
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };

export function listUsualRoutes(): readonly RouteGuess[] {
  const named = PREFIXES.flatMap((prefix) => {
    const readPaths = READ_VERBS.map((verb) => `${prefix}/${verb}`);
    return [
      ...NOUNS.flatMap((noun) => listGuesses(['PUT', 'POST'], `${prefix}/${noun}`, [`${prefix}/${noun}`])),
      ...WRITE_VERBS.flatMap((verb) => listGuesses(['POST', 'PUT', 'GET'], `${prefix}/${verb}`, readPaths)),
    ];
  });
  return [...named, ...listGuesses(['PUT', 'POST'], '', [''])];
}

/** Returns the requests of a README, and the usual ones for the paths that it names. */
export function listShownRoutes({ http, paths }: ShownRequests): readonly RouteGuess[] {
  return [
    ...http.writes.map((write) => {
      const [path = ''] = write.path.split('?');
      const reads = [
        ...http.reads,
        { method: 'GET', path: path.includes('{key}') ? path.replace('/{value}', '') : `${path}/{key}` },
      ];
      // A README may also show internal routes, which read only one replica.
      return {
        writes: [write],
        reads: reads.sort((a, b) => Number(b.path === path) - Number(a.path === path)),
      };
    }),
    ...paths.flatMap((path) => listGuesses(['PUT', 'POST'], path, [...new Set([path, ...paths])])),
  ];
}

export function listGuesses(
  methods: readonly string[],
  writePath: string,
  readPaths: readonly string[],
): readonly RouteGuess[] {
  const reads: readonly HttpRoute[] = readPaths.flatMap((path) => [
    { method: 'GET', path: `${path}/{key}` },
    { method: 'GET', path: `${path || '/'}?key={key}` },
    ...(path === writePath ? [] : [{ method: 'POST', path, body: { key: '{key}' } }]),
  ]);
  const [keyPath, path] = [`${writePath}/{key}`, writePath || '/'];
  const groups: readonly (readonly Omit<HttpRoute, 'method'>[])[] = [
    [
      { path: keyPath, body: { value: '{value}' } },
      { path: keyPath, body: { key: '{key}', value: '{value}' } },
      { path: keyPath, body: '{value}' },
      { path: `${keyPath}?value={value}` },
      { path: keyPath, headers: FORM, body: 'value={value}' },
    ],
    [
      { path, body: { key: '{key}', value: '{value}' } },
      { path: `${path}?key={key}&value={value}` },
      { path: `${path}?key={key}`, body: '{value}' },
      { path, body: { '{key}': '{value}' } },
      { path, headers: FORM, body: 'key={key}&value={value}' },
    ],
    [{ path: `${keyPath}/{value}` }],
  ];
  return groups.flatMap((group) =>
    methods.map((method) => ({
      writes: group
        .filter(({ body }) => method !== 'GET' || body === undefined)
        .map((write) => ({ method, ...write })),
      reads,
    })),
  );
}
