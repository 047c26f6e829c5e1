/** The requests of a key-value store, as a workload states them for any transport, and what their responses mean. */

import type { Json } from '../../base/lib/json.ts';
import type { ClientRequest } from '../../scenario/protocol.ts';

/** A response matches if it meets all the conditions. A path into JSON has dots between its names. */
export interface ResponsePattern {
  /** Statuses of HTTP, exit statuses, or the names of gRPC's statuses. */
  readonly status?: readonly (number | string)[];
  /** The whole body, without surrounding white space. `*` stands for any text. */
  readonly body?: string;
  /** Values by their paths. */
  readonly json?: Readonly<Record<string, Json>>;
  /** A path at which the JSON body has nothing. */
  readonly lacks?: string;
}

/** An item of `responses`. Unlike the patterns of a route, it adds to what a baseline learns. */
export interface StatedResponse extends ResponsePattern {
  readonly to: keyof Routes;
  readonly means: 'ok' | 'missing' | 'error';
}

export interface ResponseRules {
  /** Where a read finds the value: a path into JSON, or a text with `{value}`. Without it, the value is the exact body. */
  readonly value?: string;
  readonly ok?: readonly ResponsePattern[];
  readonly missing?: readonly ResponsePattern[];
  readonly exists?: readonly ResponsePattern[];
  readonly mismatch?: readonly ResponsePattern[];
  readonly refused?: readonly ResponsePattern[];
}

export const ROUTE_NAMES = ['read', 'put', 'create', 'update', 'delete', 'cas'] as const;

/** A route is the request for one kind of operation. Its texts may hold `{key}`, `{value}` and `{expected}`. */
export interface Routes<Route = ResponseRules> {
  readonly read: Route;
  readonly put: Route;
  readonly create?: Route;
  readonly update?: Route;
  readonly delete?: Route;
  readonly cas?: Route;
}

export interface TextRoute extends ResponseRules {
  /** Lines to send, or a command line. */
  readonly send: string;
}

/** How a stream of text is divided into requests and responses. */
export interface Framing {
  /** What ends each line of a request. */
  readonly newline?: 'lf' | 'crlf' | 'none';
  /** Whether a request is an array of RESP. */
  readonly resp?: boolean;
  /** How many lines come before the first request. A prompt counts as one. */
  readonly greeting?: number;
  /** `*` stands for a word. */
  readonly prompt?: string;
  /** What ends a response. While it is `unknown`, a transport waits for long pauses, and reports what it sees. */
  readonly end?: 'line' | 'prompt' | 'pause' | 'unknown';
}

export interface TcpApi extends Routes<TextRoute>, Framing {}

export interface CommandApi extends Routes<TextRoute>, Omit<Framing, 'newline' | 'resp'> {
  /** The command line of a REPL, into which the requests are typed. */
  readonly shell?: string;
  /** Relative to the scenario's folder. */
  readonly cwd?: string;
  readonly prepare?: string;
}

/** By their numbers. */
export const GRPC_STATUSES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
] as const;

export interface GrpcRoute extends ResponseRules {
  readonly method: string;
  readonly body: Json;
}

export interface GrpcApi extends Routes<GrpcRoute> {
  /** The file, and more folders for its imports, relative to the scenario's folder. */
  readonly proto: string;
  readonly include?: readonly string[];
  readonly headers?: Readonly<Record<string, string>>;
}

export const API_FIELDS = ['http', 'tcp', 'command', 'grpc'] as const;
export type ApiField = (typeof API_FIELDS)[number];

/** The routes of a workload, with the field that states them. */
export interface StoreApi extends Routes {
  readonly field: ApiField;
}

export function listApis(
  workload: { readonly [Field in ApiField]?: Routes | undefined },
): readonly StoreApi[] {
  return API_FIELDS.flatMap((field) =>
    workload[field] === undefined ? [] : [{ ...workload[field], field }],
  );
}

/** A template has no way to expect a missing key, so such a compare-and-set is a `create`. */
export function nameRoute(operation: ClientRequest): keyof Routes {
  return operation.kind === 'cas' && operation.expected === null ? 'create' : operation.kind;
}

export function canMissKey(route: keyof Routes): boolean {
  return route === 'read' || route === 'update' || route === 'delete';
}
