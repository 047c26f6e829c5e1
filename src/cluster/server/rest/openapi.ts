import { LIMITS } from '../limits.ts';
import { isSafeMethod } from './access-control.ts';

/** The values of a header that a route understands. */
export interface HeaderValues {
  readonly pattern: RegExp;
  /** For the message of a refusal. */
  readonly allowed: string;
  /** Another header, without which this one is refused. */
  readonly needs?: string;
}

export interface ParameterDescription {
  readonly name: string;
  readonly in: 'query' | 'header';
  readonly required?: true;
  readonly schema: object;
  readonly description: string;
  /** Only for a header. The router refuses other values. */
  readonly values?: HeaderValues;
}

interface ResponseDescription {
  readonly description: string;
  /** Schemas by media type. */
  readonly content?: Readonly<Record<string, object>>;
  readonly headers?: Readonly<Record<string, object>>;
}

/** The OpenAPI description of a route, and its access rule. */
export interface RouteDescription {
  readonly summary: string;
  readonly parameters?: readonly ParameterDescription[];
  readonly requestBody?: object;
  /** The responses by status code. Default: 200 with a JSON object. */
  readonly responses?: Readonly<Record<number, ResponseDescription>>;
  /** Set if the route needs no token. Other routes need one; the read-only token is enough for safe methods. */
  readonly isPublic?: true;
}

export const jsonResponse = (
  description: string,
  schema: object = { type: 'object' },
): ResponseDescription => ({
  description,
  content: { 'application/json': { schema } },
});

export const textResponse = (description: string, mediaType: string): ResponseDescription => ({
  description,
  content: { [mediaType]: { schema: { type: 'string' } } },
});

/** An error response in the Problem Details format (RFC 9457). */
export const problemResponse = (description: string): ResponseDescription => ({
  description,
  content: { 'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } } },
});

/** For a key of either key space. */
export const NOT_FOUND: ResponseDescription = {
  ...jsonResponse('No such key', { const: { found: false } }),
  headers: {
    'Orrery-Warning': {
      description: 'present if this node holds the name in the other key space',
      schema: { type: 'string' },
    },
  },
};

/** The body of a request: a JSON object with exactly these properties. */
export const jsonBody = (properties: object): object => ({
  required: true,
  content: {
    'application/json': {
      schema: { type: 'object', required: Object.keys(properties), properties, additionalProperties: false },
    },
  },
});

export const queryParameter = (name: string, schema: object, description: string): ParameterDescription => ({
  name,
  in: 'query',
  schema,
  description,
});

const INTEGER = { type: 'integer' };

const PATH_PARAMETERS = [
  {
    name: 'key',
    in: 'path',
    required: true,
    schema: { type: 'string', minLength: 1, maxLength: LIMITS.keyBytes },
  },
  // The name of a lock.
  {
    name: 'name',
    in: 'path',
    required: true,
    schema: { type: 'string', minLength: 1, maxLength: LIMITS.keyBytes },
  },
  // A node ID.
  { name: 'id', in: 'path', required: true, schema: INTEGER },
];

/** The bodies of `/kv/{key}`: a key that is found, a successful write, a 503 timeout, any other error. */
const SCHEMAS = {
  Found: { type: 'object', properties: { found: { const: true }, value: {}, node_id: INTEGER } },
  Written: {
    type: 'object',
    properties: {
      status: { const: 'success' },
      replicas: { ...INTEGER, description: 'number of replicas that have stored the write durably' },
      note: {
        const: 'background_write_active',
        description: 'present while other replicas are still being written',
      },
    },
  },
  Partial: {
    type: 'object',
    properties: {
      status: { const: 'partial_failure' },
      replicas: INTEGER,
      outcome: {
        enum: ['failed', 'unknown'],
        description: 'failed: it did not happen and never will; unknown: it may have happened, or may yet',
      },
      forgotten: { const: true, description: 'no retry can learn the outcome' },
      detail: { type: 'string' },
    },
  },
  Problem: {
    type: 'object',
    properties: {
      type: { type: 'string' },
      title: { type: 'string' },
      status: INTEGER,
      detail: { type: 'string', description: 'what went wrong, and what to do about it' },
    },
  },
};

/** Builds a server's OpenAPI 3.1 document. `routes` is keyed by method and path, such as `GET /ring`. */
export function createOpenApiDocument(
  title: string,
  routes: Readonly<Record<string, RouteDescription>>,
): object {
  const paths: Record<string, object> = {};
  for (const [methodAndPath, route] of Object.entries(routes)) {
    const [method = '', path = ''] = methodAndPath.split(' ');
    const parameters = PATH_PARAMETERS.filter((parameter) => path.includes(`{${parameter.name}}`));
    paths[path] = {
      parameters,
      ...paths[path],
      [method.toLowerCase()]: createOperation(method, path, route),
    };
  }
  return {
    openapi: '3.1.0',
    info: { title, version: '1', description: 'A replicated key-value store' },
    servers: [{ url: '/' }],
    // The empty entry makes the token optional, for clusters started without `--token`.
    security: [{ token: [] }, {}],
    paths,
    components: { securitySchemes: { token: { type: 'http', scheme: 'bearer' } }, schemas: SCHEMAS },
  };
}

function createOperation(method: string, path: string, route: RouteDescription): object {
  const parameters = route.parameters?.map(({ values: _, ...parameter }) => parameter);
  const { summary, requestBody, responses = { 200: jsonResponse(summary) }, isPublic } = route;
  const operation = { operationId: formatOperationId(method, path), summary, parameters, requestBody };
  if (isPublic) return { ...operation, security: [], responses };
  const errorResponses = {
    401: problemResponse('The token is missing or wrong'),
    ...(isSafeMethod(method) ? {} : { 403: problemResponse('The token only allows reading') }),
    default: problemResponse('Refused or failed; `detail` says what to do'),
  };
  return { ...operation, responses: { ...responses, ...errorResponses } };
}

/** Turns `GET /kv/{key}` into `getKvKey`. Client generators use this as the function name. */
function formatOperationId(method: string, path: string): string {
  const words = path.match(/[a-z]+/g) ?? ['root'];
  return method.toLowerCase() + words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
}
