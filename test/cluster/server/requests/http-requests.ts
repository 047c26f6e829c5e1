/** Generates HTTP requests with one mistake each from a route table. */
import { getEffectiveMethod } from '../../../../src/cluster/server/compat/legacy-request.ts';
import { computeEtag } from '../../../../src/cluster/server/rest/etag.ts';
import { queryParameter, type RouteDescription } from '../../../../src/cluster/server/rest/openapi.ts';
import {
  BAD_ESCAPES,
  BAD_TOKENS,
  BAD_WORDS,
  type FieldPath,
  type Fields,
  type GeneratedRequest,
  JSON_MISTAKES,
  listVariants,
  type Mistakes,
  NOT_JSON,
  ODD_PATHS,
  ODD_TEXTS,
  TOKENS,
  withField,
} from './mistakes.ts';

export interface HttpContent {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly body?: string | undefined;
  readonly token: string | undefined;
}

type Routes = Readonly<Record<string, RouteDescription>>;
type Expected = GeneratedRequest<HttpContent>['expected'];
type Change = readonly [path: FieldPath, kind: string, value: unknown, expected: Expected];

interface Schema {
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
}

interface ValidRequest {
  readonly name?: string;
  readonly query?: Fields;
  readonly header?: Readonly<Record<string, string>>;
  readonly body?: Fields;
  /** Replaces the JSON of `body`. */
  readonly text?: string;
  /** Known parameters that this request does not use. */
  readonly ignored?: readonly string[];
  /** Its status, if it does not succeed. */
  readonly status?: number;
}

const VALUE = { body: { value: 2 } };
const IF_MATCH = { header: { 'If-Match': computeEtag('1') }, ignored: ['level', 'sloppy'] };
const NO_SUCH_NODE = [{ name: '99', status: 404 }];

/** Each way through a route's handler. A route without an entry needs no parameter and no body. */
const VALID_REQUESTS: Readonly<Record<string, readonly ValidRequest[]>> = {
  'GET /kv': [
    { query: { key: 'a' }, ignored: ['prefix', 'start', 'end', 'reverse', 'limit', 'cursor', 'values'] },
    { query: { prefix: 'a' }, ignored: ['expires'] },
    { query: { prefix: 'a', values: true, level: 'linearizable' } },
  ],
  'DELETE /kv': [{ query: { prefix: 'a' } }],
  'PUT /kv/{key}': [
    VALUE,
    { ...VALUE, ...IF_MATCH, header: { ...IF_MATCH.header, 'Idempotency-Key': '$id' } },
  ],
  'POST /kv/{key}': [{ ...VALUE, name: 'new', ignored: ['level', 'sloppy'] }],
  'DELETE /kv/{key}': [{ ignored: ['ttl_ms', 'keep_ttl', 'sloppy'] }, IF_MATCH],
  'POST /txn': [
    {
      body: {
        check: [
          { key: 'missing', rev: null },
          { lock: 'a', token: '$token' },
        ],
        read: ['a'],
        put: [{ key: 'a', value: 2 }],
        delete: ['b'],
      },
    },
  ],
  'PUT /txn/kv/{key}': [VALUE],
  'POST /locks/{name}': [{ name: 'new', body: { holder: 'me' } }],
  'PUT /locks/{name}': [{ body: { token: '$token', value: 2 } }],
  'DELETE /locks/{name}': [{ query: { token: '$token' } }],
  'POST /config': [{ body: { replica_count: 2 }, status: 409 }],
  'POST /cluster/change': [{ body: { action: 'go-on' }, status: 409 }],
  'GET /cluster/incident': [{ status: 409, ignored: ['node', 'since'] }],
  'DELETE /cluster/nodes/{id}': [{ name: '99', status: 404 }],
  'DELETE /cluster/workers/{id}': [{ name: '99', status: 409 }],
  'POST /cluster/nodes/{id}/kill': NO_SUCH_NODE,
  'POST /cluster/nodes/{id}/pause': NO_SUCH_NODE,
  'POST /cluster/nodes/{id}/continue': NO_SUCH_NODE,
  // These take no parameter, and would change the cluster.
  'POST /cluster/leave': [],
  'POST /cluster/nodes': [],
  'GET /getKey': [{ query: { key: 'a' } }],
  'GET /getkey': [{ query: { key: 'a' } }],
  'GET /setKey': [{ query: { key: 'a', value: 2 } }],
  'GET /setkey': [{ query: { key: 'a', value: 2 } }],
  'GET /api/slave/data': [{ query: { slaveId: 1 } }],
  'GET /api/popSlave': [{ query: { slaveId: 99 }, status: 400 }],
};

const LEGACY = 'A route of --compat';

