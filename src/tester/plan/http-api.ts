/** The HTTP interface of a key-value store, as `workload.http` describes it. Texts may hold `{key}` and `{value}`. */
import type { Json } from '../../base/lib/json.ts';
import type { ClientRequest } from '../../scenario/protocol.ts';
import type { LearnedResponses } from './baseline.ts';
import { nameRoute, type ResponsePattern, type ResponseRules, type Routes } from './store-api.ts';

export interface HttpRoute extends ResponseRules {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text, or data to send as JSON. */
  readonly body?: Json;
}

export interface HttpApi extends Routes<HttpRoute> {
  readonly headers?: Readonly<Record<string, string>>;
}

const PLAIN_WRITE: HttpRoute = { method: 'PUT', path: '/{key}', body: '{value}' };
/** The interface of a store whose scenario describes none. */
const PLAIN_API: HttpApi = {
  read: { method: 'GET', path: '/{key}' },
  put: PLAIN_WRITE,
  create: PLAIN_WRITE,
  update: PLAIN_WRITE,
  delete: { method: 'DELETE', path: '/{key}' },
};
/** Only a baseline can tell whether a store has another success than 202. */
const ANY_SUCCESS: readonly ResponsePattern[] = [{}, { status: [202] }];

export function findRoute(
  operation: ClientRequest,
  api: HttpApi = PLAIN_API,
  learned?: LearnedResponses,
): HttpRoute | undefined {
  // The default route for `create` is a plain write, which cannot stand for a compare-and-set from no value.
  if (operation.kind === 'cas' && api.cas === undefined) return undefined;
  const route = api[nameRoute(operation)];
  const accepts202 = api === PLAIN_API && operation.kind !== 'read' && learned === undefined;
  return (
    route && {
      ...route,
      ...(accepts202 && { ok: ANY_SUCCESS }),
      headers: { ...api.headers, ...route.headers },
    }
  );
}
