/** What the search knows of a scenario before any trial. It is plain data. */

import { maskLabelled } from '../../../base/os/masker.ts';
import type { WireProtocol } from '../../services/traffic/exchange.ts';
import type { Row } from '../../services/traffic/stored-data.ts';
import { listLongWords } from '../check/tokens.ts';
import type { UnreadStore } from '../stores/read-stores.ts';
import { type FlowRequest, listVariants } from './flow.ts';
import { DELIVERY_HEADERS, parseMessage, toRequestRow } from './http-message.ts';
import { isInProcess } from './in-process.ts';
import { type Echo, findEcho } from './request-values.ts';
import type { Sketch } from './sketch.ts';

export interface Survey {
  readonly requests: readonly SurveyedRequest[];
  readonly stores: readonly { readonly name: string; readonly kind: WireProtocol }[];
  readonly unreadStores: readonly UnreadStore[];
  /** The servers and tables that are compared, but not fully understood. */
  readonly unclear?: readonly UnreadStore[];
  /** The body at the URL in `race.openapi`. */
  readonly served?: string | undefined;
  /** What a test sends to itself that is left out, each as a sentence. */
  readonly unseenRequests?: readonly string[];
  readonly logFiles: readonly string[];
  /** Of the simulator, in the run of the flow. */
  readonly warnings?: readonly string[];
  /** The tables and columns that change without any request. */
  readonly restless: readonly string[];
  /** Whether the application sends statements without any request. */
  readonly hasPollers: boolean;
  /** The service of each host, by its number from 1. */
  readonly services: readonly string[];
}

export interface SurveyedRequest extends Pick<FlowRequest, 'route' | 'summary' | 'status' | 'server'> {
  /** The first request of the flow that has the same bytes. */
  readonly original: number;
  /** Its text fields, which can be varied. */
  readonly fields: readonly string[];
  /** The header which says that it must take effect once, however often it is sent. */
  readonly keyHeader: string | undefined;
  /** The field of GraphQL, or the method of JSON-RPC or XML-RPC. */
  readonly procedure: string | undefined;
  /** The parameters whose values are names, and so may choose what it does. */
  readonly parameters: readonly (readonly [name: string, value: string])[];
  /** Set if a test serves it in its own process, which can be neither restarted nor copied. */
  readonly isInProcess?: true;
  readonly needs: readonly Secret[];
  readonly echo?: Echo | undefined;
  readonly sketch?: Sketch | undefined;
}

/** A generated value that a request has taken from the response to another. */
export interface Secret {
  readonly text: string;
  readonly from: number;
  /** Whether it has a predecessor or a successor, as a session cookie does that each response renews. */
  readonly isRenewed: boolean;
}

const NAME = /^[A-Za-z][A-Za-z_./:-]{1,60}\d?$/;

/** Up to the first field of an operation, and past its alias. */
const GRAPHQL_FIELD =
  /(?:^\s*|\b(?:mutation|query)\b[^({]*(?:\([^)]*\)[^{]*)?)\{\s*(?:\w+\s*:\s*)?([A-Za-z_]\w*)/;

export function describeRequest(
  request: FlowRequest,
  requests: readonly FlowRequest[],
  secrets: readonly Secret[],
): SurveyedRequest {
  const { route, summary, status, server, bytes } = request;
  const message = parseMessage(bytes);
  const row = toRequestRow(message);
  const parameters = row.flatMap(([path, value]) => {
    const [, name, ...deeper] = path.split('.');
    const text = `${name}=${value}`;
    const isName = value !== null && NAME.test(value) && maskLabelled(text) === text;
    return name !== undefined && deeper.length === 0 && isName ? [[name, value] as const] : [];
  });
  return {
    route,
    summary,
    status,
    server,
    original: requests.findIndex((other) => other.bytes === bytes),
    fields: [...listVariants(request).keys()],
    keyHeader: DELIVERY_HEADERS.find((name) => message.headers.some(([other]) => other === name)),
    procedure: findProcedure(row) ?? /<methodName>([\w.:/]+)/.exec(message.body)?.[1],
    parameters,
    ...(isInProcess(request) && { isInProcess: true }),
    needs: secrets,
    echo: findEcho(request, requests),
  };
}

function findProcedure(row: Row): string | undefined {
  const find = (name: string): string | undefined =>
    row.find(([path]) => ['body', 'body[]', 'query'].some((part) => path === `${part}.${name}`))?.[1] ??
    undefined;
  if (find('jsonrpc') !== undefined) return find('method');
  return GRAPHQL_FIELD.exec(find('query') ?? '')?.[1] ?? find('operationName');
}

/** Returns, for each request, the words that first came in a response, and that the flow lacks under other randomness. */
export function listSecretsOfFlow(
  requests: readonly FlowRequest[],
  control: readonly FlowRequest[],
): readonly (readonly Secret[])[] {
  const listWords = (text: string): readonly string[] => listLongWords(text.replaceAll(/%[\dA-F]{2}/g, ' '));
  const fixed = new Set(control.flatMap(({ bytes }) => listWords(bytes)));
  const sources = new Map<string, number | undefined>();
  return requests.map(({ bytes, response, index }) => {
    const { headers, body } = parseMessage(response);
    const words = listWords(bytes).filter((word) => !fixed.has(word));
    const secrets = words.flatMap((text) => {
      const from = sources.get(text);
      sources.set(text, from);
      if (from === undefined) return [];
      const [name] = listInputs(bytes).find(([, value]) => value?.includes(text)) ?? [];
      const earlier = listInputs(requests[from]?.bytes ?? '').flatMap(([other, value]) =>
        listWords(value ?? '').length > 0 ? [other] : [],
      );
      const setAgain = headers.flatMap(([header, value]) =>
        header === 'set-cookie' && !value.includes(text) ? [nameCookie(value)] : [],
      );
      const isRenewed = name !== 'path' && [...earlier, ...setAgain].some((other) => other === name);
      return [{ text, from, isRenewed }];
    });
    for (const word of listWords(`${headers} ${body}`)) if (!sources.has(word)) sources.set(word, index);
    return secrets;
  });
}

/** Returns the path, fields, cookies and other headers of a request. */
function listInputs(bytes: string): Row {
  const message = parseMessage(bytes);
  const headers = message.headers.flatMap(
    ([name, value]): Row =>
      name === 'cookie' ? value.split(/; */).map((cookie) => [nameCookie(cookie), cookie]) : [[name, value]],
  );
  return [...toRequestRow(message), ...headers];
}

function nameCookie(cookie: string): string {
  return `cookie ${cookie.split('=', 1)}`;
}