/** The routes of `--compat` are in no table, so their parameters are those of their valid requests. */
export function describeLegacyRoutes(...paths: readonly string[]): Routes {
  return Object.fromEntries(
    paths.map((path) => {
      const names = Object.keys(VALID_REQUESTS[`GET ${path}`]?.[0]?.query ?? {});
      const parameters = names.map((name) => queryParameter(name, { type: 'string' }, ''));
      return [`GET ${path}`, { summary: LEGACY, parameters }];
    }),
  );
}

export function generateHttpRequests(routes: Routes): readonly GeneratedRequest<HttpContent>[] {
  return Object.entries(routes).flatMap(([route, description]) => {
    const [method = '', template = ''] = route.split(' ');
    const isWrite = getEffectiveMethod(method, template) !== 'GET';
    const defaults = {
      name: template.includes('{id}') ? '1' : 'a',
      token: isWrite ? TOKENS.full : TOKENS.readOnly,
    };
    return (VALID_REQUESTS[route] ?? [{}]).flatMap((valid) => {
      const changes: readonly Change[] = [
        [['nothing'], 'valid', undefined, 'accepted'],
        ...vary(['token'], BAD_TOKENS, description.isPublic ? 'accepted' : 401),
        ...(isWrite ? vary(['token'], { 'read-only token': [TOKENS.readOnly] }, 403) : []),
        ...(template.includes('{') ? vary(['name'], { ...ODD_TEXTS, ...ODD_PATHS }, 'answered') : []),
        ...(/\{(key|name)/.test(template) ? vary(['name'], BAD_ESCAPES, 400) : []),
        ...varyParameters(description, valid),
        ...varyBody(description),
      ];
      return changes.map(([field, kind, value, wanted]) => {
        const {
          name,
          query = {},
          header,
          body,
          text,
          token,
        } = withField({ ...defaults, ...valid }, field, value);
        const pairs = Object.entries(query).map((pair) => pair.join('='));
        const path = template.replace(/\{\w+\}/, name) + (pairs.length > 0 ? `?${pairs.join('&')}` : '');
        const content = { method, path, headers: header, body: text ?? JSON.stringify(body), token };
        const expected = wanted === 'accepted' ? (valid.status ?? wanted) : wanted;
        return { route, part: field.join('.'), kind, isWrite, expected, content };
      });
    });
  });
}

function vary(path: FieldPath, mistakes: Mistakes<unknown>, expected: Expected): readonly Change[] {
  return listVariants(mistakes).map(([kind, value]) => [path, kind, value, expected]);
}

function* varyParameters(
  { summary, parameters = [] }: RouteDescription,
  { ignored = [] }: ValidRequest,
): Iterable<Change> {
  if (parameters.some(({ name }) => !ignored.includes(name)))
    yield* vary(['query', 'timeout'], { 'unknown name': ['5000'] }, summary === LEGACY ? 'accepted' : 400);
  for (const name of ignored)
    yield* vary(['query', name], { ...BAD_WORDS, ...BAD_ESCAPES, 'two values': [`a&${name}=b`] }, 'accepted');
  for (const { name, in: place, schema } of parameters) {
    if (place === 'header') yield* vary([place, name], ODD_TEXTS, 'answered');
    else if (!ignored.includes(name)) yield* varyQueryParameter(name, schema);
  }
}

function* varyQueryParameter(name: string, { type = '', enum: choices }: Schema): Iterable<Change> {
  const path = ['query', name];
  const typedValues = choices ?? { boolean: [false, true], integer: [9_000, 8_000] }[type];
  const [first, second] = typedValues ?? ['YQ', 'Yg'];
  yield* vary(path, BAD_ESCAPES, 400);
  yield* typedValues === undefined ? vary(path, ODD_TEXTS, 'answered') : vary(path, BAD_WORDS, 400);
  yield* vary(path, { 'two values': [`${first}&${name}=${second}`] }, type === 'array' ? 'accepted' : 400);
  if (type !== 'boolean') return;
  // `force` needs `dead`.
  yield* vary(path, { 'switched on': ['True', '1', 'TRUE'] }, name === 'force' ? 400 : 'accepted');
  yield* vary(path, { 'switched off': ['0', 'False', `false&${name}=false`] }, 'accepted');
}

function* varyBody({ requestBody }: RouteDescription): Iterable<Change> {
  if (requestBody === undefined) return;
  const { content } = requestBody as { content: { 'application/json': { schema: Schema } } };
  yield* vary(['text'], NOT_JSON, 400);
  yield* vary(['body', 'ttl'], { 'unknown name': [5] }, 'answered');
  for (const path of listFields(content['application/json'].schema, ['body']))
    yield* vary(path, JSON_MISTAKES, 'answered');
}

/** The alternatives of a list's items get an index each. */
function listFields({ properties = {}, items }: Schema, path: FieldPath): readonly FieldPath[] {
  const children = Object.entries(items === undefined ? properties : (items.oneOf ?? [items]));
  return [path, ...children.flatMap(([name, child]) => listFields(child, [...path, name]))];
}
