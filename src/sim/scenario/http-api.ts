/** The HTTP interface of a key-value store, as `workload.http` describes it. Texts may hold `{key}` and `{value}`. */
import type { Json } from '../../base/lib/json.ts';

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
