/** The HTTP interface of a key-value store, as `workload.http` describes it. Texts may hold `{key}` and `{value}`. */
import type { Json } from '../../base/lib/json.ts';
import type { LearnedResponses } from './baseline.ts';
import type { ClientRequest } from './protocol.ts';

/** A response matches if it meets all the conditions. A path into JSON has dots between its names. */
export interface ResponsePattern {
  readonly status?: readonly number[];
  /** The whole body, without surrounding white space. `*` stands for any text. */
  readonly body?: string;
  /** Values by their paths. */
  readonly json?: Readonly<Record<string, Json>>;
  /** A path at which the JSON body has nothing. */
  readonly lacks?: string;
}

/** The request for one kind of operation, and what its responses mean. */
export interface HttpRoute {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text, or data to send as JSON. */
  readonly body?: Json;
  /** Where a read finds the value: a path into JSON, or a text with `{value}`. Without it, the value is the exact body. */
  readonly value?: string;
  readonly ok?: readonly ResponsePattern[];
  readonly missing?: readonly ResponsePattern[];
  readonly exists?: readonly ResponsePattern[];
  readonly refused?: readonly ResponsePattern[];
}

export interface HttpApi {
  readonly headers?: Readonly<Record<string, string>>;
  readonly read: HttpRoute;
  readonly put: HttpRoute;
  readonly create?: HttpRoute;
  readonly update?: HttpRoute;
  readonly delete?: HttpRoute;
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
  { kind }: ClientRequest,
  api: HttpApi = PLAIN_API,
  learned?: LearnedResponses,
): HttpRoute | undefined {
  const route = kind === 'cas' ? undefined : api[kind];
  const accepts202 = api === PLAIN_API && kind !== 'read' && learned === undefined;
  return (
    route && {
      ...route,
      ...(accepts202 && { ok: ANY_SUCCESS }),
      headers: { ...api.headers, ...route.headers },
    }
  );
}
